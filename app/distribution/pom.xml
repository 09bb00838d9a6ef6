<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.splashdam</groupId>
    <artifactId>splashdam-parent</artifactId>
    <version>0.2.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>splashdam-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Splashdam :: app :: distribution</name>
  <description>The installation: a folder that runs with a Java runtime alone, and its archives.</description>
  <dependencies>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-app</artifactId></dependency>
    <!-- Built first, for the folder connect/. -->
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-connect-worker</artifactId><version>${project.version}</version><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-plugin-installer</artifactId><version>${project.version}</version><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <finalName>splashdam-${project.version}</finalName>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <tarLongFileMode>posix</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <id>folder</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/folder.xml</descriptor></descriptors>
              <!-- Keeps the times of the files: by them Java notices that a class archive is older than the jars. -->
              <outputTimestamp>-</outputTimestamp>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Lists the licenses of the jars in lib/. The build fails when a dependency has another license than these. -->
        <groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>${license.plugin.version}</version>
        <executions>
          <execution>
            <id>third-party</id>
            <phase>prepare-package</phase>
            <goals><goal>add-third-party</goal></goals>
            <configuration>
              <acceptPomPackaging>true</acceptPomPackaging>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <excludedScopes>test,provided</excludedScopes>
              <excludedGroups>^io\.splashdam</excludedGroups>
              <failOnMissing>true</failOnMissing>
              <failOnBlacklist>true</failOnBlacklist>
              <licenseMerges>
                <licenseMerge>Apache-2.0|Apache License 2.0|Apache 2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|Apache License Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                <licenseMerge>BSD-2-Clause|BSD 2-Clause License|BSD-2-Clause License|The BSD 2-Clause License</licenseMerge>
                <licenseMerge>BSD-3-Clause|Eclipse Distribution License - v 1.0</licenseMerge>
                <licenseMerge>MIT|MIT License|The MIT License</licenseMerge>
                <licenseMerge>CC0-1.0|Public Domain, per Creative Commons CC0</licenseMerge>
              </licenseMerges>
              <includedLicenses>
                <includedLicense>Apache-2.0</includedLicense>
                <includedLicense>BSD-2-Clause</includedLicense>
                <includedLicense>BSD-3-Clause</includedLicense>
                <includedLicense>MIT</includedLicense>
                <includedLicense>CC0-1.0</includedLicense>
                <includedLicense>MPL 2.0</includedLicense>
                <includedLicense>EPL 1.0</includedLicense>
                <includedLicense>Go License</includedLicense>
              </includedLicenses>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The tests start what `package` has made, so they run after it. A project of packaging `pom` has no tests by default. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><id>tests</id><phase>pre-integration-test</phase><goals><goal>testCompile</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <installation>${project.build.directory}/splashdam-${project.version}</installation>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Lists what is shipped, and checks it for known vulnerabilities: docs/releasing.md. -->
      <id>release</id>
      <!-- splashdam-kraft contains relocated classes of these jars, which no tool would recognize. -->
      <dependencies>
        <dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId><version>${kafka.version}</version><scope>provided</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version><scope>provided</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version><scope>provided</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId><version>${kafka.version}</version><scope>provided</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka-storage-api</artifactId><version>${kafka.version}</version><scope>provided</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>${cyclonedx.plugin.version}</version>
            <executions><execution><id>sbom</id><phase>prepare-package</phase><goals><goal>makeBom</goal></goals></execution></executions>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <outputName>sbom.cdx</outputName>
              <skipAttach>true</skipAttach>
              <skipNotDeployed>false</skipNotDeployed>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.owasp</groupId><artifactId>dependency-check-maven</artifactId><version>${dependency.check.version}</version>
            <executions><execution><id>scan</id><phase>verify</phase><goals><goal>check</goal></goals></execution></executions>
            <configuration>
              <failBuildOnCVSS>7</failBuildOnCVSS>
              <nvdApiKeyEnvironmentVariable>NVD_API_KEY</nvdApiKeyEnvironmentVariable>
              <ossindexAnalyzerEnabled>false</ossindexAnalyzerEnabled>
              <assemblyAnalyzerEnabled>false</assemblyAnalyzerEnabled>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Builds the .tar.gz, the .zip and the Debian package, which take longer than the folder. -->
      <id>dist</id>
      <properties>
        <!-- A release sets a real address: docs/releasing.md. -->
        <deb.maintainer>The Splashdam authors &lt;maintainers@splashdam.example&gt;</deb.maintainer>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>archives</id>
                <phase>package</phase>
                <goals><goal>single</goal></goals>
                <configuration><descriptors><descriptor>src/assembly/archives.xml</descriptor></descriptors></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables><archive>${project.build.directory}/splashdam-${project.version}.zip</archive></systemPropertyVariables>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>${jdeb.version}</version>
            <executions><execution><id>deb</id><phase>package</phase><goals><goal>jdeb</goal></goals></execution></executions>
            <configuration>
              <deb>${project.build.directory}/splashdam_[[version]]_all.deb</deb>
              <skipPOMs>false</skipPOMs>
              <attach>false</attach>
              <dataSet>
                <data>
                  <type>directory</type><src>${project.build.directory}/splashdam-${project.version}</src>
                  <includes>lib/*.jar,connect/**</includes>
                  <mapper><type>perm</type><prefix>/usr/share/splashdam</prefix></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.basedir}/../../bin/splashdam</src>
                  <mapper><type>perm</type><prefix>/usr/share/splashdam/bin</prefix><filemode>755</filemode></mapper>
                </data>
                <data><type>link</type><linkName>/usr/bin/splashdam</linkName><linkTarget>../share/splashdam/bin/splashdam</linkTarget></data>
                <data>
                  <type>file</type><src>${project.basedir}/src/config/server.properties</src><conffile>true</conffile>
                  <mapper><type>perm</type><prefix>/etc/splashdam</prefix></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.basedir}/src/systemd/splashdam.service</src>
                  <mapper><type>perm</type><prefix>/lib/systemd/system</prefix></mapper>
                </data>
                <data>
                  <type>directory</type><src>${project.build.directory}/splashdam-${project.version}</src>
                  <includes>docs/*.md,CHANGELOG.md,NOTICE,THIRD-PARTY.txt,sbom.cdx.json</includes>
                  <mapper><type>perm</type><prefix>/usr/share/doc/splashdam</prefix></mapper>
                </data>
                <data>
                  <type>file</type><src>${project.basedir}/src/deb/copyright</src>
                  <mapper><type>perm</type><prefix>/usr/share/doc/splashdam</prefix></mapper>
                </data>
              </dataSet>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
