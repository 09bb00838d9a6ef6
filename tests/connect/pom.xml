<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-connect-tests</artifactId>
  <name>Splashdam :: tests :: connect</name>
  <description>Runs plugins of Kafka Connect with the commands of the installation.</description>
  <properties>
    <test.forks>${waiting.test.forks}</test.forks>
    <maven.install.skip>true</maven.install.skip>
    <module.test.args>-Dinstallation=../../app/distribution/target/splashdam-${project.version} -Dkafka.connect.version=${kafka.connect.version}</module.test.args>
  </properties>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-distribution</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-connectors</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-server</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>connect-api</artifactId><version>${kafka.connect.version}</version><scope>test</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
