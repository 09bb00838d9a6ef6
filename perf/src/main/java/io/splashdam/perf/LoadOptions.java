package io.splashdam.perf;

import io.splashdam.broker.record.Compression;
import io.splashdam.perf.embedded.EmbeddedTopic;
import io.splashdam.perf.kafka.KafkaTopic;
import io.splashdam.perf.kafka.ProducerSettings;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.Measurement;
import io.splashdam.perf.load.Meters;
import io.splashdam.perf.load.TopicPlan;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The options that all loads share. */
final class LoadOptions {
    private static final double NS_PER_SECOND = 1e9;
    private static final double DEFAULT_SECONDS = 10;

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Where where = new Where();

    /** The broker to measure: in this process, or over the network. */
    static final class Where {
        @Option(
                names = "--embedded",
                paramLabel = "DIR",
                description = "Run the broker in this process, with its data in DIR.")
        @Nullable
        Path directory;

        @Option(
                names = {"--bootstrap-server", "--bootstrap"},
                paramLabel = "HOST:PORT",
                description = "Measure a running broker through Kafka's Java client.")
        @Nullable
        String bootstrap;
    }

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "Topic to use (default: a new one, which is deleted at the end).")
    private @Nullable String topic;

    @Option(names = "--keep", description = "Keep the new topic.")
    private boolean keep;

    @Option(
            names = "--partitions",
            paramLabel = "COUNT",
            description = "Number of partitions of a new topic (default: 6; latency: 1).")
    private @Nullable Integer partitions;

    @Option(
            names = "--durability",
            paramLabel = "fsync|os",
            description = "Durability of a new topic (default: the broker's).")
    private @Nullable String durability;

    @Option(
            names = {"--records", "--num-records"},
            paramLabel = "COUNT",
            description = "Stop after this number of records.")
    private @Nullable Long records;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Stop after this time (default: 10; no limit with --records).")
    private @Nullable Double seconds;

    @Option(
            names = {"--rate", "--throughput"},
            paramLabel = "PER_SECOND",
            description = "Records per second. Latencies count from when each record was due (default: no limit).")
    private double rate;

    @Option(
            names = "--warmup",
            paramLabel = "S",
            description = "Seconds to run before the measurement starts (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 2;

    @Option(names = "--runs", paramLabel = "COUNT", description = "Number of runs. The result contains the medians.")
    private int runs = 1;

    @Option(
            names = "--broker-pid",
            paramLabel = "PID",
            description = "Measure CPU, memory and written bytes of this process.")
    private @Nullable Long brokerPid;

    @Option(
            names = "--acks",
            paramLabel = "ACKS",
            description = "Acks setting of Kafka's client: all (default), 1 or 0.")
    private @Nullable String acks;

    @Option(
            names = "--compression-type",
            paramLabel = "CODEC",
            description = "Compression of the batches: none (default), gzip, snappy, lz4 or zstd.")
    private String compression = "none";

    @Option(
            names = "--batch-size",
            paramLabel = "BYTES",
            description = "Maximum size of a batch (default: 16384; 65536 with --embedded).")
    private @Nullable Integer batchBytes;

    @Option(
            names = "--linger-ms",
            paramLabel = "MS",
            description = "How long Kafka's client waits for more records in a batch (default: 5).")
    private @Nullable Integer lingerMs;

    @Option(
            names = {"--set", "--command-property", "--producer-property", "--consumer-property"},
            paramLabel = "KEY=VALUE",
            description = "Setting of the embedded broker or of Kafka's client. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = {"--command-config", "--producer.config", "--consumer.config"},
            paramLabel = "FILE",
            description = "Properties file with settings of Kafka's client (default: SPLASHDAM_COMMAND_CONFIG).")
    private @Nullable Path configFile;

    @Nullable
    Path embedded() {
        return where.directory;
    }

    long recordsOr(long absent) {
        return records == null ? absent : records;
    }

    boolean hasTopic() {
        return topic != null;
    }

    int embeddedBatchBytes() {
        return batchBytes == null ? 64 * 1024 : batchBytes;
    }

    Compression compression() {
        return Compression.ofName(compression);
    }

    boolean hasBatchOptions() {
        return batchBytes != null || lingerMs != null || compression() != Compression.NONE;
    }

    void requireAllAcks() {
        require(acks == null || acks.matches("all|-1"), "--acks " + acks, "all, which transactions require");
    }

    /** Refuses an option that was given together with {@code --embedded}, but only applies to Kafka's client. */
    void requireBootstrapFor(boolean isGiven, String flag) {
        if (isGiven && where.directory != null) {
            throw CommandFailure.usage(
                    flag + " applies to Kafka's client, which --embedded does not use", "omit it, or use --bootstrap");
        }
    }

    void validate() {
        require(records == null || records > 0, "--records", "at least 1");
        require(seconds == null || seconds > 0, "--seconds", "more than 0");
        require(rate >= 0, "--rate", "0 or more");
        require(acks == null || acks.matches("all|-1|1|0"), "--acks " + acks, "all, 1 or 0");
        require(
                compression.matches("none|gzip|snappy|lz4|zstd"),
                "--compression-type " + compression,
                "none, gzip, snappy, lz4 or zstd");
        require(batchBytes == null || batchBytes >= 0, "--batch-size " + batchBytes, "0 or more");
        require(lingerMs == null || lingerMs >= 0, "--linger-ms " + lingerMs, "0 or more");
        requireBootstrapFor(acks != null, "--acks");
        requireBootstrapFor(lingerMs != null, "--linger-ms");
        requireBootstrapFor(configFile != null, "--command-config");
        require(warmUpSeconds >= 0, "--warmup", "0 or more");
        require(runs > 0, "--runs", "at least 1");
        require(partitions == null || partitions > 0, "--partitions", "at least 1");
        require(durability == null || durability.matches("fsync|os"), "--durability", "fsync or os");
        boolean isThere = brokerPid == null || ProcessHandle.of(brokerPid).isPresent();
        require(isThere, "--broker-pid", "the id of a running process");
        require(brokerPid == null || where.directory == null, "--broker-pid", "to be used with --bootstrap only");
    }

    static void require(boolean isRight, String flag, String wanted) {
        if (!isRight) {
            throw CommandFailure.usage(flag + " is invalid", "expected " + wanted);
        }
    }

    EmbeddedTopic embeddedTopic(Path directory, int partitionsIfAbsent) {
        return EmbeddedTopic.prepare(directory, settings, topicPlan(partitionsIfAbsent));
    }

    KafkaTopic kafkaTopic(int partitionsIfAbsent) {
        return KafkaTopic.prepare(
                ConnectOptions.to(String.valueOf(where.bootstrap), settings).withFile(configFile),
                topicPlan(partitionsIfAbsent));
    }

    private TopicPlan topicPlan(int partitionsIfAbsent) {
        return new TopicPlan(topic, partitions == null ? partitionsIfAbsent : partitions, durability, keep);
    }

    ProducerSettings producer() {
        return new ProducerSettings(
                acks == null ? "all" : acks,
                compression,
                batchBytes == null ? 16 * 1024 : batchBytes,
                lingerMs == null ? 5 : lingerMs);
    }

    LoadPlan plan() {
        double wanted = seconds != null ? seconds : records != null ? 1e9 : DEFAULT_SECONDS;
        return new LoadPlan(recordsOr(Long.MAX_VALUE), (long) (wanted * NS_PER_SECOND), rate, 0);
    }

    Measurement measurement(LoadPlan loadPlan, PrintStream progress, Meters meters) {
        OptionalLong pid = brokerPid == null ? OptionalLong.empty() : OptionalLong.of(brokerPid);
        return new Measurement(loadPlan, (long) (warmUpSeconds * NS_PER_SECOND), runs, pid, progress, meters);
    }
}
