<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-spring-boot-sample</artifactId>
  <name>Splashdam :: samples :: Spring Boot</name>
  <description>A service that finds fraud in the Avro topics of other teams.</description>
  <properties>
    <!-- The versions that Spring Boot manages, as in a user's project. -->
    <spring.version>${starter.spring.version}</spring.version>
    <spring.kafka.version>${starter.spring.kafka.version}</spring.kafka.version>
    <junit.version>${starter.junit.version}</junit.version>
  </properties>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-spring-boot-starter</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><version>${starter.boot.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId><version>${starter.boot.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><version>${starter.boot.version}</version></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${starter.micrometer.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><version>${starter.boot.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- The executable jar is large, and only the long tests run it. A project of your own needs no profile around this plugin. -->
      <id>soak</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId><version>${starter.boot.version}</version>
            <executions>
              <execution>
                <goals><goal>repackage</goal></goals>
                <configuration><finalName>fraud</finalName><classifier>service</classifier><attach>false</attach></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
