<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kafka-streams-test-utils</artifactId>
  <name>Splashdam :: streams-api :: kafka-streams-test-utils</name>
  <description>Splashdam's TopologyTestDriver under the class names of Kafka Streams. It replaces org.apache.kafka:kafka-streams-test-utils.</description>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>kafka-streams</artifactId></dependency>
    <!-- The packaged jar contains the classes of its test driver. -->
    <dependency>
      <groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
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
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet><includes><include>io.splashdam:splashdam-*</include></includes></artifactSet>
              <filters>
                <filter>
                  <artifact>io.splashdam:splashdam-streams-api</artifact>
                  <includes>
                    <include>io/splashdam/streams/TopologyTestDriver*</include>
                    <include>io/splashdam/streams/Test*Topic*</include>
                    <include>io/splashdam/streams/test/**</include>
                    <include>io/splashdam/engine/testing/**</include>
                  </includes>
                </filter>
              </filters>
              <!-- The first matching rule applies. The rules of kafka-streams and kafka-streams-test-utils must be equal. -->
              <relocations>
                <relocation><pattern>io.splashdam.streams</pattern><shadedPattern>org.apache.kafka.streams</shadedPattern></relocation>
                <relocation><pattern>io.splashdam</pattern><shadedPattern>io.splashdam.relocated</shadedPattern></relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
