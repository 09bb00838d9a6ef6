package io.splashdam.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.process.CompanyPolicy;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a pipeline on Apache Kafka with the {@link CompanyPolicy} and a limit for the delay of compaction. */
@Tag("soak")
@Timeout(200)
class CompanyPolicyIT {
    private static final String MAX_RETENTION = String.valueOf(CompanyPolicy.MAX_RETENTION_MS);
    private static final String MAX_LAG = String.valueOf(Duration.ofDays(3).toMillis());

    @TempDir
    private static Path directory;

    private static KafkaProcess kafka;

    @BeforeAll
    static void startKafka() throws Exception {
        kafka = KafkaProcess.startWith(
                CompanyPolicy.class,
                directory,
                "create.topic.policy.class.name=" + CompanyPolicy.class.getName(),
                "alter.config.policy.class.name=" + CompanyPolicy.class.getName(),
                "log.cleaner.max.compaction.lag.ms=" + MAX_LAG,
                "group.initial.rebalance.delay.ms=0");
    }

    @AfterAll
    static void stopKafka() throws Exception {
        kafka.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"capped", "managed"})
    void topicsGetWhatTheClusterPermits(String id) throws Exception {
        assertThat(warningsOfRun(shop(id), _ -> {}))
                .anyMatch(text -> text.contains("Topic " + id + "-orders has the settings that the cluster permits")
                        && text.contains("with retention.ms=" + MAX_RETENTION + ", records with older timestamps"));
        assertThat(settings(id + "-orders")).containsEntry("retention.ms", MAX_RETENTION);
        assertThat(settings(id + "-totals")).containsEntry("retention.ms", MAX_RETENTION);
        assertThat(settings(id + "-shops"))
                .containsEntry("cleanup.policy", "compact")
                .containsEntry("min.compaction.lag.ms", id.equals("capped") ? MAX_LAG : "0");
        // The windows of a pipeline stay open, so no retention may delete them.
        assertThat(settings(id + "-sums-daily-changelog")).containsEntry("cleanup.policy", "compact");

        write(id);
        List<String> warnings = warningsOfRun(shop(id).keepInput(Duration.ofDays(10)), pipeline -> {
            assertThat(pipeline.recalculate(new RecalculateOptions().all()).steps())
                    .isNotEmpty();
        });
        assertThat(warnings).noneMatch(text -> text.contains("someone else"));
        assertThat(settings(id + "-orders"))
                .containsEntry(
                        "retention.ms", String.valueOf(Duration.ofDays(10).toMillis()));
        assertThat(settings(id + "-shops")).containsEntry("cleanup.policy", "compact");

        try (var log = new LogCapture();
                Pipeline unlimited = shop(id).build(connection())) {
            unlimited.run();
            assertThat(unlimited.app().<String, Long>store("counts").get("Oslo"))
                    .isEqualTo(2);
            assertThat(log.text()).doesNotContain(" WARN ");
        }
        assertThat(settings(id + "-orders")).containsEntry("retention.ms", MAX_RETENTION);
    }

    @Test
    void aDeclaredRetentionIsNotShortened() {
        try (Pipeline pipeline = shop("capped2")
                .topic("capped2-orders", 2, Map.of("retention.ms", -1))
                .build(connection())) {
            assertThatThrownBy(pipeline::run).hasMessageContainingAll("capped2-orders", "Ask the platform team");
        }
    }

    @Test
    void theRowsOfAGlobalTableNeverExpire() throws Exception {
        try (Pipeline onlyTable = lookup("capped3").build(connection())) {
            onlyTable.run();
        }
        assertThat(settings("capped3-shops")).containsEntry("cleanup.policy", "compact");

        // The sink needs each record, so the topic cannot be compacted.
        try (Pipeline withSink = lookup("capped4")
                .sink("capped4-shops", _ -> (records, offsets) -> {})
                .build(connection())) {
            assertThatThrownBy(withSink::run).hasMessageContainingAll("capped4-shops", "Ask the platform team");
        }
    }

    private static PipelineBuilder lookup(String id) {
        return Pipeline.builder(id)
                .set("state.dir", directory.resolve("state"))
                .topic(id + "-shops", 1)
                .application(
                        "lookup",
                        builder -> builder.globalTable(
                                id + "-shops",
                                Consumed.with(Serdes.String(), Serdes.String()),
                                Materialized.as("shops")));
    }

    private static PipelineBuilder shop(String id) {
        return Pipeline.builder(id)
                .set("state.dir", directory.resolve("state"))
                .topic(id + "-orders", 2)
                .topic(id + "-shops", 2)
                .application("sums", builder -> sums(builder, id));
    }

    private static void sums(StreamsBuilder builder, String id) {
        Consumed<String, String> texts = Consumed.with(Serdes.String(), Serdes.String());
        var byCity = builder.stream(id + "-orders", texts)
                .join(builder.table(id + "-shops", texts, Materialized.as("shops")), (order, city) -> city)
                .groupBy((shop, city) -> city, Grouped.with(Serdes.String(), Serdes.String()));
        byCity.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1))).count(Materialized.as("daily"));
        byCity.count(Materialized.as("counts"))
                .toStream()
                .to(id + "-totals", Produced.with(Serdes.String(), Serdes.Long()));
    }

    private static void write(String id) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", kafka.bootstrap());
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(id + "-shops", "1", "Oslo")).get();
            producer.send(new ProducerRecord<>(id + "-orders", "1", "tea")).get();
            producer.send(new ProducerRecord<>(id + "-orders", "1", "rum")).get();
        }
    }

    private static LogConnection connection() {
        return LogConnection.to(kafka.bootstrap(), Map.of());
    }

    private static Map<String, String> settings(String topic) {
        try (LogConnection connection = connection()) {
            return connection.unwrap(LogClient.class).topicSettings(topic);
        }
    }

    private static List<String> warningsOfRun(PipelineBuilder builder, Consumer<Pipeline> beforeStart)
            throws InterruptedException {
        try (var log = new LogCapture();
                Pipeline pipeline = builder.build(connection())) {
            beforeStart.accept(pipeline);
            pipeline.run();
            return log.text().lines().filter(line -> line.contains(" WARN ")).toList();
        }
    }
}
