<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-log-broker</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>splashdam-quorum-kafka</artifactId>
  <name>Splashdam :: log-broker :: quorum-kafka</name>
  <description>The control plane of a cluster: Apache Kafka's Raft client and controller, and a broker's connection to them.</description>
  <dependencies>
    <!-- Built by ../kafka-relocated/quorum. The packaged jar contains its classes, so nobody else needs this dependency. -->
    <dependency><groupId>io.splashdam.build</groupId><artifactId>kafka-quorum-relocated</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-server</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- Kafka's classes need these three. -->
    <dependency><groupId>com.yammer.metrics</groupId><artifactId>metrics-core</artifactId></dependency>
    <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- Without this, the next build would take the shaded jar of the previous one as its input. -->
        <configuration><forceCreation>true</forceCreation></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet><includes><include>io.splashdam.build:kafka-quorum-relocated</include></includes></artifactSet>
              <filters>
                <filter>
                  <artifact>io.splashdam.build:kafka-quorum-relocated</artifact>
                  <excludes><exclude>META-INF/MANIFEST.MF</exclude><exclude>META-INF/maven/**</exclude></excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
