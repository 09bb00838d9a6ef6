<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>
  <artifactId>splashdam-pipeline</artifactId>
  <name>Splashdam :: pipeline</name>
  <description>Runs sources, topologies and sinks together, as a library or as a program.</description>
  <properties>
    <!-- Most of these tests wait for brokers and processes. -->
    <test.forks>${waiting.test.forks}</test.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-shell</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-schemas</artifactId><optional>true</optional></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-registry</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- The connectors test their sinks with the fixture for savepoints. -->
        <executions><execution><id>fixtures</id><goals><goal>test-jar</goal></goals><configuration><includes><include>**/reset/**</include></includes></configuration></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
