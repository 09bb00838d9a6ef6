package io.splashdam.app.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.connect.file.FileSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.Stores;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletes a row of a table while its application is stopped for longer than {@code delete.retention.ms}. */
class ExpiredTombstonesIT {
    private static final TopicPartition CUSTOMERS = new TopicPartition("customers", 0);

    @TempDir
    Path temp;

    private String bootstrap;
    private long timeMs;

    record Customer(String name) {}

    @Test
    void ourBrokerKeepsTheTombstone() throws Exception {
        try (Splashdam broker = Splashdam.open(temp.resolve("data"), Map.of("log.cleaner.backoff.ms", "20"))) {
            bootstrap = broker.listen(0);
            deleteDuringAStop(1, false, () -> assertCounts(2));
            assertCounts(1);
        }
    }

    /** With two partitions, some keys are in the partition of another task, so the planner inserts an exchange. */
    @Test
    @Tag("soak")
    void onApacheKafkaTheStartDeletesTheRowAndCorrectsItsResults() throws Exception {
        try (var kafka = startKafka()) {
            bootstrap = kafka.bootstrap();
            deleteDuringAStop(2, true, () -> assertCounts(2));

            assertCounts(1);
            try (var log = LogConnection.to(bootstrap, Map.of()).unwrap(LogClient.class)) {
                assertThat(CompactedTopic.read(log, "shop-store-definitions"))
                        .containsEntry("@fill/rows/COMPARE/0", "next=done")
                        .containsEntry("@fill/rows/COMPARE/1", "next=done");
            }
            assertCounts(1);
        }
    }

    @Test
    @Tag("soak")
    void onApacheKafkaJoinsNoLongerFindTheRowAndOtherStoresStopTheStart() throws Exception {
        try (var kafka = startKafka()) {
            bootstrap = kafka.bootstrap();
            deleteDuringAStop(1, true, () -> {
                assertOrders(1);
                assertThat(runWithMappedKeys()).doesNotContain("may keep deleted rows");
            });

            assertOrders(1);
            assertThatThrownBy(this::runWithMappedKeys).hasMessageContaining("may keep deleted rows");
        }
    }

    @Test
    @Tag("soak")
    void onApacheKafkaASinkAndATableWithoutAStoreFailTheRunUntilARecalculation() throws Exception {
        try (var kafka = startKafka()) {
            bootstrap = kafka.bootstrap();
            deleteDuringAStop(1, true, () -> assertThat(execute("run")).startsWith("0 "));

            assertThat(execute("run"))
                    .startsWith("1 ")
                    .contains("sink.copy: deleted rows may have stayed", "app.plain: deleted rows may have stayed")
                    .doesNotContain("app.stored: deleted rows", "sink.archive: deleted rows");

            assertThat(execute("recalculate --allow topic.customers --resend copy"))
                    .startsWith("0 ");
            assertThat(execute("run")).startsWith("0 ");
        }
    }

    /** Returns the exit code and the output of a command of a pipeline with four readers of the customers. */
    private String execute(String command) {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, UTF_8);
        int code = Pipeline.builder("p")
                .set("state.dir", temp.resolve("state"))
                .application(
                        "plain",
                        builder -> builder.table("customers", Consumed.with(Serdes.String(), Serdes.String()))
                                .toStream()
                                .to("plain"))
                .application(
                        "stored",
                        builder -> builder.table(
                                "customers", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("rows")))
                .sink("copy", "customers", _ -> (_, _) -> {})
                .sink(
                        "archive",
                        "customers",
                        FileSink.into(temp.resolve("archive"))
                                .as(FileSink.Format.TEXT)
                                .skippingNullValues())
                .execute(out, out, (command + " --bootstrap " + bootstrap).split(" "));
        return code + " " + printed.toString(UTF_8);
    }

    private KafkaProcess startKafka() throws Exception {
        return KafkaProcess.start(
                Files.createDirectory(temp.resolve("kafka")),
                "log.cleaner.backoff.ms=20",
                "group.initial.rebalance.delay.ms=0",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1");
    }

    /**
     * Deletes Ann's row after the first run, and waits for the log cleaner. Eve's row is in the last partition, and stays.
     *
     * @param expires true if the cleaner removes the tombstone too
     */
    private void deleteDuringAStop(int partitions, boolean expires, Runnable firstRun) throws Exception {
        var settings = Map.of(
                "cleanup.policy",
                "compact",
                "delete.retention.ms",
                "1",
                "segment.ms",
                "1",
                "min.cleanable.dirty.ratio",
                "0");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
                var producer = producer()) {
            admin.createTopics(List.of(
                            new NewTopic("customers", partitions, (short) 1).configs(settings),
                            new NewTopic("orders", 1, (short) 1).configs(Map.of("retention.ms", "-1"))))
                    .all()
                    .get();
            producer.send(row(0, "ann", "Rome"));
            producer.send(row(0, "bob", "Oslo"));
            producer.send(row(0, "cid", "Bern"));
            producer.send(row(partitions - 1, "eve", "Rome")).get();
            firstRun.run();
            long tombstone = producer.send(row(0, "ann", null)).get().offset();
            long replaced = producer.send(row(0, "bob", "Oslo")).get().offset();
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                producer.send(row(0, "bob", "Bern")).get();
                return firstOffsetAfter(admin, 5_000) > replaced
                        && (firstOffsetAfter(admin, 4_000) > tombstone) == expires;
            });
        }
    }

    private static long firstOffsetAfter(Admin admin, long timestampMs) throws Exception {
        return admin.listOffsets(Map.of(CUSTOMERS, OffsetSpec.forTimestamp(timestampMs + 1)))
                .partitionResult(CUSTOMERS)
                .get()
                .offset();
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
    }

    private ProducerRecord<String, String> row(int partition, String name, String city) {
        timeMs += 1_000;
        return new ProducerRecord<>("customers", partition, timeMs, json(name), city);
    }

    /** A store with keys of the type {@link Customer} has other bytes than these. */
    private static String json(String name) {
        return "{ \"name\": \"" + name + "\" }";
    }

    private void assertCounts(long inRome) {
        var builder = new StreamsBuilder();
        builder.withTypes(ExpiredTombstonesIT.class);
        builder.table(
                        "customers",
                        Consumed.with(JsonSerde.of(Customer.class), Serdes.String()),
                        Materialized.as("rows"))
                .groupBy((customer, city) -> KeyValue.pair(city, customer.name()))
                .count(Materialized.as("counts"));
        String logged = run("shop", builder, app -> {
            assertThat(app.store("counts").get("Rome")).isEqualTo(inRome);
            assertThat(app.store("rows").get(new Customer("eve"))).isEqualTo("Rome");
            assertThat(app.store("rows").get(new Customer("cid"))).isEqualTo("Bern");
        });
        assertThat(logged).doesNotContain("may keep deleted rows");
    }

    /** Sends an order of Ann, and joins it with a versioned table. */
    private void assertOrders(long joined) {
        try (var producer = producer()) {
            producer.send(new ProducerRecord<>("orders", 0, timeMs + 500, json("ann"), "tea"));
        }
        var builder = new StreamsBuilder();
        builder.withTypes(ExpiredTombstonesIT.class);
        var customers = builder.table(
                "customers",
                Consumed.of(String.class),
                Materialized.as(Stores.persistentVersionedKeyValueStore("rows", Duration.ofDays(1))));
        builder.stream("orders", Consumed.of(String.class))
                .join(customers, (order, city) -> city)
                .groupByKey()
                .count(Materialized.as("counts"));
        run("orders", builder, app -> {
            assertThat(app.store("counts").get(json("ann"))).isEqualTo(joined);
            assertThat(app.droppedRecords()).isEmpty();
        });
    }

    /** The keys of this table are not those of its topic, so the two cannot be compared. */
    private String runWithMappedKeys() {
        var builder = new StreamsBuilder();
        builder.withTypes(ExpiredTombstonesIT.class);
        builder.stream("customers", Consumed.of(String.class))
                .selectKey((name, city) -> name + "!")
                .toTable(Materialized.as("rows"));
        return run(
                "mapped",
                builder,
                app -> assertThat(app.store("rows").get(json("eve") + "!")).isEqualTo("Rome"));
    }

    /** Returns what the application has logged. */
    private String run(String id, StreamsBuilder builder, Consumer<KafkaStreams> check) {
        var config = StreamsConfig.of(id).with("state.dir", temp.resolve("state"));
        PrintStream original = System.err;
        var logged = new ByteArrayOutputStream();
        System.setErr(new PrintStream(logged, true, UTF_8));
        try (var app = new KafkaStreams(builder.build(), config, LogConnection.to(bootstrap, Map.of()))) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            check.accept(app);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            System.setErr(original);
            original.print(logged.toString(UTF_8));
        }
        return logged.toString(UTF_8);
    }
}
