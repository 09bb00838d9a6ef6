<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-log-broker</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>
  <artifactId>splashdam-server</artifactId>
  <name>Splashdam :: log-broker :: server</name>
  <description>A listener for Apache Kafka clients, for a broker in the same process.</description>
  <properties>
    <!-- Most of these tests wait for clients and processes. -->
    <test.forks>${lone.test.forks}</test.forks>
    <archunit.reads.libraries>true</archunit.reads.libraries>
    <!-- Netty tracks all buffers in tests. The class Leaks reports those that were not released. -->
    <module.test.args>-Dio.netty.leakDetection.level=paranoid -Dio.netty.customResourceLeakDetector=io.splashdam.server.net.Leaks$Detector</module.test.args>
    <readme.as.javadoc.phase>package</readme.as.javadoc.phase>
  </properties>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId></dependency>
    <!-- Optional, because the packaged jar contains a relocated copy of the protocol messages. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId></dependency>
    <!-- BoringSSL is optional for applications. The module app brings it into the archive. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-classes</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-x86_64</classifier><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><classifier>linux-aarch_64</classifier><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- Without this, the next build would take the shaded jar of the previous one as its input. -->
        <configuration><forceCreation>true</forceCreation></configuration>
        <executions>
          <execution>
            <id>fixtures</id><goals><goal>test-jar</goal></goals>
            <configuration><excludes><exclude>logback-test.xml</exclude></excludes></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The parent has the rules of the relocation. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <filters>
            <filter>
              <artifact>org.apache.kafka:kafka-clients</artifact>
              <!-- What the generated messages need (found with jdeps). Nothing here logs, measures, opens sockets or needs jose4j. -->
              <includes>
                <include>org/apache/kafka/common/*.class</include>
                <include>org/apache/kafka/common/annotation/**</include>
                <include>org/apache/kafka/common/compress/**</include>
                <include>org/apache/kafka/common/config/*.class</include>
                <include>org/apache/kafka/common/config/types/**</include>
                <include>org/apache/kafka/common/errors/**</include>
                <include>org/apache/kafka/common/header/**</include>
                <include>org/apache/kafka/common/message/**</include>
                <include>org/apache/kafka/common/network/Send.class</include>
                <include>org/apache/kafka/common/network/TransferableChannel.class</include>
                <include>org/apache/kafka/common/protocol/**</include>
                <include>org/apache/kafka/common/record/**</include>
                <include>org/apache/kafka/common/utils/**</include>
                <include>META-INF/LICENSE*</include>
                <include>META-INF/NOTICE*</include>
                <include>LICENSE</include>
                <include>NOTICE</include>
              </includes>
              <excludes>
                <exclude>**/*JsonConverter.class</exclude>
                <!-- The package wire.collection replaces these two classes. -->
                <exclude>org/apache/kafka/common/utils/internals/ImplicitLinkedHash*.class</exclude>
              </excludes>
            </filter>
          </filters>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
