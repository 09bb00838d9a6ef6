<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- The compiler of Kotlin, and what a program in Kotlin adds to its class path, for tests.
       Has no parent, so that all other versions are those that Kotlin requires. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.splashdam.tests</groupId>
  <artifactId>program-kotlin</artifactId>
  <version>0.3.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Splashdam :: tests :: programs :: kotlin</name>
  <properties>
    <kotlin.version>2.5.0</kotlin.version>
  </properties>
  <dependencies>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-compiler-embeddable</artifactId><version>${kotlin.version}</version></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-reflect</artifactId><version>${kotlin.version}</version></dependency>
    <dependency>
      <!-- The program gets the rest of Jackson from Splashdam. -->
      <groupId>tools.jackson.module</groupId><artifactId>jackson-module-kotlin</artifactId><version>3.3.1</version>
      <exclusions>
        <exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <executions>
          <execution>
            <phase>generate-test-resources</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version><configuration><skip>true</skip></configuration></plugin>
    </plugins>
  </build>
</project>
