<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam</artifactId>
  <name>Splashdam :: all</name>
  <description>The one dependency of a program: broker, topologies, pipelines, connectors, console and a logger.</description>
  <properties>
    <readme.as.javadoc.phase>package</readme.as.javadoc.phase>
  </properties>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-connectors</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-schemas</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-server</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-kraft</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-console</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-registry</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-parquet</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>runtime</scope></dependency>
    <!-- A user's project would otherwise get the older version that Parquet names. -->
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
