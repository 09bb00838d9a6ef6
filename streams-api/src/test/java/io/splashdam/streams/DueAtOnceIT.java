package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.StateStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first record after a quiet week makes everything due that was loaded before. */
class DueAtOnceIT {
    private static final Duration WEEK = Duration.ofDays(7);
    private static final long LATER_MS = WEEK.toMillis() + 10;
    private static final TopicPartition IN = new TopicPartition("in", 0);

    @TempDir
    Path temp;

    private static Materialized<String, String, StateStore> expiring() {
        return Materialized.<String, String, StateStore>as("rows").withTtl(WEEK);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false, false", "EMBEDDED, true, false", "EMBEDDED, false, true"})
    void expiryContinuesInOrderAfterAFailure(Mode mode, boolean hasWatermarks, boolean isRepartitioned)
            throws Exception {
        int rows = 3_000;
        String large = "x".repeat(5_000);
        AtomicInteger deletions = new AtomicInteger();
        Consumed<String, String> plain = Consumed.<String, String>as("source").withProducerPartitioning();
        Consumer<StreamsBuilder> topology = builder -> {
            var in = builder.stream("rows", hasWatermarks ? plain.withWatermarks(Watermarks.ascending()) : plain);
            var changes = (isRepartitioned ? in.repartition(Repartitioned.numberOfPartitions(1)) : in)
                    .mapValues(value -> value.equals("x") ? large : value)
                    .toTable(expiring())
                    .toStream()
                    .filter((key, value) -> !large.equals(value))
                    .mapValues((key, value) -> {
                        if (value == null && deletions.incrementAndGet() == rows) {
                            throw new IllegalStateException("planned");
                        }
                        return key;
                    });
            (isRepartitioned ? changes : changes.repartition(Repartitioned.numberOfPartitions(1)))
                    .selectKey((key, value) -> "all")
                    .to("out");
        };
        try (Rig rig = new Rig(temp)) {
            rig.client.createTopic("rows", 2, Map.of());
            rig.lines.writeKeys("rows", rows);
            rig.lines.write(new TopicPartition("rows", 0), "first", "", LATER_MS);
            rig.lines.write(new TopicPartition("rows", 1), "second", "", LATER_MS + 1);

            try (KafkaStreams failing = rig.start(mode, topology, "statestore.cache.max.bytes", 4 << 20)) {
                assertThat(Rig.failureOf(failing)).hasStackTraceContaining("planned");
            }
            catchUp(rig.start(mode, topology));

            List<String> expected = new ArrayList<>(
                    IntStream.range(0, rows).mapToObj(i -> "key-" + i).sorted().toList());
            expected.add(hasWatermarks ? rows : 0, "first");
            expected.add("second");
            assertThat(rig.lines.values("out")).isEqualTo(expected);
            assertThat(deletions).as("some steps were committed").hasValueLessThan(2 * rows);
        }
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, false, false"})
    @Tag("soak")
    void expiryContinuesInOrderAfterAFailureOverTcp(Mode mode, boolean hasWatermarks, boolean isRepartitioned)
            throws Exception {
        expiryContinuesInOrderAfterAFailure(mode, hasWatermarks, isRepartitioned);
    }

    /** The rows are half as large as the heap. */
    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void aLargeTableExpires(Mode mode) throws Exception {
        int rows = 150_000;
        String large = "x".repeat((int) (Runtime.getRuntime().maxMemory() / 2 / rows));
        try (Rig rig = new Rig(temp)) {
            rig.lines.write(IN, "" + rows, "", 1);
            rig.create("rows");
            KafkaStreams app = rig.start(
                    mode,
                    builder -> {
                        builder.<String, String>stream("in")
                                .flatMap((count, value) -> IntStream.range(0, Integer.parseInt(count))
                                        .mapToObj(i -> KeyValue.pair(value + i, ""))
                                        .toList())
                                .to("rows");
                        builder.<String, String>stream("rows")
                                .mapValues(value -> large)
                                .toTable(expiring().withLoggingDisabled())
                                .toStream()
                                .filter((key, value) -> value == null)
                                .to("out");
                    },
                    "default.dsl.store",
                    "rocksDB");
            rig.lines.write(IN, "1", "later", LATER_MS);

            assertThat(app.awaitCaughtUp(Duration.ofMinutes(3)))
                    .as(() -> "failure: " + app.failure())
                    .isTrue();
            assertThat(rig.lines.records("out")).isEqualTo(rows);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"final results", "suppress", "left join"})
    void oneRecordReleasesSeventyMegabytes(String operator) throws Exception {
        String large = "x".repeat(70_000);
        try (Rig rig = new Rig(temp)) {
            rig.create("others");
            rig.lines.writeKeys("in", 1_000);
            rig.lines.write(IN, "later", "", LATER_MS);

            catchUp(rig.start(
                    Mode.EMBEDDED,
                    builder -> held(builder, operator)
                            .map((key, value) -> KeyValue.pair("", large))
                            .to("out")));

            assertThat(rig.lines.records("out")).isEqualTo(1_000);
        }
    }

    private static KStream<?, ?> held(StreamsBuilder builder, String operator) {
        KStream<String, String> in = builder.stream("in");
        Duration hour = Duration.ofHours(1);
        return switch (operator) {
            case "final results" ->
                in.groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(hour))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream();
            case "suppress" ->
                in.toTable()
                        .suppress(Suppressed.untilTimeLimit(hour, Suppressed.BufferConfig.unbounded()))
                        .toStream();
            default ->
                in.leftJoin(
                        builder.stream("others"), (left, right) -> left, JoinWindows.ofTimeDifferenceWithNoGrace(hour));
        };
    }
}
