package io.splashdam.app.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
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

    @Test
    void ourBrokerKeepsTheTombstone() throws Exception {
        try (Splashdam broker = Splashdam.open(temp.resolve("data"), Map.of("log.cleaner.backoff.ms", "20"))) {
            bootstrap = broker.listen(0);
            deleteDuringAStop(2);
            assertRun(null, false);
        }
    }

    @Test
    @Tag("soak")
    void onApacheKafkaTheStartWarnsAndAResetRemovesTheRow() throws Exception {
        try (var kafka =
                KafkaProcess.start(Files.createDirectory(temp.resolve("kafka")), "log.cleaner.backoff.ms=20")) {
            bootstrap = kafka.bootstrap();
            deleteDuringAStop(3);
            assertRun("Rome", true);

            var reset = CommandRun.of("reset", "--application-id", "shop", "--bootstrap", bootstrap, "--execute");
            assertThat(reset.exitCode()).as(reset.err()).isZero();
            assertRun(null, false);
        }
    }

    /** The tombstone has offset 2. Returns when compaction has removed the records below {@code compactedTo}. */
    private void deleteDuringAStop(long compactedTo) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", bootstrap);
        var settings = Map.of(
                "cleanup.policy",
                "compact",
                "delete.retention.ms",
                "1",
                "segment.ms",
                "1",
                "min.cleanable.dirty.ratio",
                "0");
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("customers", 1, (short) 1).configs(settings)))
                    .all()
                    .get();
            // An old unread record without a gap causes no warning.
            for (String city : List.of("Oslo", "Rome")) {
                producer.send(row("ann", city)).get();
                assertRun(city, false);
            }
            producer.send(row("ann", null));
            producer.send(row("bob", "Oslo"));
            producer.send(row("bob", "Rome")).get();
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                producer.send(row("bob", "Bern")).get();
                var first = admin.listOffsets(Map.of(CUSTOMERS, OffsetSpec.forTimestamp(0)));
                return first.partitionResult(CUSTOMERS).get().offset() >= compactedTo;
            });
        }
    }

    private ProducerRecord<String, String> row(String name, String city) {
        timeMs += 1_000;
        return new ProducerRecord<>("customers", 0, timeMs, name, city);
    }

    private void assertRun(String city, boolean warns) throws Exception {
        var builder = new StreamsBuilder();
        builder.table("customers", Consumed.of(String.class), Materialized.as("rows"));
        var config = StreamsConfig.of("shop").with("state.dir", temp.resolve("state"));
        PrintStream original = System.err;
        var logged = new ByteArrayOutputStream();
        System.setErr(new PrintStream(logged, true, UTF_8));
        try (var app = new KafkaStreams(builder.build(), config, LogConnection.to(bootstrap, Map.of()))) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            assertThat(app.store("rows").get("ann")).isEqualTo(city);
        } finally {
            System.setErr(original);
        }
        String text = logged.toString(UTF_8);
        assertThat(text.contains("may keep deleted rows")).as(text).isEqualTo(warns);
    }
}
