<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-api-tests</artifactId>
  <name>Splashdam :: tests :: api</name>
  <properties>
    <!-- The module has only tests, and therefore no jar. -->
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <!-- The artifacts with a public API, and the optional libraries in their signatures. -->
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-junit</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-connectors</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-schemas</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-spring-boot-starter</artifactId><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><version>${starter.boot.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration><environmentVariables><PUBLIC_API>${public.api}</PUBLIC_API></environmentVariables></configuration>
      </plugin>
    </plugins>
  </build>
</project>
