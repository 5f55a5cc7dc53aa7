<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.agora</groupId><artifactId>agora-parent</artifactId><version>0.1.0</version></parent>
  <artifactId>agora-spi</artifactId>
  <properties><maven.test.skip>false</maven.test.skip></properties>
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins>
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
      <executions><execution><goals><goal>test-jar</goal></goals></execution></executions></plugin>
    <!-- Nothing that a coordinator was compiled against may go or change: compares the jar with the first SPI and the latest minor (ADR 61). -->
    <plugin><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp-maven-plugin</artifactId><version>0.27.0</version>
      <configuration>
        <newVersion><file><path>${project.build.directory}/${project.build.finalName}.jar</path></file></newVersion>
        <parameter>
          <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
          <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
          <ignoreMissingOldVersion>false</ignoreMissingOldVersion>
          <onlyModified>true</onlyModified>
          <!-- Waivers, each with its reason: there are none. -->
          <excludes/>
        </parameter>
      </configuration>
      <executions>
        <execution><id>first</id><phase>verify</phase><goals><goal>cmp</goal></goals>
          <configuration><oldVersion><file><path>${project.basedir}/baseline/agora-spi-1.0.jar</path></file></oldVersion></configuration></execution>
        <execution><id>latest</id><phase>verify</phase><goals><goal>cmp</goal></goals>
          <configuration><oldVersion><file><path>${project.basedir}/baseline/agora-spi-1.4.jar</path></file></oldVersion></configuration></execution>
      </executions></plugin>
    <!-- What authors of coordinators read: sources and Javadoc of the SPI and of the kit. -->
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.4.0</version>
      <executions><execution><goals><goal>jar-no-fork</goal><goal>test-jar-no-fork</goal></goals></execution></executions></plugin>
    <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
      <configuration><doclint>all,-missing</doclint><failOnWarnings>true</failOnWarnings><quiet>true</quiet></configuration>
      <executions><execution><goals><goal>jar</goal><goal>test-jar</goal></goals></execution></executions></plugin>
  </plugins></build>
  <profiles>
    <!-- ./verify checks and tests this module beside the build of the others, which would else wait two minutes for it. -->
    <profile><id>checked-apart</id><properties><epExtra>-XepDisableAllChecks</epExtra><skipTests>true</skipTests></properties></profile>
  </profiles>
</project>
