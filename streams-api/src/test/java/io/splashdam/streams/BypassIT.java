package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An instance that has all tasks passes repartitioned records in memory, although it is a member of a group. */
class BypassIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String REPARTITION = "app-counts-repartition";
    private static final int PARTITIONS = 2;

    @TempDir
    Path temp;

    private Splashdam splashdam;
    private String bootstrap;
    private Lines lines;

    @BeforeEach
    void startBroker() {
        splashdam = Splashdam.open(temp.resolve("data"));
        bootstrap = splashdam.listen(0);
        lines = new Lines(Broker.of(splashdam).client());
        splashdam.client().createTopicIfAbsent("lines", PARTITIONS, Map.of());
        splashdam.client().createTopicIfAbsent("counted", 1, Map.of());
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private KafkaStreams start(Topology topology, String stateDir) {
        StreamsConfig config = StreamsConfig.of("app")
                .with("state.dir", temp.resolve(stateDir))
                .with("late.records.wait.ms", 0)
                .with("heartbeat.interval.ms", 100);
        var app = new KafkaStreams(topology, config, KafkaCluster.at(bootstrap, Map.of()));
        app.start();
        return app;
    }

    private static int tasks(KafkaStreams app) {
        return app.state() != State.RUNNING
                ? -1
                : app.metadataForLocalThreads().stream()
                        .mapToInt(thread -> thread.activeTasks().size())
                        .sum();
    }

    private long repartitionedOffsets() {
        return splashdam.client().endOffset(REPARTITION, 0) + splashdam.client().endOffset(REPARTITION, 1);
    }

    /** Writes the words a, b and c to each partition, and waits for their counts. */
    private void count(long expected) {
        lines.write(0, "a b c");
        lines.write(1, "a b c");
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(lines.readCounts("counted"))
                        .isEqualTo(Map.of("a", expected, "b", expected, "c", expected)));
    }

    @Test
    void recordsPassTheBrokerOnlyWhileASecondInstanceHasTasks() throws Exception {
        try (KafkaStreams first = start(WordCountAppIT.wordCount(), "first")) {
            count(2);
            assertThat(repartitionedOffsets()).isZero();

            try (KafkaStreams second = start(WordCountAppIT.wordCount(), "second")) {
                await().atMost(LONG).until(() -> tasks(first) == PARTITIONS && tasks(second) == PARTITIONS);
                count(4);
                assertThat(repartitionedOffsets()).isPositive();
            }

            // The bypass begins at a pause of the input.
            long[] expected = {4};
            await().atMost(LONG).pollInterval(Duration.ofMillis(300)).until(() -> {
                long before = repartitionedOffsets();
                count(expected[0] += 2);
                return repartitionedOffsets() == before;
            });
            assertThat(WordCountAppIT.table(first)).containsEntry("a", expected[0]);
        }
    }

    /** A member that the group has removed can still write, until its commit is refused. */
    @Test
    void offsetsPassTheAbortedRecordsOfAFormerMember() throws Exception {
        try (KafkaStreams app = start(WordCountAppIT.wordCount(), "first")) {
            count(2);
            Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "transactional.id", "former");
            try (var former = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                former.initTransactions();
                former.beginTransaction();
                former.send(new ProducerRecord<>(REPARTITION, 0, "a", "a")).get();
                former.abortTransaction();
            }
            assertThat(app.awaitCaughtUp(LONG)).isTrue();
            count(4);
        }
    }

    private static Topology finalCounts() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("counts"))
                .toStream((word, count) -> word.key())
                .map((word, count) -> KeyValue.pair(word, word + "=" + count))
                .to("counted", Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    @Test
    void nextRunContinuesTheBypassWithItsBacklogAndClosesItsOwnWindows() throws Exception {
        lines.writeByKey("lines", "k", "a", 1_000);
        try (KafkaStreams app = start(finalCounts(), "first")) {
            assertThat(app.endInput(LONG)).isTrue();
        }
        lines.writeByKey("lines", "k", "a", 1_500);
        lines.writeByKey("lines", "k", "a", 5_000);
        lines.writeByKey("lines", "k", "a", 5_500);
        try (KafkaStreams app = start(finalCounts(), "other machine")) {
            assertThat(app.endInput(LONG)).isTrue();
        }
        assertThat(lines.values("counted")).containsExactly("a=1", "a=2");
        assertThat(repartitionedOffsets()).isZero();
    }
}
