package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes events of 2020 on Apache Kafka, whose retention compares their timestamps with its clock
 * (docs/internals/design/retention.md).
 */
@Tag("soak")
@Timeout(180)
class OldEventsIT {
    private static final int ORDERS = 370;
    private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Lets an application wait once, until Kafka has applied its retention to the first results. */
    private static final AtomicBoolean AWAITS_RETENTION = new AtomicBoolean();

    private static KafkaProcess kafka;
    private static LogClient log;

    /** Names the pipeline, and begins the names of its topics. */
    private final String id = "p" + UUID.randomUUID().toString().substring(0, 8);

    @TempDir
    Path temp;

    record Order(int id, Instant at, int cents) {}

    @BeforeAll
    static void startKafka(@TempDir Path directory) throws Exception {
        kafka = KafkaProcess.start(
                directory,
                "log.retention.check.interval.ms=100",
                "log.initial.task.delay.ms=0",
                "group.streams.initial.rebalance.delay.ms=0",
                "group.initial.rebalance.delay.ms=0");
        log = connect().unwrap(LogClient.class);
    }

    @AfterAll
    static void stopKafka() throws Exception {
        log.close();
        kafka.close();
    }

    @Test
    void aRecalculatedTableIsComplete() throws Exception {
        // Someone else has created the topic, with the retention of the brokers.
        log.createTopicIfAbsent(topic("results"), 1, Map.of());
        writeOrders(Instant.now().minusSeconds(3_600), 1);
        run(pipeline());

        writeOrders(LONG_AGO, ORDERS);
        AWAITS_RETENTION.set(true);
        recalculate(pipeline());

        assertThat(rows()).isEqualTo(ORDERS);
    }

    @Test
    void aRecalculationFailsIfADeclaredRetentionHasDeletedResults() throws Exception {
        writeOrders(Instant.now().minusSeconds(3_600), 1);
        run(withResultsFor(Duration.ofDays(30).toMillis()));
        writeOrders(LONG_AGO, ORDERS);
        AWAITS_RETENTION.set(true);

        assertThatThrownBy(() -> recalculate(withResultsFor(Duration.ofDays(30).toMillis())))
                .hasMessageContainingAll("were deleted before they were read", "retention.ms");
        assertThatThrownBy(() -> run(withResultsFor(Duration.ofDays(30).toMillis())))
                .hasMessageContaining("were deleted before they were read");

        AWAITS_RETENTION.set(true);
        recalculate(withResultsFor(-1));
        assertThat(rows()).isEqualTo(ORDERS);
    }

    @Test
    void aFirstRunLeavesItsInputItsResultsAndItsDeadLetters() throws Exception {
        writeOrders(LONG_AGO, ORDERS);
        log.createTopicIfAbsent(topic("sent"), 1, Map.of("retention.ms", "-1"));
        send(topic("sent"), "no order");
        PipelineBuilder pipeline = pipeline()
                .keepInput(Duration.ofDays(90))
                .topic(topic("pushed"), 1)
                .application(
                        "second", builder -> orders(builder, topic("pushed")).to(topic("copies")))
                .application("strict", builder -> orders(builder, topic("sent")).to(topic("accepted")))
                .set("app.strict.deserialization.exception.handler", "continue")
                .set("app.strict.errors.dead.letter.queue.topic.name", topic("rejected"));
        run(pipeline);
        send(topic("pushed"), "{\"id\":1,\"at\":\"" + LONG_AGO + "\",\"cents\":1}");
        awaitRetention();
        run(pipeline);

        awaitRetention();

        assertThat(rows()).isEqualTo(ORDERS);
        for (String name : List.of("orders", "pushed", "between", "results", "copies", "rejected")) {
            assertThat(log.hasRecords(topic(name))).as(name).isTrue();
            assertThat(firstOffset(topic(name))).as(name).isZero();
        }
        try (Pipeline stopped = pipeline.build(connect())) {
            assertThat(stopped.plan().storage().inputs())
                    .filteredOn(input -> input.topic().equals(topic("orders")))
                    .singleElement()
                    .satisfies(input -> assertThat(input.keptMs())
                            .isEqualTo(Duration.ofDays(90).toMillis()));
        }
    }

    @Test
    void aServiceDeletesWhatItHasReadWhenTheRetentionHasPassed() throws Exception {
        writeOrders(LONG_AGO, ORDERS);

        try (Pipeline service = pipeline().keepInput(Duration.ofSeconds(2)).build(connect())) {
            service.serve();
            assertThat(service.awaitCaughtUp(PATIENCE)).isTrue();
            await().atMost(PATIENCE).until(() -> !log.hasRecords(topic("orders")));
            assertThat(service.summary().losses()).isEmpty();
        }

        assertThat(rows()).isEqualTo(ORDERS);
        assertThat(firstOffset(topic("results"))).isZero();
    }

    @Test
    void movedTopicsAreLikeThoseThatThePipelineCreates() throws Exception {
        writeOrders(LONG_AGO, ORDERS);
        try (Splashdam former = Splashdam.inMemory();
                LogConnection cluster = connect()) {
            former.client().createTopic(topic("sent"), 1, Map.of("retention.ms", "86400000"));
            PipelineBuilder definition = withInputOfOthers().keepInput(Duration.ofDays(90));
            try (Pipeline pipeline = definition.build(Embedded.on(former))) {
                pipeline.run();
            }
            try (Pipeline pipeline = definition.build(Embedded.on(former))) {
                pipeline.moveTo(cluster);
            }
        }
        awaitRetention();

        for (String name : List.of("orders", "between", "results")) {
            assertThat(log.hasRecords(topic(name))).as(name).isTrue();
            assertThat(log.topicSettings(topic(name))).containsEntry("retention.ms", BrokerRetention.LEFT_TO_PIPELINE);
        }
        // The pipeline would never delete the records of an input that it has not created.
        assertThat(log.topicSettings(topic("sent"))).containsEntry("retention.ms", "86400000");
        // A change of keep.input still applies.
        run(withInputOfOthers());
        assertThat(log.topicSettings(topic("orders"))).containsEntry("retention.ms", "-1");
        assertThat(rows()).isEqualTo(ORDERS);
    }

    private PipelineBuilder withInputOfOthers() {
        return pipeline()
                .application("copy", builder -> orders(builder, topic("sent")).to(topic("copies")));
    }

    private PipelineBuilder withResultsFor(long retentionMs) {
        return pipeline().topic(topic("results"), 1, Map.of("retention.ms", retentionMs));
    }

    private PipelineBuilder pipeline() {
        String orders = topic("orders");
        String between = topic("between");
        String results = topic("results");
        return Pipeline.builder(id)
                .set("state.dir", temp.resolve("state"))
                .source(orders, DataFiles.mirror(temp.resolve("orders.csv")).as(CsvLines.of("id")))
                .application(
                        "first",
                        builder -> orders(builder, orders).repartition().to(between))
                .application("price", builder -> orders(builder, between).to(results))
                // The sink of a recalculation waits for all applications, and so for Kafka's retention.
                .application(
                        "slow", builder -> orders(builder, between).peek((key, order) -> awaitRetentionOnce(results)))
                .sink(
                        results,
                        JdbcSink.into(Database.at(url()), "results")
                                .upserting("id")
                                .creatingTable(),
                        Order.class);
    }

    private static KStream<String, Order> orders(StreamsBuilder builder, String topic) {
        return builder.withTypes(Order.class).stream(
                topic, Consumed.of(Order.class).withEventTime(Order::at));
    }

    private static void awaitRetentionOnce(String results) {
        if (AWAITS_RETENTION.getAndSet(false)) {
            await().atMost(PATIENCE).until(() -> log.endOffset(new TopicPartition(results, 0)) > 0);
            awaitRetention();
        }
    }

    /** Returns when Kafka has begun and ended a check of all topics. */
    private static void awaitRetention() {
        log.createTopicIfAbsent("probe", 1, Map.of());
        for (int i = 0; i < 3; i++) {
            send("probe", "");
            await().atMost(PATIENCE).until(() -> !log.hasRecords("probe"));
        }
    }

    private static void send(String topic, String value) {
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrap(), "enable.idempotence", false);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var _ = producer.send(new ProducerRecord<>(topic, 0, LONG_AGO.toEpochMilli(), "key", value));
        }
    }

    private void writeOrders(Instant first, int count) throws IOException {
        List<String> lines = new ArrayList<>(List.of("id,at,cents"));
        for (int order = 0; order < count; order++) {
            lines.add(order + "," + first.plus(Duration.ofHours(order)) + ",100");
        }
        Files.write(temp.resolve("orders.csv"), lines);
    }

    private static void run(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(connect())) {
            pipeline.run();
        }
    }

    private static void recalculate(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(connect())) {
            pipeline.recalculate(new RecalculateOptions().all());
            pipeline.run();
        }
    }

    private int rows() throws SQLException {
        try (var connection = DriverManager.getConnection(url());
                var count = connection.createStatement().executeQuery("SELECT count(*) FROM results")) {
            return count.getInt(1);
        }
    }

    private static long firstOffset(String topic) {
        return log.beginningOffset(new TopicPartition(topic, 0));
    }

    private String topic(String name) {
        return id + "-" + name;
    }

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("shop.db");
    }

    private static LogConnection connect() {
        return LogConnection.to(kafka.bootstrap(), Map.of());
    }
}
