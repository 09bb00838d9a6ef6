package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.app.InstanceReporter;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A function that chooses a key sees each update of a table, but its topic gets only the last ones
 * (docs/internals/design/operators.md).
 */
class MergedUpdatesIT {
    private final Rig rig;
    private final AtomicInteger seen = new AtomicInteger();
    private int written;

    record Sum(long start, long count) {}

    MergedUpdatesIT(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void windowsWithTheSameNewKeyKeepTheirLastUpdatesInOrder(Mode mode) throws Exception {
        Consumer<StreamsBuilder> program = builder -> input(builder)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(10), Duration.ofHours(1)))
                .count()
                .toStream()
                .map((window, count) ->
                        KeyValue.pair(window.key(), new Sum(window.window().start(), count)))
                .to("out", Produced.with(Serdes.String(), JsonSerde.of(Sum.class)));
        for (int start = 0; start < 2; start++) {
            List.of(1, 11, 2, 12, 3).forEach(timeMs -> write("x", timeMs));
            runInOneCommit(mode, program);
        }

        assertThat(rig.lines.values("out"))
                .map(json -> json.replace("\"", ""))
                .containsExactly("{start:10,count:2}", "{start:0,count:3}", "{start:10,count:4}", "{start:0,count:6}");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void windowsThatAWatermarkExpiresBeforeTheCommitKeepTheirLastUpdates(Mode mode) {
        rig.withoutWait();
        List.of(1, 2, 3, 1_000_001, 1_000_002, 4, 2_000_001).forEach(timeMs -> write("x", timeMs));

        runInOneCommit(
                mode,
                builder -> builder.stream(
                                "in",
                                Consumed.with(Serdes.String(), Serdes.String()).withWatermarks(Watermarks.ascending()))
                        .peek((key, value) -> seen.incrementAndGet())
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                        .count()
                        .toStream()
                        .mapValues((window, count) -> window.window().start() + "=" + count)
                        .to("out"));

        assertThat(rig.lines.values("out")).containsExactly("0=3", "1000000=2", "2000000=1");
    }

    @Test
    void eachChangeOfTheNewKeyIsWritten() {
        List.of("a1", "a2", "b3", "a4", "a5", "-6", "-7").forEach(value -> write(value, 1));

        InstanceReport report = runInOneCommit(
                Mode.EMBEDDED,
                builder -> input(builder)
                        .toTable(Materialized.as("rows"))
                        .toStream((key, value) -> value.startsWith("-") ? null : value.substring(0, 1))
                        .to("out"));

        assertThat(rig.lines.values("out")).containsExactly("a2", "b3", "a5", "-6", "-7");
        assertThat(report.topology())
                .map(InstanceReport.Node::updates)
                .containsOnlyOnce("needs each update of store rows; the results for topic out are merged again");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"filter", "flatMap", "no cache", "cache size", "second sink", "own reader", "declared reader"})
    void eachUpdateIsWrittenIfItCanMatter(String reason) {
        List.of("1", "2", "3").forEach(value -> write(value, 1));
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store = Materialized.as("rows");

        runInOneCommit(
                Mode.EMBEDDED,
                builder -> {
                    KStream<String, String> updates = input(builder)
                            .toTable(reason.equals("no cache") ? store.withCachingDisabled() : store)
                            .toStream((key, value) -> "new");
                    switch (reason) {
                        case "filter" -> updates = updates.filter((key, value) -> true);
                        case "flatMap" -> updates = updates.flatMap((key, value) -> List.of(KeyValue.pair(key, value)));
                        case "second sink" ->
                            updates.filter((key, value) -> false).to("out");
                        case "own reader" -> builder.stream("out").groupByKey().count();
                        default -> {}
                    }
                    updates.to("out");
                },
                "ordered.topics",
                reason.equals("declared reader") ? "out" : "",
                "statestore.cache.max.bytes",
                reason.equals("cache size") ? 0 : 1 << 20);

        assertThat(rig.lines.values("out")).containsExactly("1", "2", "3");
    }

    @Test
    void largeResultsOfSmallRowsStillFitIntoTransactions(@TempDir Path temp) throws Exception {
        try (Rig small = new Rig(temp, Map.of("uncommitted.max.bytes", "1000000"))) {
            for (int i = 0; i < 300; i++) {
                small.lines.writeByKey("in", "k" + i, "x", 1);
            }
            catchUp(small.start(
                    Mode.EMBEDDED,
                    builder -> input(builder)
                            .toTable(Materialized.as("rows"))
                            .toStream()
                            .map((key, value) -> KeyValue.pair(key, value.repeat(20_000)))
                            .to("out"),
                    "commit.interval.ms",
                    1_000));

            assertThat(small.lines.values("out")).hasSize(300);
        }
    }

    private void write(String value, long timeMs) {
        rig.lines.writeByKey("in", "row", value, timeMs);
        written++;
    }

    private KStream<String, String> input(StreamsBuilder builder) {
        return builder.<String, String>stream("in").peek((key, value) -> seen.incrementAndGet());
    }

    private InstanceReport runInOneCommit(Mode mode, Consumer<StreamsBuilder> program, Object... more) {
        StreamsBuilder builder = new StreamsBuilder();
        program.accept(builder);
        var settings = rig.settings(more);
        settings.put("commit.interval.ms", 50_000);
        settings.put("transaction.timeout.ms", 60_000);
        try (KafkaStreams app = rig.start(mode, builder.build(), settings)) {
            Rig.eventually(() -> assertThat(seen).hasValue(written));
            return new InstanceReporter(app.unwrap(Lifecycle.class)).report();
        }
    }
}
