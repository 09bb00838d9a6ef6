<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-bom</artifactId>
  <packaging>pom</packaging>
  <name>Splashdam :: bom</name>
  <description>The versions of Splashdam's artifacts, to import into the dependency management of a project.</description>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-kraft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-state-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>kafka-streams</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-http-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-schemas</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-pipeline</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-connectors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-parquet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>bom</flattenMode>
          <updatePomFile>true</updatePomFile>
          <pomElements><dependencyManagement>interpolate</dependencyManagement><properties>remove</properties></pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
