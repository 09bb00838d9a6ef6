<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>
  <artifactId>splashdam-log-broker</artifactId>
  <packaging>pom</packaging>
  <name>Splashdam :: log-broker</name>
  <modules>
    <module>core</module>
    <module>server</module>
    <module>kraft</module>
    <module>junit</module>
  </modules>
  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Applications bring their own kafka-clients, so server and kraft ship Kafka's classes in another package (docs/internals/design/build.md). -->
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId>
          <executions><execution><phase>package</phase><goals><goal>shade</goal></goals></execution></executions>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <artifactSet><includes><include>org.apache.kafka:*</include></includes></artifactSet>
            <!-- The first matching rule applies. -->
            <relocations>
              <relocation>
                <pattern>org.apache.kafka.common.utils.internals.ImplicitLinkedHash</pattern>
                <shadedPattern>io.splashdam.server.wire.collection.ImplicitLinkedHash</shadedPattern>
              </relocation>
              <relocation><pattern>org.apache.kafka</pattern><shadedPattern>io.splashdam.shaded.kafka</shadedPattern></relocation>
            </relocations>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
