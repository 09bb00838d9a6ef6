package io.splashdam.streams;

import io.splashdam.streams.kstream.Materialized;
import java.util.List;
import static org.assertj.core.api.Assertions.assertThat;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.kstream.Repartitioned;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hundreds of tasks write to one ordered stage, and the broker has its default {@code offset.metadata.max.bytes}. */
class ManyWritersIT {
    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({"MEMBER, 300, exactly_once_v2, false", "EMBEDDED, 900, exactly_once_v2, true"})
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
            var unused = open.send(new ProducerRecord<>("wide", writers - 1, (long) records, "key", "" + records));
            open.flush();
            Object[] settings = {"exchange", "packed", "processing.guarantee", guarantee};

            KafkaStreams first = rig.start(mode, ManyWritersIT::regroup, settings);
            Rig.eventually(() -> assertThat(rig.lines.values("out")).hasSize(writers));
            first.close();
            open.commitTransaction();
            Rig.catchUp(rig.start(mode, ManyWritersIT::regroup, settings));

            assertThat(rig.lines.values("out"))
                    .isEqualTo(IntStream.rangeClosed(0, records).mapToObj(Integer::toString).toList());
            assertThat(rig.client.partitionCount("app-writer-progress") > 0).isEqualTo(isLarge);
        }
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

    private static void count(StreamsBuilder builder) {
        builder.stream("wide").groupBy((key, word) -> word).count(Materialized.as("counts")).toStream().to("out");
    }

    private static void regroup(StreamsBuilder builder) {
        builder.stream("wide")
                .selectKey((key, value) -> "all")
                .repartition(Repartitioned.numberOfPartitions(1))
                .to("out");
    }
}
