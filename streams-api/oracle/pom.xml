<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Tests only: every operator against Kafka Streams' own. -->
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-streams-oracle</artifactId>
  <name>Splashdam :: streams-api :: oracle</name>
  <properties>
    <!-- The module has only tests, and therefore no jar. -->
    <maven.install.skip>true</maven.install.skip>
    <!-- The tests are independent of each other, and each uses one core. -->
    <test.forks>${waiting.test.forks}</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-connectors</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-cli</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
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
