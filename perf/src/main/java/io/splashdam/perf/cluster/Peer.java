package io.splashdam.perf.cluster;

import java.util.List;
import java.util.ResourceBundle;

/** Lists the programs with which Splashdam is compared. They are downloaded when a workload needs them. */
public enum Peer {
    KAFKA(
            "Apache Kafka",
            "org.apache.kafka:kafka_2.13:" + Peer.KAFKA_VERSION,
            "org.apache.logging.log4j:log4j-slf4j-impl:2.25.5"),
    KAFKA_STREAMS("Kafka Streams", "org.apache.kafka:kafka-streams:" + Peer.KAFKA_VERSION),
    FLINK(
            "Flink",
            "org.apache.flink:flink-clients:" + Peer.FLINK_VERSION,
            "org.apache.flink:flink-connector-base:" + Peer.FLINK_VERSION,
            "org.apache.flink:flink-connector-kafka:5.1.0-2.3"),

    /** Needs no connector for Kafka, and can therefore be the latest version. */
    FLINK_WITH_FILES(
            "Flink",
            "org.apache.flink:flink-clients:" + versionInPom("flink"),
            "org.apache.flink:flink-connector-files:" + versionInPom("flink"),
            "org.apache.flink:flink-csv:" + versionInPom("flink"),
            "org.apache.flink:flink-statebackend-rocksdb:" + versionInPom("flink")),
    FLINK_WITH_PATTERNS(
            "Flink",
            "org.apache.flink:flink-clients:" + versionInPom("flink"),
            "org.apache.flink:flink-connector-files:" + versionInPom("flink"),
            "org.apache.flink:flink-csv:" + versionInPom("flink"),
            "org.apache.flink:flink-cep:" + versionInPom("flink")),
    /** Has jars of its own, because Hadoop would delay the start of the other programs. */
    FLINK_WITH_PARQUET(
            "Flink",
            "org.apache.flink:flink-clients:" + versionInPom("flink"),
            "org.apache.flink:flink-connector-files:" + versionInPom("flink"),
            "org.apache.flink:flink-parquet:" + versionInPom("flink"),
            "org.apache.flink:flink-table-runtime:" + versionInPom("flink"),
            "org.apache.hadoop:hadoop-client-api:" + versionInPom("hadoop"),
            "org.apache.hadoop:hadoop-client-runtime:" + versionInPom("hadoop"));

    private static final String KAFKA_VERSION = "4.4.0";

    /** The newest version for which the connector is published. */
    private static final String FLINK_VERSION = "2.3.0";

    private final String title;
    private final List<String> coordinates;

    Peer(String name, String... coordinates) {
        this.title = name + " " + coordinates[0].substring(coordinates[0].lastIndexOf(':') + 1);
        this.coordinates = List.of(coordinates);
    }

    private static String versionInPom(String program) {
        return ResourceBundle.getBundle("io.splashdam.perf.cluster.versions").getString(program);
    }

    /** Returns the name and the version. */
    public String title() {
        return title;
    }

    /** Returns the artifacts as {@code GROUP:ARTIFACT:VERSION}. */
    public List<String> coordinates() {
        return coordinates;
    }
}
