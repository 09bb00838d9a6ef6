package io.splashdam.tests.streams.differential;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TestOutputTopic;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.test.TestRecord;

/** Runs a case with Kafka Streams. */
final class KafkaStreamsRun {
    private final Case of;
    private long dropped;
    private final boolean isContinuing;

    KafkaStreamsRun(Case of) {
        isContinuing = of.isContinuing();
        this.of = of;
    }

    long dropped() {
        return dropped;
    }

    private Topology topology() {
        return of.kafkaStreams().apply(new StreamsBuilder());
    }

    String description() {
        return topology().describe().toString();
    }

    /** Returns a driver, which the caller must close. */
    TopologyTestDriver driver(Path directory) {
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, "test");
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "none:1");
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        config.put(StreamsConfig.STATE_DIR_CONFIG, directory.toString());
        config.put(
                StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        // By default, results of closed windows are emitted only once a second by the wall clock. For joins the driver
        // disables this itself.
        config.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 0L);
        if (isContinuing) {
            config.put(
                    StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG, LogAndContinueExceptionHandler.class);
            config.put(
                    StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                    LogAndContinueProcessingExceptionHandler.class);
            config.put(StreamsConfig.PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG, ContinueWriting.class);
            config.put(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG, Case.DEAD_LETTERS);
        }
        return new TopologyTestDriver(topology(), config, Instant.ofEpochMilli(0));
    }

    /** Returns the number of dropped records. */
    static long dropped(TopologyTestDriver driver) {
        return driver.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("dropped-records-total"))
                .mapToLong(metric -> ((Number) metric.metricValue()).longValue())
                .sum();
    }

    Map<String, List<String>> run(List<Inputs.Step> steps, Collection<String> inputTopics, Path directory) {
        try (TopologyTestDriver driver = driver(directory)) {
            Map<String, TestInputTopic<String, String>> inputs = new TreeMap<>();
            inputTopics.forEach(topic ->
                    inputs.put(topic, driver.createInputTopic(topic, new StringSerializer(), new StringSerializer())));
            for (Inputs.Step step : steps) {
                RecordHeaders headers = new RecordHeaders();
                for (String header : step.headers()) {
                    String[] parts = header.split("=");
                    headers.add(parts[0], parts[1].getBytes(StandardCharsets.UTF_8));
                }
                inputs.get(step.topic())
                        .pipeInput(new TestRecord<>(step.key(), step.value(), headers, step.timestampMs()));
                if (step.wallClockMs() > 0) {
                    driver.advanceWallClockTime(Duration.ofMillis(step.wallClockMs()));
                }
            }
            dropped = dropped(driver);
            Map<String, List<String>> written = new TreeMap<>();
            for (String topic : driver.producedTopicNames()) {
                if (!Oracle.isInternal(topic)) {
                    written.put(topic, records(driver, topic));
                }
            }
            return written;
        }
    }

    private static List<String> records(TopologyTestDriver driver, String topic) {
        TestOutputTopic<byte[], byte[]> output =
                driver.createOutputTopic(topic, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<String> records = new ArrayList<>();
        while (!output.isEmpty()) {
            TestRecord<byte[], byte[]> record = output.readRecord();
            List<String> headers = new ArrayList<>();
            record.headers().forEach(header -> Oracle.addHeader(headers, header.key(), header.value()));
            records.add(Oracle.line(record.key(), record.value(), record.timestamp(), headers));
        }
        return records;
    }
}
