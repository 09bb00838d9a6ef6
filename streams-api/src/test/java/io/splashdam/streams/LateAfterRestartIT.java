package io.splashdam.streams;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.Suppressed.BufferConfig;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.WindowStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that restarts do not change which records are late. */
class LateAfterRestartIT {
    private static final Duration SIZE = ofMillis(10);

    /** Each inner list is one run. All but the first begin with a late record, or with one that only the task has passed. */
    private static final List<List<String>> RUNS = List.of(
            List.of("left 1000", "right 1050", "left 1100", "right 1200", "left 1300", "right 1300", "other 9000000"),
            List.of("right 1001", "left 1051", "left 1301"),
            List.of("left 1102", "right 1302", "left 5000", "right 5000"));

    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "MEMBER, false"})
    void resultsEqualThoseOfOneRun(Mode mode, boolean isRepartitioned) throws Exception {
        Consumer<StreamsBuilder> topology = builder -> {
            KStream<String, String> in = builder.stream("in");
            windowsAndJoins(
                    (isRepartitioned ? in.repartition() : in).filter((key, value) -> !value.startsWith("other")));
        };

        List<String> once = run(
                Mode.EMBEDDED,
                topology,
                List.of(RUNS.stream().flatMap(List::stream).toList()));

        assertThat(once).contains("tumbling 1000: 1", "tumbling 1300: 4", "join left 1000 null");
        assertThat(run(mode, topology, RUNS)).containsExactlyInAnyOrderElementsOf(once);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void settingTheOffsetOfOneInputOpensTheWindowsAgain(Mode mode) throws Exception {
        Consumer<StreamsBuilder> topology = builder -> builder.<String, String>stream(List.of("in", "other"))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>with(Serdes.String(), Serdes.Long())
                        .withLoggingDisabled())
                .toStream((key, count) -> key.key())
                .mapValues((key, count) -> key)
                .to("out");
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("other");
            rig.lines.writeByKey("in", "early", "v", 1_000);
            rig.lines.writeByKey("other", "later", "v", 9_000);
            try (KafkaStreams app = rig.start(mode, topology)) {
                Rig.catchUp(app);
            }
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
                admin.alterConsumerGroupOffsets("app", Map.of(new TopicPartition("in", 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
            try (KafkaStreams app = rig.start(mode, topology)) {
                Rig.catchUp(app);
            }
            rig.lines.writeByKey("in", "next", "v", 2_000);
            Rig.catchUp(rig.start(mode, topology));

            assertThat(rig.lines.values("out")).containsExactly("early", "later", "early", "next");
        }
    }

    @Test
    void moreTimesThanAnOffsetHasRoomForDoNotStopTheApplication() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            for (int i = 0; i < 1_000; i++) {
                rig.lines.writeByKey("in", "k" + i, "v", i);
            }
            Rig.catchUp(rig.start(
                    Mode.STANDALONE,
                    builder -> builder.<String, String>stream("in")
                            .repartition(Repartitioned.numberOfPartitions(100))
                            .groupByKey()
                            .windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                            .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>with(
                                            Serdes.String(), Serdes.Long())
                                    .withLoggingDisabled())));
        }
    }

    private static void windowsAndJoins(KStream<String, String> in) {
        KGroupedStream<String, String> grouped = in.groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
        finalResults(
                "tumbling",
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                        .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>with(
                                        Serdes.String(), Serdes.Long())
                                .withRetention(ofHours(1))));
        finalResults(
                "sliding",
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(SIZE))
                        .count());
        finalResults(
                "session",
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SIZE))
                        .count());
        finalResults(
                "cogroup",
                side(in, "left")
                        .<Long>cogroup((key, value, count) -> count + 1)
                        .cogroup(side(in, "right"), (key, value, count) -> count + 1)
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                        .aggregate(
                                () -> 0L,
                                Materialized.<String, Long, WindowStore<Bytes, byte[]>>with(
                                                Serdes.String(), Serdes.Long())
                                        .withRetention(ofHours(1))));
        in.filter((key, value) -> value.startsWith("left"))
                .outerJoin(
                        in.filter((key, value) -> value.startsWith("right")),
                        (left, right) -> "join " + left + " " + right,
                        JoinWindows.ofTimeDifferenceWithNoGrace(SIZE))
                .to("out");
    }

    private static KGroupedStream<String, String> side(KStream<String, String> in, String name) {
        return in.filter((key, value) -> value.startsWith(name)).groupByKey();
    }

    private static void finalResults(String name, KTable<Windowed<String>, Long> counts) {
        counts.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
                .toStream()
                .map((key, count) ->
                        KeyValue.pair(name, name + " " + key.window().start() + ": " + count))
                .to("out");
    }

    private List<String> run(Mode mode, Consumer<StreamsBuilder> topology, List<List<String>> runs) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            for (List<String> values : runs) {
                values.forEach(
                        value -> rig.lines.writeByKey("in", "k", value, Long.parseLong(value.split(" ", -1)[1])));
                try (KafkaStreams app = rig.start(mode, topology, "statestore.cache.max.bytes", 0)) {
                    Rig.catchUp(app);
                }
            }
            return rig.lines.values("out");
        }
    }
}
