<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-plugin-installer</artifactId>
  <name>Splashdam :: connectors :: installer</name>
  <description>Downloads plugins of Kafka Connect from Maven repositories, in a class loader of its own.</description>
  <dependencies>
    <dependency><groupId>eu.maveniverse.maven.mima</groupId><artifactId>context</artifactId><version>${mima.version}</version></dependency>
    <dependency><groupId>eu.maveniverse.maven.mima.runtime</groupId><artifactId>standalone-static</artifactId><version>${mima.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId><version>${slf4j.version}</version><scope>runtime</scope></dependency>
    <!-- These come from the class loader of the process. -->
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-pipeline</artifactId><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <!-- target/lib gets the jars of this module's class loader, and their licenses. -->
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-versions</id><phase>initialize</phase><goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>target/lib</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Lists the licenses of the jars. Only a fast build without packages leaves them out. -->
      <id>dist</id>
      <activation><property><name>!fast</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>${license.plugin.version}</version>
            <executions>
              <execution>
                <phase>package</phase><goals><goal>add-third-party</goal></goals>
                <configuration><excludedScopes>provided</excludedScopes><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
