package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs an application with the official clients on our broker, over TCP. */
class KafkaClusterIT {
    @TempDir
    Path temp;

    private Splashdam splashdam;
    private String bootstrap;

    @BeforeEach
    void startBroker() {
        splashdam = Splashdam.open(temp.resolve("data"));
        bootstrap = splashdam.listen(0);
        splashdam.client().createTopicIfAbsent("lines", 3, Map.of());
        splashdam.client().createTopicIfAbsent("counted", 2, Map.of());
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private static Topology wordCount() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counted", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    private KafkaStreams app(ProcessingGuarantee guarantee, String stateDir) {
        return app(guarantee, ExchangeMode.LOCAL, stateDir);
    }

    private KafkaStreams app(ProcessingGuarantee guarantee, ExchangeMode exchange, String stateDir) {
        StreamsConfig config = StreamsConfig.of("word-count")
                .with("state.dir", temp.resolve(stateDir))
                .with("processing.guarantee", guarantee.name())
                .with("exchange", exchange.name())
                .with("commit.interval.ms", 20);
        return new KafkaStreams(wordCount(), config, KafkaCluster.at(bootstrap, Map.of("cluster.timeout.ms", 20_000)));
    }

    private void write(String compression, int times, String line) throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "compression.type", compression, "linger.ms", 20),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < times; i++) {
                producer.send(new ProducerRecord<>("lines", i % 3, "k", line));
            }
            producer.flush();
        }
    }

    private void abort(String line) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "transactional.id", "aborting"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>("lines", i, "k", line));
            }
            producer.flush();
            producer.abortTransaction();
        }
    }

    private static void awaitCounts(KafkaStreams app, Map<String, Long> expected) {
        await().atMost(Duration.ofSeconds(20))
                .until(() -> app.state() == State.RUNNING || app.state().hasCompletedShutdown());
        ReadOnlyKeyValueStore<String, Long> counts = app.store("counts");
        expected.forEach((word, count) -> await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(counts.get(word)).as(word).isEqualTo(count)));
    }

    @ParameterizedTest
    @CsvSource({"EXACTLY_ONCE, LOCAL, lz4", "AT_LEAST_ONCE, TOPIC, lz4"})
    void countsGoOnWhereTheyStoodAfterARestart(ProcessingGuarantee guarantee, ExchangeMode exchange, String compression)
            throws Exception {
        write(compression, 100, "a b a");
        try (KafkaStreams app = app(guarantee, exchange, "state")) {
            app.start();
            awaitCounts(app, Map.of("a", 200L, "b", 100L));
            write(compression, 100, "b");
            awaitCounts(app, Map.of("a", 200L, "b", 200L));
        }
        write(compression, 10, "c");
        abort("d");
        try (KafkaStreams app = app(guarantee, exchange, "state")) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(20))).isTrue();
            assertThat(app.<String, Long>store("counts").get("c")).isEqualTo(10L);
            awaitCounts(app, Map.of("a", 200L, "b", 200L));
        }
        // All stores must be restored from their changelogs.
        try (KafkaStreams app = app(guarantee, exchange, "another-state")) {
            app.start();
            awaitCounts(app, Map.of("a", 200L, "b", 200L, "c", 10L));
        }
    }

    @ParameterizedTest
    @CsvSource({"AT_LEAST_ONCE, LOCAL, none", "EXACTLY_ONCE, TOPIC, none"})
    @Tag("soak")
    void countsGoOnWhereTheyStoodAfterARestartInFurtherCases(
            ProcessingGuarantee guarantee, ExchangeMode exchange, String compression) throws Exception {
        countsGoOnWhereTheyStoodAfterARestart(guarantee, exchange, compression);
    }

    @Test
    void aSecondInstanceTakesOverAndTheFirstEndsWithALineThatSaysSo() throws Exception {
        try (KafkaStreams first = app(ProcessingGuarantee.EXACTLY_ONCE, "first")) {
            first.start();
            write("none", 3, "a");
            awaitCounts(first, Map.of("a", 3L));
            try (KafkaStreams second = app(ProcessingGuarantee.EXACTLY_ONCE, "second")) {
                second.start();
                awaitCounts(second, Map.of("a", 3L));
                write("none", 3, "a");
                await().atMost(Duration.ofSeconds(20)).until(() -> first.state() == State.ERROR);
                assertThat(first.failure())
                        .isInstanceOf(LogAccessFailure.class)
                        .hasMessageStartingWith("Another instance has taken over transactional.id word-count-0")
                        .hasMessageContaining("stop the other, or give this one another application.id");
                awaitCounts(second, Map.of("a", 6L));
            }
        }
    }

    @Test
    void fullStoresWithoutCommittedOffsetsAreNotCountedTwice() throws Exception {
        try (KafkaStreams app = app(ProcessingGuarantee.EXACTLY_ONCE, "state")) {
            app.start();
            write("none", 3, "a");
            awaitCounts(app, Map.of("a", 3L));
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.deleteConsumerGroups(List.of("word-count")).all().get();
        }
        try (KafkaStreams app = app(ProcessingGuarantee.EXACTLY_ONCE, "state")) {
            app.start();
            await().atMost(Duration.ofSeconds(20)).until(() -> app.state() == State.ERROR);
            assertThat(app.failure())
                    .isInstanceOf(StartFailure.class)
                    .hasMessageStartingWith("Group word-count has no committed offset for any of ")
                    .hasMessageEndingWith("`splashdam groups --reset-offsets`, or use " + Remedy.START_AGAIN);
        }
    }

    @Test
    void missingTopicIsReportedAtStart() {
        splashdam.client().deleteTopic("counted");
        try (KafkaStreams app = app(ProcessingGuarantee.EXACTLY_ONCE, "state")) {
            assertThatThrownBy(app::start)
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining("Topic counted, which");
        }
    }

    @Test
    void unreachableClusterIsReported() {
        KafkaCluster nowhere = KafkaCluster.at("127.0.0.1:1", Map.of("cluster.timeout.ms", 1500));
        assertThatThrownBy(nowhere::logId)
                .isInstanceOf(LogAccessFailure.class)
                .hasMessage("Kafka at 127.0.0.1:1 has not answered within 1 s (reading the cluster id)."
                        + " Check that it is running and reachable. To wait longer, increase cluster.timeout.ms");
        nowhere.close();
    }

    /**
     * The application waits for records that are known to be in the log. The records of a table are fetched by other
     * requests than the records that are joined with them.
     */
    @Test
    void joinSeesEarlierTableRecords() {
        int perPartition = 20_000;
        splashdam.client().createTopicIfAbsent("rows", 3, Map.of());
        splashdam.client().createTopicIfAbsent("joined", 3, Map.of());
        for (int partition = 0; partition < 3; partition++) {
            fill("rows", partition, perPartition, 1_000L);
            fill("lines", partition, perPartition, 2_000L);
        }
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .leftJoin(
                        builder.table("rows", Consumed.with(Serdes.String(), Serdes.String())),
                        (line, row) -> row == null ? "none" : "found")
                .to("joined", Produced.with(Serdes.String(), Serdes.String()));
        StreamsConfig config = StreamsConfig.of("join").with("state.dir", temp.resolve("state"));

        try (KafkaStreams app = new KafkaStreams(builder.build(), config, KafkaCluster.at(bootstrap, Map.of()))) {
            app.start();
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(values("joined")).hasSize(3 * perPartition));
        }

        assertThat(values("joined")).containsOnly("found");
    }

    private void fill(String topic, int partition, int count, long timestampMs) {
        BatchBuilder batch = new BatchBuilder(64 << 10);
        byte[] value = "abcdefghij".repeat(8).getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < count; ) {
            batch.begin(ByteBuffer.allocate(64 << 10));
            for (; i < count && batch.hasCapacityFor(20, value.length); i++) {
                batch.append(timestampMs, ("k" + partition + "-" + i).getBytes(StandardCharsets.UTF_8), value);
            }
            Broker.of(splashdam).client().append(topic, partition, batch.build());
        }
    }

    private List<String> values(String topic) {
        List<String> values = new ArrayList<>();
        BatchView view = new BatchView();
        RecordCursor cursor = new RecordCursor();
        for (int partition = 0; partition < splashdam.client().partitionCount(topic); partition++) {
            try (LocalReader reader = Broker.of(splashdam).client().reader(topic, partition, 0)) {
                while (!reader.isAtEnd()) {
                    ByteBuffer batches = reader.poll(1 << 20, 0);
                    for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                        if (!view.wrap(batches, at).isControl()) {
                            cursor.open(view);
                            while (cursor.next()) {
                                values.add(new String(cursor.record().valueCopy(), StandardCharsets.UTF_8));
                            }
                        }
                    }
                }
            }
        }
        return values;
    }
}
