<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.agora</groupId>
  <artifactId>agora-parent</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <licenses><license><name>Apache-2.0</name></license></licenses>
  <modules>
    <module>spi</module>
    <module>core</module>
    <module>coordinator-p2p</module>
    <module>coordinator-kafka</module>
    <module>coordinator-nats</module>
    <module>coordinator-redis</module>
    <module>docs/examples/coordinator-hub</module>
    <module>distribution</module>
    <module>benchmarks</module>
  </modules>
  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <netty.version>4.2.22.Final</netty.version>
    <jackson.version>2.22.4</jackson.version>
    <protobuf.version>4.35.1</protobuf.version>
    <ratis.version>3.3.0</ratis.version>
    <bc.version>1.86</bc.version>
    <lucene.version>10.6.0</lucene.version>
    <micrometer.version>1.17.2</micrometer.version>
    <slf4j.version>2.0.20</slf4j.version>
    <errorprone.version>2.50.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <jmh.version>1.37</jmh.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <jdkFlags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jdkFlags>
    <testJvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:InitialRAMPercentage=5 -Dkeystore.pkcs12.keyPbeIterationCount=1</testJvm>
    <!-- Every other warning of Error Prone fails the build. These are off:
         AddressSelection: tests name 127.0.0.1 on purpose. ArrayRecordComponent: records carry bytes without copying them.
         EnumOrdinal: StoredOrdinalsTest holds the orders that are stored. ImmutableEnumChecker, InlineMeSuggester, StringSplitter: their remedies need Guava
         or Error Prone's annotations. JdkObsolete: it objects to SortedSet. -->
    <epOff>-Xep:AddressSelection:OFF -Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:ImmutableEnumChecker:OFF -Xep:InlineMeSuggester:OFF -Xep:StringSplitter:OFF -Xep:JdkObsolete:OFF</epOff>
    <epExtra/>
    <!-- JVMs that run the tests of core side by side. They wait more than they compute. -->
    <testForks>4</testForks>
    <classesBelow>target</classesBelow>
    <checkstyle.version>14.4.0</checkstyle.version>
    <palantir.version>2.103.0</palantir.version>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>6.1.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-bom</artifactId><version>${testcontainers.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>dev.agora</groupId><artifactId>agora-spi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.agora</groupId><artifactId>agora-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.agora</groupId><artifactId>agora-spi</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.agora</groupId><artifactId>agora-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.agora</groupId><artifactId>agora-coordinator-p2p</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.21.0</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.14.0</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.6.0-jre</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.6</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <!-- Ratis' own copy of Netty, BoringSSL and gRPC, which serves the port between nodes; newer than the one it names (ADR 146). -->
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>1.1.2</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>11.8.1</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-otlp</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>1.7.0</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>3.3.1</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>1.6.14</version></dependency>
      <dependency><groupId>org.apache.james</groupId><artifactId>apache-mime4j-core</artifactId><version>0.8.16</version></dependency>
      <dependency><groupId>org.apache.james</groupId><artifactId>apache-mime4j-dom</artifactId><version>0.8.16</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>commons-net</groupId><artifactId>commons-net</artifactId><version>3.13.0</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>5.6</version></dependency>
      <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId><version>1.24.1</version></dependency>
      <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId><version>8.19.0</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bc.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bc.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bc.version}</version></dependency>
      <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>4.0.0</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.4.0</version></dependency>
      <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><version>2.26.2</version></dependency>
      <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><version>7.7.0.RELEASE</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.3.0</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.0</version></dependency>
      <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>1.62.0</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <directory>${classesBelow}</directory>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration><archive><manifestEntries><Build-Tool-Jdk-Spec>25</Build-Tool-Jdk-Spec></manifestEntries></archive></configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-artifact-plugin</artifactId><version>3.7.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version>
          <executions><execution><id>plugin</id><phase>package</phase><goals><goal>shade</goal></goals><configuration>
            <shadedArtifactAttached>true</shadedArtifactAttached>
            <shadedClassifierName>plugin</shadedClassifierName>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <artifactSet><excludes><exclude>dev.agora:agora-spi</exclude><exclude>org.slf4j:slf4j-api</exclude><exclude>org.jspecify:jspecify</exclude></excludes></artifactSet>
            <filters><filter><artifact>*:*</artifact><excludes><exclude>META-INF/*.SF</exclude><exclude>META-INF/*.DSA</exclude><exclude>META-INF/*.RSA</exclude><exclude>META-INF/MANIFEST.MF</exclude><exclude>module-info.class</exclude><exclude>META-INF/versions/*/module-info.class</exclude><exclude>META-INF/maven/**</exclude>
              <!-- Native libraries for other systems than Linux on x86-64 and arm64. -->
              <exclude>**/*.dll</exclude><exclude>**/*.jnilib</exclude><exclude>**/*.dylib</exclude><exclude>aix/**</exclude><exclude>freebsd/**</exclude><exclude>**/*BSD/**/*.so</exclude><exclude>**/SunOS/**/*.so</exclude>
              <exclude>**/ppc*/*.so</exclude><exclude>**/s390x/*.so</exclude><exclude>**/i386/*.so</exclude><exclude>**/x86/*.so</exclude><exclude>**/arm/*.so</exclude><exclude>**/armv*/*.so</exclude><exclude>**/android-*/*.so</exclude><exclude>**/mips64/*.so</exclude><exclude>**/loongarch64/*.so</exclude><exclude>**/riscv64/*.so</exclude></excludes></filter></filters>
            <transformers>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE</resource></transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/LICENSE.txt</resource></transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
              <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer"><resource>META-INF/io.netty.versions.properties</resource></transformer>
              <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"><manifestEntries><Multi-Release>true</Multi-Release></manifestEntries></transformer>
            </transformers>
          </configuration></execution></executions></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version>
          <configuration><argLine>${jdkFlags} ${testJvm}</argLine><trimStackTrace>false</trimStackTrace>
            <!-- Servers in containers: no image besides the server's; dev.agora.spi.tck.server.container removes what it started. -->
            <environmentVariables><TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED><TESTCONTAINERS_CHECKS_DISABLE>true</TESTCONTAINERS_CHECKS_DISABLE><TESTCONTAINERS_HOST_OVERRIDE>127.0.0.1</TESTCONTAINERS_HOST_OVERRIDE></environmentVariables></configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.6.1</version>
          <configuration><argLine>${jdkFlags} ${testJvm}</argLine></configuration></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-toolchains-plugin</artifactId><version>3.3.0</version>
        <executions><execution><goals><goal>select-jdk-toolchain</goal></goals><configuration><version>[25,26)</version></configuration></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.7.0</version>
        <executions><execution><id>convergence</id><goals><goal>enforce</goal></goals><configuration><rules><dependencyConvergence/><requireUpperBoundDeps/><banDuplicatePomDependencyVersions/><requirePluginVersions><unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList></requirePluginVersions></rules></configuration></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <fork>true</fork>
          <showWarnings>true</showWarnings>
          <failOnWarning>true</failOnWarning>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
            <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
            <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
            <arg>-J--sun-misc-unsafe-memory-access=allow</arg>
            <!-- A compiler runs too briefly to gain from being compiled well itself: 40 % less processor time. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
            <arg>-Xlint:all,-processing,-serial,-classfile,-options</arg>
            <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-(test-)?sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true ${epOff} ${epExtra}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
          </annotationProcessorPaths>
        </configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-checkstyle-plugin</artifactId><version>3.6.0</version>
        <dependencies><dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version></dependency></dependencies>
        <configuration><configLocation>${maven.multiModuleProjectDirectory}/.checkstyle/rules.xml</configLocation><includeTestSourceDirectory>true</includeTestSourceDirectory><violationSeverity>warning</violationSeverity><failOnViolation>true</failOnViolation><consoleOutput>true</consoleOutput>
        <sourceDirectories><sourceDirectory>${project.basedir}/src/main/java</sourceDirectory></sourceDirectories></configuration>
        <executions><execution><phase>validate</phase><goals><goal>check</goal></goals></execution></executions></plugin>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
        <configuration><java><includes><include>src/*/java/**/*.java</include></includes><palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat><removeUnusedImports/></java></configuration>
        <executions><execution><phase>validate</phase><goals><goal>check</goal></goals></execution></executions></plugin>
    </plugins>
  </build>
  <profiles>
    <!-- What runs, without what only checks it: for ./agora and benchmarks/run. The SPI keeps its tests, for the kit is a library. -->
    <profile><id>quick</id><activation><property><name>build.quick</name></property></activation>
      <properties><maven.test.skip>true</maven.test.skip><maven.source.skip>true</maven.source.skip><maven.javadoc.skip>true</maven.javadoc.skip><epExtra>-XepDisableAllChecks</epExtra></properties></profile>
  </profiles>
</project>
