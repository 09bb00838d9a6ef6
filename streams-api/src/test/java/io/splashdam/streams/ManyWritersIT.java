package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hundreds of tasks write to one ordered stage, and the broker has its default {@code offset.metadata.max.bytes}. */
class ManyWritersIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({"EMBEDDED, 900, exactly_once_v2, true"})
    void aRestartContinuesWithinTheRecordsOfEachWriter(Rig.Mode mode, int writers, String guarantee, boolean isLarge)
            throws InterruptedException {
        try (Rig rig = new Rig(temp);
                var open = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", rig.bootstrap(), "transactional.id", "open"),
                        new StringSerializer(),
                        new StringSerializer())) {
            rig.client.createTopic("wide", writers, Map.of());
            // The last writer has only its first record and an open transaction, so all second records wait.
            int records = 2 * writers - 1;
            for (int timeMs = 0; timeMs < records; timeMs++) {
                rig.lines.write(new TopicPartition("wide", timeMs % writers), "key", "" + timeMs, timeMs);
            }
            open.initTransactions();
            open.beginTransaction();
            var _ = open.send(new ProducerRecord<>("wide", writers - 1, (long) records, "key", "" + records));
            open.flush();
            Object[] settings = {
                "exchange", "packed", "processing.guarantee", guarantee, "isolation.level", "read_committed"
            };

            KafkaStreams first = rig.start(mode, ManyWritersIT::regroup, settings);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(rig.lines.values("out")).hasSize(writers));
            first.close();
            open.commitTransaction();
            assertThat(rig.start(mode, ManyWritersIT::regroup, settings).awaitCaughtUp(TIMEOUT))
                    .isTrue();

            assertThat(rig.lines.values("out"))
                    .isEqualTo(IntStream.rangeClosed(0, records)
                            .mapToObj(Integer::toString)
                            .toList());
            assertThat(rig.client.partitionCount("app-writer-progress") > 0).isEqualTo(isLarge);
        }
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, 300, exactly_once_v2, false"})
    @Tag("soak")
    void aRestartContinuesWithinTheRecordsOfEachWriterOverTcp(
            Rig.Mode mode, int writers, String guarantee, boolean isLarge) throws InterruptedException {
        aRestartContinuesWithinTheRecordsOfEachWriter(mode, writers, guarantee, isLarge);
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"exactly_once_v2", "at_least_once"})
    void aMemberKeepsLargeProgressInATopic(String guarantee) throws InterruptedException {
        aRestartContinuesWithinTheRecordsOfEachWriter(Rig.Mode.MEMBER, 900, guarantee, true);
    }

    @ParameterizedTest
    @CsvSource({"time, time, 32", "time, arrival, 32", "arrival, time, 40"})
    void aNewStageGetsAtMost32TasksAndStateKeepsItsNumber(String firstOrder, String secondOrder, int tasks)
            throws InterruptedException {
        try (Rig rig = new Rig(temp)) {
            rig.client.createTopic("wide", 40, Map.of());
            for (String order : List.of(firstOrder, secondOrder)) {
                IntStream.range(0, 20).forEach(i -> rig.lines.writeByKey("wide", "key" + i, "word" + i));
                try (KafkaStreams app = rig.start(Rig.Mode.EMBEDDED, ManyWritersIT::count, "processing.order", order)) {
                    Rig.catchUp(app);
                }
            }

            assertThat(rig.lines.readCounts("out").values()).hasSize(20).containsOnly(2L);
            assertThat(rig.client.partitionCount("app-counts-changelog")).isEqualTo(tasks);
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "MEMBER, false", "EMBEDDED, true"})
    void aJoinWithAVeryWideTableGets32Tasks(Rig.Mode mode, boolean isByForeignKey) throws InterruptedException {
        try (Rig rig = new Rig(temp)) {
            rig.client.createTopic("wide", 130, Map.of());
            rig.client.createTopic("names", 130, Map.of());
            IntStream.range(0, 20).forEach(i -> rig.lines.writeByKey("names", "word" + i, "name" + i, 0));
            for (String run : List.of("first", "second")) {
                IntStream.range(0, 20).forEach(i -> rig.lines.writeByKey("wide", run + i, "word" + i));
                try (KafkaStreams app = rig.start(mode, builder -> join(builder, isByForeignKey))) {
                    assertThat(app.awaitCaughtUp(TIMEOUT)).isTrue();
                }
            }

            assertThat(rig.lines.words("out").values()).hasSize(20).containsOnly(2L);
            assertThat(rig.client.partitionCount("app-names-changelog")).isEqualTo(32);
        }
    }

    private static void join(StreamsBuilder builder, boolean isByForeignKey) {
        // A cache would forward a name after a row has found it, which repeats the result as in Kafka Streams.
        var names = builder.table(
                "names",
                Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("names")
                        .withCachingDisabled());
        if (isByForeignKey) {
            builder.<String, String>table("wide")
                    .join(names, word -> word, (word, name) -> name)
                    .toStream()
                    .to("out");
        } else {
            builder.<String, String>stream("wide")
                    .selectKey((key, word) -> word)
                    .join(names, (word, name) -> name)
                    .to("out");
        }
    }

    private static void count(StreamsBuilder builder) {
        builder.stream("wide")
                .groupBy((key, word) -> word)
                .count(Materialized.as("counts"))
                .toStream()
                .to("out");
    }

    private static void regroup(StreamsBuilder builder) {
        builder.stream("wide")
                .selectKey((key, value) -> "all")
                .repartition(Repartitioned.numberOfPartitions(1))
                .to("out");
    }
}
