<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- A Quarkus application in which only the dependency has been exchanged.
       Has no parent, so that all versions are those that a user's project would get. FrameworksIT runs it. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.splashdam.tests</groupId>
  <artifactId>program-quarkus</artifactId>
  <version>0.3.0-SNAPSHOT</version>
  <name>Splashdam :: tests :: frameworks :: quarkus</name>
  <properties>
    <maven.compiler.source>25</maven.compiler.source>
    <maven.compiler.target>25</maven.compiler.target>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.install.skip>true</maven.install.skip>
    <!-- The newest version for which quarkus-kafka-streams is published. -->
    <quarkus.version>3.34.3</quarkus.version>
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-bom</artifactId><version>${quarkus.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency>
      <groupId>io.quarkus</groupId><artifactId>quarkus-kafka-streams</artifactId>
      <exclusions><exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>kafka-streams</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-smallrye-health</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>io.quarkus</groupId><artifactId>quarkus-maven-plugin</artifactId><version>${quarkus.version}</version>
        <executions><execution><goals><goal>build</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
