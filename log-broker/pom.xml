<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>splashdam-log-broker</artifactId>
  <packaging>pom</packaging>
  <name>Splashdam :: log-broker</name>
  <modules>
    <module>core</module>
    <module>kafka-codec</module>
    <module>server</module>
    <module>quorum-kafka</module>
    <module>cli</module>
    <module>junit</module>
    <module>junit-spring</module>
  </modules>
  <profiles>
    <profile>
      <!-- Programs of others that the long tests start in JVMs of their own. -->
      <id>soak</id>
      <modules>
        <module>foreign/kafka</module>
        <module>foreign/connect</module>
        <module>foreign/streams</module>
      </modules>
    </profile>
  </profiles>
</project>
