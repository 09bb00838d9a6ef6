package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads years-old events on Apache Kafka, whose search by time also finds the markers of transactions
 * (docs/internals/design/retention.md).
 */
@Tag("soak")
class ChangelogExpiryOnKafkaIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long DAY_MS = 86_400_000;
    private static final long FIRST_MS = 17_000 * DAY_MS;
    private static final int DAYS = 12;
    private static final int KEYS = 100;
    private static final Serde<String> TEXT = Serdes.String();
    private static final TopicPartition CHANGELOG = new TopicPartition("app-days-changelog", 0);

    private final Map<String, Long> latestCounts = new ConcurrentHashMap<>();

    @TempDir
    Path temp;

    @Test
    void expiredWindowsLeaveTheChangelogAndOpenOnesAreRestored() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(Files.createDirectories(temp.resolve("kafka")));
                LogClient log = KafkaCluster.at(kafka.bootstrap(), Map.of());
                Producer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", kafka.bootstrap()), TEXT.serializer(), TEXT.serializer())) {
            log.createTopicIfAbsent("events", 1, Map.of("retention.ms", "-1"));
            long[] ends = new long[DAYS];
            try (KafkaStreams app = start(kafka, "first")) {
                for (int day = 0; day < DAYS; day++) {
                    for (int key = 0; key < KEYS; key++) {
                        send(producer, "k" + key, day);
                    }
                    catchUp(producer, app);
                    ends[day] = log.logEndOffsets(Set.of(CHANGELOG)).get(CHANGELOG);
                }
                send(producer, "other", DAYS - 1);
                catchUp(producer, app);

                // The store keeps a day, and the changelog one more. The marker of a commit may follow the measured
                // end.
                long expiredEnd = ends[DAYS - 4];
                await().atMost(TIMEOUT)
                        .untilAsserted(() ->
                                assertThat(log.beginningOffset(CHANGELOG)).isBetween(expiredEnd - 1, expiredEnd + 1));
            }

            send(producer, "k0", DAYS - 1);
            try (KafkaStreams app = start(kafka, "without-state")) {
                catchUp(producer, app);
            }
            assertThat(latestCounts).containsEntry("k0", 2L);
        }
    }

    private static void send(Producer<String, String> producer, String key, int day) {
        var _ = producer.send(new ProducerRecord<>("events", 0, FIRST_MS + day * DAY_MS, key, ""));
    }

    private static void catchUp(Producer<String, String> producer, KafkaStreams app) throws InterruptedException {
        producer.flush();
        assertThat(app.awaitCaughtUp(TIMEOUT))
                .as(() -> "caught up, failure: " + app.failure())
                .isTrue();
    }

    private KafkaStreams start(KafkaProcess kafka, String stateDirectory) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("events", Consumed.with(TEXT, TEXT))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .count(Materialized.as("days"))
                .toStream()
                .foreach((window, count) -> latestCounts.put(window.key(), count));
        // Each day arrives after the start, and would otherwise hold time for two minutes.
        StreamsConfig config = StreamsConfig.of("app")
                .with("state.dir", temp.resolve(stateDirectory))
                .with("late.records.wait.ms", 0)
                .with("repartition.purge.interval.ms", 0);
        KafkaStreams app = new KafkaStreams(builder.build(), config, KafkaCluster.at(kafka.bootstrap(), Map.of()));
        app.start();
        return app;
    }
}
