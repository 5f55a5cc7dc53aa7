<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.agora</groupId><artifactId>agora-parent</artifactId><version>0.1.0</version></parent>
  <artifactId>agora-distribution</artifactId>
  <dependencies>
    <dependency><groupId>dev.agora</groupId><artifactId>agora-core</artifactId></dependency>
    <dependency><groupId>dev.agora</groupId><artifactId>agora-coordinator-p2p</artifactId><version>${project.version}</version><classifier>plugin</classifier><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>dev.agora</groupId><artifactId>agora-coordinator-kafka</artifactId><version>${project.version}</version><classifier>plugin</classifier><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>dev.agora</groupId><artifactId>agora-coordinator-nats</artifactId><version>${project.version}</version><classifier>plugin</classifier><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>dev.agora</groupId><artifactId>agora-coordinator-redis</artifactId><version>${project.version}</version><classifier>plugin</classifier><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- Inside the coordinators' jars: named here for the bill of materials and the list of licences. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><scope>provided</scope><exclusions><exclusion><groupId>org.bouncycastle</groupId><artifactId>bcprov-lts8on</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.agora</groupId><artifactId>agora-spi</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.agora</groupId><artifactId>agora-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- The web interface in a browser, and the rules of accessibility: of the second the script alone. -->
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>1.62.0</version><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><version>4.11.0</version><scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- A mail program by others. -->
    <dependency><groupId>rs.ltt.jmap</groupId><artifactId>jmap-mua</artifactId><version>0.8.13</version><scope>test</scope></dependency>
  </dependencies>
  <properties><archive>${project.build.directory}/agora-${project.version}/agora-${project.version}</archive></properties>
  <build><plugins>
    <!-- Two jars bring their native libraries for a dozen systems, which is half of the archive: it has those for Linux on x86-64 and arm64. -->
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version>
      <executions><execution><phase>prepare-package</phase><goals><goal>run</goal></goals><configuration><target>
        <!-- They lie in lib/native, so that no start copies them to the temporary folder, from which a hardened machine runs nothing (ADR 64). -->
        <unzip dest="${project.build.directory}/slim/native">
          <filelist><file name="${org.rocksdb:rocksdbjni:jar}"/><file name="${org.apache.ratis:ratis-thirdparty-misc:jar}"/><file name="${dev.agora:agora-coordinator-p2p:jar:plugin}"/>
            <file name="${io.netty:netty-tcnative-boringssl-static:jar:linux-x86_64}"/><file name="${io.netty:netty-tcnative-boringssl-static:jar:linux-aarch_64}"/></filelist>
          <patternset includes="librocksdbjni-linux64.so,librocksdbjni-linux-aarch64.so,META-INF/native/**/*.so"/><flattenmapper/>
        </unzip>
        <jar destfile="${project.build.directory}/slim/rocksdbjni.jar" filesetmanifest="merge"><zipfileset src="${org.rocksdb:rocksdbjni:jar}" excludes="*.dll,*.jnilib,*.so"/></jar>
        <jar destfile="${project.build.directory}/slim/ratis-thirdparty-misc.jar" filesetmanifest="merge"><zipfileset src="${org.apache.ratis:ratis-thirdparty-misc:jar}" excludes="META-INF/native/**"/></jar>
        <!-- Signed jars are verified class by class at each start, and stay out of lib/agora.aot: 0.7 s. The JDK asks for signatures under Oracle's licence only. -->
        <jar destfile="${project.build.directory}/slim/bcprov-jdk18on.jar"><manifest><attribute name="Multi-Release" value="true"/></manifest><zipfileset src="${org.bouncycastle:bcprov-jdk18on:jar}" excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA"/></jar>
        <jar destfile="${project.build.directory}/slim/bcpkix-jdk18on.jar"><manifest><attribute name="Multi-Release" value="true"/></manifest><zipfileset src="${org.bouncycastle:bcpkix-jdk18on:jar}" excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA"/></jar>
        <jar destfile="${project.build.directory}/slim/bcutil-jdk18on.jar"><manifest><attribute name="Multi-Release" value="true"/></manifest><zipfileset src="${org.bouncycastle:bcutil-jdk18on:jar}" excludes="META-INF/MANIFEST.MF,META-INF/*.SF,META-INF/*.RSA"/></jar>
        <mkdir dir="${project.build.directory}/described/man"/><mkdir dir="${project.build.directory}/described/completion"/>
        <java classname="dev.agora.distribution.Agora" classpathref="maven.runtime.classpath" fork="true" failonerror="true" output="${project.build.directory}/described/man/agora.1"><arg value="man"/></java>
        <java classname="dev.agora.distribution.Agora" classpathref="maven.runtime.classpath" fork="true" failonerror="true" output="${project.build.directory}/described/completion/agora.bash"><arg value="completion"/><arg value="bash"/></java>
        <java classname="dev.agora.distribution.Agora" classpathref="maven.runtime.classpath" fork="true" failonerror="true" output="${project.build.directory}/described/completion/agora.fish"><arg value="completion"/><arg value="fish"/></java>
      </target></configuration></execution>
        <execution><id>warm</id><phase>pre-integration-test</phase><goals><goal>run</goal></goals><configuration><target><exec executable="${archive}/bin/warm-start" failonerror="true"><arg value="0"/></exec></target></configuration></execution></executions></plugin>
    <!-- What the archive is made of: a bill of materials for programs, a list of licences for people. -->
    <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.1</version>
      <executions><execution><phase>prepare-package</phase><goals><goal>makeBom</goal></goals><configuration>
        <projectType>application</projectType><outputFormat>json</outputFormat><outputName>agora.cdx</outputName><outputDirectory>${project.build.directory}/described</outputDirectory>
        <includeTestScope>false</includeTestScope><includeBomSerialNumber>false</includeBomSerialNumber>
      </configuration></execution></executions></plugin>
    <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>2.7.0</version>
      <executions><execution><phase>prepare-package</phase><goals><goal>add-third-party</goal></goals><configuration>
        <outputDirectory>${project.build.directory}/described</outputDirectory><thirdPartyFilename>THIRD-PARTY.txt</thirdPartyFilename><excludedScopes>test</excludedScopes><excludedGroups>^dev\.agora</excludedGroups>
      </configuration></execution></executions></plugin>
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
      <configuration><descriptors><descriptor>src/main/assembly/dist.xml</descriptor></descriptors><tarLongFileMode>posix</tarLongFileMode><appendAssemblyId>false</appendAssemblyId><finalName>agora-${project.version}</finalName></configuration>
      <executions><execution><phase>package</phase><goals><goal>single</goal></goals></execution></executions></plugin>
    <plugin><groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version>
      <executions><execution><phase>package</phase><goals><goal>jdeb</goal></goals><configuration>
        <controlDir>${project.basedir}/src/main/deb/control</controlDir>
        <deb>${project.build.directory}/agora_${project.version}_all.deb</deb>
        <dataSet>
          <data><src>${archive}</src><type>directory</type><includes>lib/*.jar,lib/native/**,plugins/**,grafana/**,docs/**,benchmarks/**,etc/kafka-broker.xml,agora.cdx.json,THIRD-PARTY.txt,LICENSE,README.md,SECURITY.md</includes><mapper><type>perm</type><prefix>/usr/share/agora</prefix></mapper></data>
          <data><src>${archive}/bin</src><type>directory</type><mapper><type>perm</type><prefix>/usr/share/agora/bin</prefix><filemode>755</filemode></mapper></data>
          <data><src>${archive}/etc/agora.toml</src><type>file</type><mapper><type>perm</type><prefix>/etc/agora</prefix><filemode>640</filemode></mapper></data>
          <data><src>${project.basedir}/src/main/systemd/agora.service</src><type>file</type><mapper><type>perm</type><prefix>/usr/lib/systemd/system</prefix></mapper></data>
          <data><src>${archive}/man/agora.1</src><type>file</type><mapper><type>perm</type><prefix>/usr/share/man/man1</prefix></mapper></data>
          <data><src>${archive}/completion/agora.bash</src><type>file</type><dst>/usr/share/bash-completion/completions/agora</dst></data>
          <data><src>${archive}/completion/agora.fish</src><type>file</type><mapper><type>perm</type><prefix>/usr/share/fish/vendor_completions.d</prefix></mapper></data>
          <data><type>link</type><symlink>true</symlink><linkName>/usr/bin/agora</linkName><linkTarget>/usr/share/agora/bin/agora</linkTarget></data>
        </dataSet>
      </configuration></execution></executions></plugin>
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
      <configuration><systemPropertyVariables><agora.home>${archive}</agora.home></systemPropertyVariables></configuration>
      <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions></plugin>
  </plugins></build>
  <profiles>
    <!-- benchmarks/run faults: these system tests are its library. -->
    <profile><id>faults</id><activation><property><name>build.faults</name></property></activation>
      <properties><maven.test.skip>false</maven.test.skip></properties></profile>
  </profiles>
</project>
