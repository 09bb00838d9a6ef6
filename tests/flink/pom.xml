<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Compares patterns with Flink's CEP library. It is in the profile soak, so that other builds do not download Flink. -->
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-flink-tests</artifactId>
  <name>Splashdam :: tests :: flink</name>
  <properties>
    <!-- The module has only tests, and therefore no jar. -->
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-cep</artifactId><version>${flink.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-streaming-java</artifactId><version>${flink.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>
</project>
