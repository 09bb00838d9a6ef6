package org.example.dropin.dsl;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.Windows;
import org.apache.kafka.streams.state.WindowStore;

/** Aggregates by windows that the application defines. */
final class OwnWindowPrograms {
    private OwnWindowPrograms() {}

    /** Windows of 70 and 130 ms in turn, and overlapping ones of 150 ms with gaps between them. */
    private static final class Uneven extends Windows<Shift> {
        @Override
        public Map<Long, Shift> windowsFor(long timestampMs) {
            Map<Long, Shift> windows = new LinkedHashMap<>();
            long baseMs = timestampMs / 200 * 200;
            Shift shift =
                    timestampMs < baseMs + 70 ? new Shift(baseMs, baseMs + 70) : new Shift(baseMs + 70, baseMs + 200);
            windows.put(shift.start(), shift);
            if (timestampMs >= baseMs + 10 && timestampMs < baseMs + 160) {
                windows.put(baseMs + 10, new Shift(baseMs + 10, baseMs + 160));
            }
            return timestampMs % 17 == 0 ? Map.of() : windows;
        }

        @Override
        public long size() {
            return 150;
        }

        @Override
        public long gracePeriodMs() {
            return 60;
        }
    }

    private static final class Shift extends Window {
        Shift(long startMs, long endMs) {
            super(startMs, endMs);
        }

        @Override
        public boolean overlap(Window other) {
            return start() < other.end() && other.start() < end();
        }
    }

    static void observe(Map<String, Supplier<List<String>>> programs) {
        programs.put("count by own windows", () -> withStore(0));
        programs.put("count by own windows with a cache", () -> withStore(1 << 20));
        programs.put(
                "reduce by own windows until they close",
                () -> Runs.random(
                        builder -> write(grouped(builder, "a")
                                .windowedBy(new Uneven())
                                .reduce((one, other) -> one + other)
                                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))),
                        "a"));
        programs.put(
                "cogroup by own windows",
                () -> Runs.random(
                        builder -> write(grouped(builder, "a")
                                .<String>cogroup((key, value, all) -> all + "a" + value)
                                .cogroup(grouped(builder, "b"), (key, value, all) -> all + "b" + value)
                                .windowedBy(new Uneven())
                                .aggregate(() -> "", retained("both"))),
                        "a",
                        "b"));
        programs.put(
                "join of own windows",
                () -> Runs.random(
                        builder -> write(grouped(builder, "a")
                                .windowedBy(new Uneven())
                                .count(retained("counts"))
                                .outerJoin(
                                        grouped(builder, "b")
                                                .windowedBy(new Uneven())
                                                .aggregate(
                                                        () -> "", (key, value, all) -> all + value, retained("texts")),
                                        (count, all) -> count + all)),
                        "a",
                        "b"));
        programs.put(
                "own windows emitted on close",
                () -> List.of(Runs.outcome(() -> grouped(new StreamsBuilder(), "a")
                        .windowedBy(new Uneven())
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count())));
    }

    private static List<String> withStore(int cacheBytes) {
        return Runs.random(
                Runs.settings(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, cacheBytes),
                builder -> write(grouped(builder, "a").windowedBy(new Uneven()).count(retained("counts"))),
                OwnWindowPrograms::contents,
                "a");
    }

    /** Kafka Streams forgets a window as soon as its retention has passed, even if it is open for another stream. */
    private static <V> Materialized<String, V, WindowStore<Bytes, byte[]>> retained(String name) {
        return Materialized.<String, V, WindowStore<Bytes, byte[]>>as(name).withRetention(Duration.ofHours(1));
    }

    private static List<String> contents(TopologyTestDriver driver) {
        List<String> entries = new ArrayList<>();
        try (var all = driver.<String, Long>getTimestampedWindowStore("counts").all()) {
            all.forEachRemaining(
                    entry -> entries.add(entry.key + " " + entry.value.value() + " " + entry.value.timestamp()));
        }
        entries.sort(null);
        return entries;
    }

    private static KGroupedStream<String, String> grouped(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey();
    }

    private static void write(KTable<Windowed<String>, ?> table) {
        table.toStream()
                .map((key, value) ->
                        KeyValue.pair(key + key.window().getClass().getSimpleName(), String.valueOf(value)))
                .to("out");
    }
}
