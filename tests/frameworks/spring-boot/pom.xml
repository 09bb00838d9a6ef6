<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-spring-boot-tests</artifactId>
  <name>Splashdam :: tests :: frameworks :: spring-boot</name>
  <description>Runs the service of samples/spring-boot in processes.</description>
  <properties>
    <spring.kafka.version>${starter.spring.kafka.version}</spring.kafka.version>
    <module.test.args>-Dh2.bindAddress=127.0.0.1</module.test.args>
  </properties>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-spring-boot-sample</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
