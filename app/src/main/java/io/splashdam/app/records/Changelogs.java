package io.splashdam.app.records;

import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.streams.engine.changes.StoreDefinition;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Reads the committed records of an application's changelogs. Used by the command's thread. */
final class Changelogs implements AutoCloseable {
    private static final String SUFFIX = "-changelog";

    private final String applicationId;
    private final int timeoutMs;
    private final PrintStream out;
    private final Consumer<byte[], byte[]> consumer;

    Changelogs(ConnectOptions connect, String applicationId, int timeoutMs, PrintStream out) {
        this.applicationId = applicationId;
        this.timeoutMs = timeoutMs;
        this.out = out;
        Map<String, Object> config = connect.clientConfig(Map.of(
                "allow.auto.create.topics",
                false,
                "enable.metrics.push",
                false,
                "fetch.max.wait.ms",
                20,
                "default.api.timeout.ms",
                timeoutMs));
        // The settings of a profile must not change what is read, or commit offsets.
        config.remove("group.id");
        config.putAll(Map.of(
                "isolation.level", "read_committed", "auto.offset.reset", "earliest", "enable.auto.commit", false));
        this.consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    String topic(String store) {
        return applicationId + "-" + store + SUFFIX;
    }

    /** Returns the stores by name. Their definitions are empty if the application has recorded none. */
    Map<String, StoreDefinition> stores() throws IOException {
        Map<String, StoreDefinition> stores = new TreeMap<>();
        var topics = consumer.listTopics().keySet();
        if (topics.contains(StoreDefinitions.topic(applicationId))) {
            var latest = new LatestRecords(false);
            read(StoreDefinitions.topic(applicationId), null, latest);
            Map<String, String> values = new TreeMap<>();
            latest.sorted().forEach(record -> values.put(text(record.key()), text(record.value())));
            FormatVersion.APPLICATION.check(
                    "topic " + StoreDefinitions.topic(applicationId),
                    values.remove(FormatVersion.KEY),
                    message -> new CommandFailure(ExitCode.FAILED, message, ""));
            values.forEach((store, definition) -> stores.put(store, StoreDefinition.parse(definition)));
            // These entries are not stores.
            stores.keySet().removeIf(key -> key.startsWith("@"));
            return stores;
        }
        for (String topic : topics) {
            int from = applicationId.length() + 1;
            int to = topic.length() - SUFFIX.length();
            if (from < to && topic.equals(topic(topic.substring(from, to)))) {
                stores.put(topic.substring(from, to), new StoreDefinition(Map.of()));
            }
        }
        return stores;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Passes the records that a topic has now to {@code format}. {@code partition} is null for all partitions. */
    void read(String topic, @Nullable Integer partition, PrintFormat format) throws IOException {
        List<PartitionInfo> all = consumer.partitionsFor(topic);
        List<TopicPartition> partitions = all.stream()
                .filter(each -> partition == null || partition == each.partition())
                .map(each -> new TopicPartition(topic, each.partition()))
                .toList();
        if (partitions.isEmpty()) {
            throw all.isEmpty()
                    ? CommandFailure.notFound("no topic '" + topic + "'", "the application creates it when it starts")
                    : CommandFailure.notFound(
                            "topic '" + topic + "' has no partition " + partition,
                            "it has " + all.size() + " partitions, numbered from 0");
        }
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        if (!printer(format).run(timeoutMs, EndOffsets.now(consumer), out::checkError)) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    "no record of " + topic + " has arrived for " + timeoutMs + " ms, before its end",
                    "increase --timeout-ms");
        }
    }

    /** Prints records that have been read before. */
    void print(List<ConsumerRecord<byte[], byte[]>> records, PrintFormat format) throws IOException {
        var output = new RecordOutput(format, out, false);
        for (ConsumerRecord<byte[], byte[]> record : records) {
            output.print(record);
        }
    }

    private RecordPrinter printer(PrintFormat format) {
        return new RecordPrinter(consumer, new RecordOutput(format, out, false), Long.MAX_VALUE, false);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
