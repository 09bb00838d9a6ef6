<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
    child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.splashdam</groupId>
  <artifactId>splashdam-parent</artifactId>
  <version>0.3.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Splashdam</name>
  <description>A durable log and stream processing in one JVM, which also speaks Apache Kafka's protocol.</description>
  <url>${splashdam.url}</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer><name>The Splashdam authors</name><url>${splashdam.url}</url></developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${splashdam.url}.git</connection>
    <developerConnection>scm:git:${splashdam.url}.git</developerConnection>
    <url>${splashdam.url}</url>
  </scm>
  <issueManagement><url>${splashdam.url}/issues</url></issueManagement>

  <modules>
    <module>support/bom</module>
    <module>log-broker</module>
    <module>state-store</module>
    <module>streams-api</module>
    <module>streams-api/kafka-streams</module>
    <module>streams-api/kafka-streams-test-utils</module>
    <module>support/http-client</module>
    <module>support/shell</module>
    <module>schemas/formats</module>
    <module>schemas/registry</module>
    <module>pipeline</module>
    <module>connectors</module>
    <module>connectors/parquet</module>
    <module>connectors/s3</module>
    <module>connectors/worker</module>
    <module>connectors/installer</module>
    <module>console</module>
    <module>support/splashdam</module>
    <module>support/spring-boot</module>
    <module>samples</module>
    <module>samples/spring-boot</module>
    <module>perf</module>
    <module>perf/jmh</module>
    <module>app</module>
    <module>app/distribution</module>
    <module>tests/api</module>
    <module>tests/kafka</module>
    <module>tests/kafka-streams</module>
    <module>tests/cluster</module>
    <module>tests/connect</module>
    <module>tests/frameworks/spring-boot</module>
    <module>tests/frameworks/spring-junit</module>
  </modules>

  <!-- Every version of the house is pinned here, and nowhere else. -->
  <properties>
    <!-- The only place that names the address of the project. -->
    <splashdam.url>https://github.com/splashdam/splashdam</splashdam.url>

    <!-- The public API, as packages (name/*) and single classes (Name.*). The Javadoc and tests/api use this list. -->
    <public.api>
      io/splashdam/broker/Splashdam.*,
      io/splashdam/broker/NodeBuilder.*,
      io/splashdam/broker/local/TopicAdmin.*,
      io/splashdam/broker/local/LocalException.*,
      io/splashdam/broker/cluster/ErrorCode.*,
      io/splashdam/broker/cluster/TopicPartition.*,
      io/splashdam/junit/*,
      io/splashdam/spring/test/PipelineTest.*,
      io/splashdam/streams/*,
      io/splashdam/streams/embedded/*,
      io/splashdam/streams/errors/*,
      io/splashdam/streams/kstream/*,
      io/splashdam/streams/pattern/*,
      io/splashdam/streams/query/*,
      io/splashdam/streams/processor/*,
      io/splashdam/streams/processor/api/*,
      io/splashdam/streams/processor/assignment/*,
      io/splashdam/streams/processor/assignment/assignors/*,
      io/splashdam/streams/serde/*,
      io/splashdam/streams/state/*,
      io/splashdam/streams/test/*,
      io/splashdam/streams/http/StateServer.*,
      io/splashdam/streams/processor/internals/DefaultKafkaClientSupplier.*,
      io/splashdam/schemas/serde/*,
      io/splashdam/pipeline/*,
      io/splashdam/pipeline/connector/*,
      io/splashdam/connect/file/*,
      io/splashdam/connect/format/*,
      io/splashdam/connect/http/*,
      io/splashdam/connect/jdbc/*,
      io/splashdam/connect/topic/*
    </public.api>
    <!-- Maven Central requires a Javadoc jar. A published module without public API sets "package", and gets one with its README. -->
    <readme.as.javadoc.phase>none</readme.as.javadoc.phase>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-02T00:00:00Z</project.build.outputTimestamp>

    <kafka.version>4.4.0</kafka.version>
    <!-- The version whose output docs/reference/compatibility.md describes. -->
    <kafka.tools.version>4.3.1</kafka.tools.version>
    <!-- The version whose API the relocated jars have, and the newest one whose API for Scala is published. -->
    <kafka.streams.version>4.4.0</kafka.streams.version>
    <kafka.examples.version>4.3.1</kafka.examples.version>
    <!-- Three old clients, which must keep working. -->
    <kafka.clients.share.version>4.2.2</kafka.clients.share.version>
    <kafka.clients.3.version>3.9.2</kafka.clients.3.version>
    <kafka.clients.2.version>2.8.2</kafka.clients.2.version>
    <kafka.clients.oldest.version>2.1.1</kafka.clients.oldest.version>
    <!-- Plugins use classes that kafka-clients 4.4 has moved (docs/internals/design/connectors.md). The next four have the versions of connect-runtime, or later patches. -->
    <kafka.connect.version>4.3.2</kafka.connect.version>
    <jersey.version>3.1.12</jersey.version>
    <jetty.version>12.0.42</jetty.version>
    <servlet.version>6.0.0</servlet.version>
    <connect.maven.version>3.9.16</connect.maven.version>
    <mima.version>2.4.48</mima.version>
    <disruptor.version>4.0.0</disruptor.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <netty.version>4.2.22.Final</netty.version>
    <jose4j.version>0.9.7</jose4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- Only for Avro, Kafka's classes and Kafka Connect, and for applications that expect it from Kafka Streams. -->
    <jackson2.version>2.23.1</jackson2.version>
    <jackson.annotations.version>2.23</jackson.annotations.version>
    <avro.version>1.12.2</avro.version>
    <!-- Maps the data of Kafka Connect to Avro (docs/internals/design/schemas.md). Another major version could change the registered schemas. -->
    <apicurio.version>2.6.13.Final</apicurio.version>
    <protobuf.version>4.37.1</protobuf.version>
    <gson.version>2.15.0</gson.version>
    <json.schema.validator.version>3.0.9</json.schema.validator.version>
    <parquet.version>1.18.2</parquet.version>
    <hadoop.version>3.5.0</hadoop.version>
    <aws.version>2.61.10</aws.version>
    <!-- The tests need the jar with all dependencies, which later versions lack. -->
    <s3proxy.version>4.1.1</s3proxy.version>
    <duckdb.version>2.0.1.0</duckdb.version>
    <zstd.version>1.6.0-3</zstd.version>
    <lz4.version>1.17.1</lz4.version>
    <snappy.version>1.1.10.13</snappy.version>
    <jspecify.version>1.0.1</jspecify.version>
    <h2.version>2.6.260</h2.version>
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb.version>4.0.0</mariadb.version>
    <mysql.version>26.10.0</mysql.version>
    <sqlite.version>3.55.0.0</sqlite.version>

    <!-- `perf compare` downloads it for the comparison of whole pipelines. No module depends on it.
         2.4.0 cannot be resolved: flink-runtime needs the pom of flink-queryable-state, which is missing. -->
    <flink.version>2.3.0</flink.version>
    <!-- Its jar contains the only client of Confluent's for Java that Maven Central has. -->
    <flink.avro.registry.version>2.3.0</flink.avro.registry.version>
    <junit.version>6.1.3</junit.version>
    <!-- splashdam-junit is compiled and tested with JUnit 5. tests/frameworks/spring-junit runs it with 6. -->
    <junit5.version>5.14.5</junit5.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <jimfs.version>1.3.2</jimfs.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <archunit.version>1.5.1</archunit.version>
    <!-- The next five are those of Spring Boot 4.1, which tests us with older Kafka clients. tests/frameworks/cloud-stream has 4.2. -->
    <spring.kafka.version>4.1.3</spring.kafka.version>
    <spring.boot.version>4.1.3</spring.boot.version>
    <spring.version>7.0.11</spring.version>
    <spring.kafka.clients.version>4.2.2</spring.kafka.clients.version>
    <micrometer.version>1.17.3</micrometer.version>
    <!-- The starter is built for the latest Spring Boot. The next five are the versions that this one manages. -->
    <starter.boot.version>4.2.1</starter.boot.version>
    <starter.spring.version>7.1.1</starter.spring.version>
    <starter.spring.kafka.version>4.2.1</starter.spring.kafka.version>
    <starter.micrometer.version>1.18.1</starter.micrometer.version>
    <starter.hikari.version>7.1.0</starter.hikari.version>
    <starter.junit.version>6.1.3</starter.junit.version>
    <re2j.version>1.9</re2j.version>
    <!-- The next three have the versions against which Kafka's jars are compiled. -->
    <hash4j.version>0.22.0</hash4j.version>
    <yammer.version>2.2.0</yammer.version>
    <pcollections.version>4.0.2</pcollections.version>
    <jmh.version>1.37</jmh.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <spotless.version>3.12.0</spotless.version>
    <palantir.version>2.103.0</palantir.version>
    <compiler.plugin.version>3.16.0</compiler.plugin.version>
    <shade.version>3.6.2</shade.version>
    <jar.plugin.version>3.5.1</jar.plugin.version>
    <dependency.plugin.version>3.11.0</dependency.plugin.version>
    <resources.plugin.version>3.5.0</resources.plugin.version>
    <clean.plugin.version>3.5.0</clean.plugin.version>
    <install.plugin.version>3.2.0</install.plugin.version>
    <assembly.plugin.version>3.8.0</assembly.plugin.version>
    <jdeb.version>1.15</jdeb.version>
    <deploy.plugin.version>3.2.0</deploy.plugin.version>
    <javadoc.plugin.version>3.12.0</javadoc.plugin.version>
    <gpg.plugin.version>3.2.8</gpg.plugin.version>
    <cyclonedx.plugin.version>2.9.3</cyclonedx.plugin.version>
    <dependency.check.version>13.1.0</dependency.check.version>
    <central.plugin.version>0.12.0</central.plugin.version>
    <surefire.version>3.7.0</surefire.version>
    <enforcer.version>3.8.0</enforcer.version>
    <license.plugin.version>2.11.1</license.plugin.version>
    <flatten.version>1.10.2</flatten.version>
    <source.plugin.version>3.5.0</source.plugin.version>

    <!-- Flags for every JVM that runs our tests: no warnings about libraries that use native code or Unsafe, small memory. -->
    <test.jvm.args>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${test.pool.args} ${test.system.args} -Xmx1g -XX:+HeapDumpOnOutOfMemoryError -XX:HeapDumpPath=target ${test.compiler.args} -Darchunit.resolveMissingDependenciesFromClassPath=${archunit.reads.libraries} -Dsoak.percent=${soak.percent} ${module.test.args}</test.jvm.args>
    <!-- Tests block threads of the common pool, which would have only one on two cores. -->
    <test.pool.args>-Djava.util.concurrent.ForkJoinPool.common.parallelism=16</test.pool.args>
    <module.test.args/>
    <test.system.args/>
    <!-- Only rules about supertypes need more than the names of other classes. Reading them takes seconds. -->
    <archunit.reads.libraries>false</archunit.reads.libraries>
    <!-- Short tests end before the second compiler and a concurrent collector pay off. The profile soak uses both. -->
    <test.compiler.args>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.compiler.args>
    <!-- The checks of Error Prone that only warn cannot fail a build, and take most of its time. -->
    <errorprone.flags>-XepDisableAllWarnings</errorprone.flags>
    <!-- JVMs that run test classes of a module at the same time. -->
    <test.forks>1</test.forks>
    <waiting.test.forks>2</waiting.test.forks>
    <!-- For modules that most others wait for, so that little else runs beside them. -->
    <lone.test.forks>3</lone.test.forks>
    <maven.test.skip>false</maven.test.skip>
    <!-- Failsafe ignores -DskipTests by itself. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <gpg.skip>true</gpg.skip>
    <excluded.groups>soak</excluded.groups>
    <included.groups/>
    <!-- Tests with the tag scaled run in both profiles, here with their smallest size. -->
    <soak.percent>0</soak.percent>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.bitbucket.b_c</groupId><artifactId>jose4j</artifactId><version>${jose4j.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-kraft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-state-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-streams-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>kafka-streams</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-http-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-schemas</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-pipeline</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-connectors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-parquet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-samples</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-perf</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.splashdam</groupId><artifactId>splashdam-app</artifactId><version>${project.version}</version></dependency>

      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version>
        <exclusions><!-- ours are newer, and there must be one of each native library in a JVM -->
          <exclusion><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><!-- classes of Kafka's broker, for kraft and for comparisons in tests; their dependencies are not needed -->
        <groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-storage-api</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-coordinator-common</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator-api</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-share-coordinator</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId><version>${kafka.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><!-- Kafka Streams, as an oracle in tests; RocksDB and the client are ours -->
        <groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${kafka.streams.version}</version>
        <exclusions>
          <exclusion><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></exclusion>
          <exclusion><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>${hash4j.version}</version></dependency>
      <dependency>
        <groupId>com.yammer.metrics</groupId><artifactId>metrics-core</artifactId><version>${yammer.version}</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>com.lmax</groupId><artifactId>disruptor</artifactId><version>${disruptor.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson2.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson2.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>${jackson.annotations.version}</version></dependency>
      <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><version>${jackson.version}</version></dependency>
      <dependency><!-- Commons is only needed for Avro's container files. splashdam-schemas adds a newer Jackson 2. -->
        <groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version>
        <exclusions>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.avro</groupId><artifactId>avro-compiler</artifactId><version>${avro.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><!-- Of its dependencies, only Gson is needed at run time. -->
        <groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId><version>${protobuf.version}</version>
        <exclusions>
          <exclusion><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId></exclusion>
          <exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json.schema.validator.version}</version>
        <exclusions><exclusion><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb.version}</version></dependency>
      <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><version>${mysql.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>${jimfs.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId><version>${spring.kafka.version}</version></dependency>
      <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${spring.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>${compiler.plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>${surefire.version}</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <forkCount>${test.forks}</forkCount>
            <groups>${included.groups}</groups>
            <excludedGroups>${excluded.groups}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables><XDG_STATE_HOME>${project.build.directory}/state</XDG_STATE_HOME></environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <!-- Tests named *IT start brokers or processes, or need the packaged jars. -->
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>${surefire.version}</version>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <forkCount>${test.forks}</forkCount>
            <groups>${included.groups}</groups>
            <excludedGroups>${excluded.groups}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables><XDG_STATE_HOME>${project.build.directory}/state</XDG_STATE_HOME></environmentVariables>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>${shade.version}</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>${jar.plugin.version}</version>
          <!-- Maven resolves the jars of test fixtures even if it compiles no tests. They are empty then. -->
          <configuration><skip>false</skip></configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>${dependency.plugin.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>${enforcer.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>${resources.plugin.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>${assembly.plugin.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>${clean.plugin.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>${install.plugin.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>${deploy.plugin.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>${source.plugin.version}</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>${javadoc.plugin.version}</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <sourceFileIncludes>${public.api}</sourceFileIncludes>
            <!-- Without links to other documentation, so that it can be built offline. -->
            <detectJavaApiLink>false</detectJavaApiLink>
            <detectOfflineLinks>false</detectOfflineLinks>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>${spotless.version}</version>
          <configuration>
            <java>
              <!-- It also removes unused imports. -->
              <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId>
        <executions><execution><id>sources</id><phase>verify</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>ground</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version><message>Splashdam needs JDK 25 or newer; set JAVA_HOME.</message></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version><message>Splashdam needs Maven 3.10 or newer; use ./mvnw, which downloads it.</message></requireMavenVersion>
                <bannedDependencies>
                  <excludes><exclude>org.lz4:*</exclude><exclude>net.jpountz.lz4:*</exclude></excludes>
                  <message>at.yawk.lz4 is the maintained fork; both hold the same classes.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Installed and published poms have no parent and no test dependencies. -->
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>${flatten.version}</version>
        <configuration>
          <flattenMode>ossrh</flattenMode>
          <flattenedPomFilename>.flattened-pom.xml</flattenedPomFilename>
        </configuration>
        <executions>
          <execution><id>flatten</id><phase>verify</phase><goals><goal>flatten</goal></goals></execution>
          <execution><id>flatten-clean</id><phase>clean</phase><goals><goal>clean</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- What Maven Central requires: docs/internals/releasing.md. -->
      <id>release</id>
      <build>
        <resources>
          <resource><directory>src/main/resources</directory></resource>
          <resource>
            <directory>${maven.multiModuleProjectDirectory}</directory>
            <includes><include>LICENSE</include><include>NOTICE</include></includes>
            <targetPath>META-INF</targetPath>
          </resource>
        </resources>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
            <executions><execution><id>javadoc</id><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>readme-as-javadoc</id>
                <phase>${readme.as.javadoc.phase}</phase>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <classesDirectory>${project.basedir}</classesDirectory>
                  <includes><include>README.md</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-gpg-plugin</artifactId><version>${gpg.plugin.version}</version>
            <configuration><signer>bc</signer></configuration>
            <!-- After verify, which flattens the poms and attaches the sources. -->
            <executions><execution><id>sign</id><phase>install</phase><goals><goal>sign</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <!-- The last module of the reactor uploads the bundle. A parallel build, even with -T1, may run it before others. -->
                <id>complete-bundle</id>
                <phase>install</phase>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>session.request.builderId</property>
                      <regex>singlethreaded</regex>
                      <regexMessage>A parallel build would upload an incomplete bundle; add -b singlethreaded.</regexMessage>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.sonatype.central</groupId><artifactId>central-publishing-maven-plugin</artifactId><version>${central.plugin.version}</version>
            <extensions>true</extensions>
            <configuration>
              <publishingServerId>central</publishingServerId>
              <deploymentName>Splashdam ${project.version}</deploymentName>
              <excludeArtifacts>
                <excludeArtifact>splashdam-parent</excludeArtifact>
                <excludeArtifact>splashdam-log-broker</excludeArtifact>
                <excludeArtifact>splashdam-api-tests</excludeArtifact>
                <excludeArtifact>splashdam-kafka-tests</excludeArtifact>
                <excludeArtifact>splashdam-kafka-streams-tests</excludeArtifact>
                <excludeArtifact>splashdam-cluster-tests</excludeArtifact>
                <excludeArtifact>splashdam-spring-boot-tests</excludeArtifact>
                <excludeArtifact>splashdam-spring-junit-tests</excludeArtifact>
                <excludeArtifact>splashdam-connect-tests</excludeArtifact>
                <excludeArtifact>splashdam-connect-worker</excludeArtifact>
                <excludeArtifact>splashdam-plugin-installer</excludeArtifact>
                <excludeArtifact>splashdam-app</excludeArtifact>
                <excludeArtifact>splashdam-samples</excludeArtifact>
                <excludeArtifact>splashdam-spring-boot-sample</excludeArtifact>
                <excludeArtifact>splashdam-perf</excludeArtifact>
                <excludeArtifact>splashdam-jmh</excludeArtifact>
                <excludeArtifact>splashdam-distribution</excludeArtifact>
              </excludeArtifacts>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -Djavadoc adds the Javadoc jars of a release to another build. They take too long for every build. -->
      <id>javadoc</id>
      <activation><property><name>javadoc</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
            <executions><execution><id>javadoc</id><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Signatures, if the environment has a key. -->
      <id>sign</id>
      <activation><property><name>env.MAVEN_GPG_KEY</name></property></activation>
      <properties><gpg.skip>false</gpg.skip></properties>
    </profile>
    <profile>
      <!-- Formatter, Error Prone and NullAway: on unless -Dfast (the launcher's first build) says otherwise. -->
      <id>checks</id>
      <activation><property><name>!fast</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <!-- Errors in Javadoc markup fail here, and not only when Javadoc is built for a release. -->
                <arg>-Xdoclint:all/protected,-missing</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.flags} -XepOpt:NullAway:OnlyNullMarked=true -Xep:NullAway:ERROR</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Xplugin:ErrorProne ${errorprone.flags} -XepOpt:NullAway:OnlyNullMarked=true -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><id>format</id><phase>verify</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -Dtest=NAME selects unit tests and integration tests alike, also with -am. -->
      <id>selected-tests</id>
      <activation><property><name>test</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <configuration><test>${test},!*IT</test><failIfNoSpecifiedTests>false</failIfNoSpecifiedTests></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
            <configuration><test>${test},!*Test</test><failIfNoSpecifiedTests>false</failIfNoSpecifiedTests></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Tests expect lines that end with LF. Only an argument file can pass that character to a JVM. -->
      <id>windows</id>
      <activation><os><family>windows</family></os></activation>
      <properties><test.system.args>"@${maven.multiModuleProjectDirectory}/.mvn/windows-tests.args"</test.system.args></properties>
    </profile>
    <profile>
      <id>soak</id>
      <properties><excluded.groups/><included.groups>soak | scaled</included.groups><soak.percent>100</soak.percent><test.compiler.args/><waiting.test.forks>1</waiting.test.forks><lone.test.forks>1</lone.test.forks></properties>
      <modules>
        <module>tests/flink</module>
        <module>tests/programs/kafka</module>
        <module>tests/programs/connect</module>
        <module>tests/programs/streams</module>
        <module>tests/programs/kotlin</module>
        <module>tests/frameworks/avro</module>
        <module>tests/frameworks/boot3</module>
        <module>tests/frameworks/cloud-stream</module>
        <module>tests/frameworks/flink</module>
        <module>tests/frameworks/quarkus</module>
      </modules>
    </profile>
  </profiles>
</project>
