package org.example.dropin.dsl;

import static java.time.Duration.ofSeconds;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.WindowStore;

/**
 * Aggregates windows with the default cache, store and retention. The input spans many segments, and the stream "b" is
 * minutes behind the stream "a".
 */
final class RetentionPrograms {
    private static final TimeWindows TIME = TimeWindows.ofSizeWithNoGrace(ofSeconds(100));
    private static final SlidingWindows SLIDING = SlidingWindows.ofTimeDifferenceWithNoGrace(ofSeconds(60));
    private static final SessionWindows SESSIONS = SessionWindows.ofInactivityGapWithNoGrace(ofSeconds(100));

    private RetentionPrograms() {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        Map<String, Function<StreamsBuilder, KTable<Windowed<String>, Long>>> tables = Map.of(
                "time windows", builder -> a(builder).windowedBy(TIME).count(store()),
                "sliding windows", builder -> a(builder).windowedBy(SLIDING).count(store()),
                "sessions", builder -> a(builder).windowedBy(SESSIONS).count(store()),
                "final time windows",
                        builder -> a(builder)
                                .windowedBy(TIME)
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .count(store()));
        tables.forEach((name, table) -> programs.put("expired " + name, () -> run(table, "a")));

        Map<String, Function<StreamsBuilder, KTable<Windowed<String>, Long>>> ofTwoStreams = Map.of(
                "time windows of a cogroup",
                        builder -> cogroup(builder).windowedBy(TIME).aggregate(() -> 0L, store()),
                "sliding windows of a cogroup",
                        builder -> cogroup(builder).windowedBy(SLIDING).aggregate(() -> 0L, store()),
                "sessions of a cogroup",
                        builder -> cogroup(builder)
                                .windowedBy(SESSIONS)
                                .aggregate(() -> 0L, (key, one, other) -> one + other, store()),
                "windows in a join",
                        builder -> a(builder)
                                .windowedBy(TIME)
                                .count(store())
                                .join(
                                        b(builder)
                                                .windowedBy(TIME)
                                                .count(Materialized.with(Serdes.String(), Serdes.Long())),
                                        (one, other) -> 100 * one + other));
        ofTwoStreams.forEach((name, table) -> programs.put("expired " + name, () -> run(table, "a", "b")));
    }

    private static KGroupedStream<String, String> a(StreamsBuilder builder) {
        return grouped(builder, "a", 0);
    }

    private static KGroupedStream<String, String> b(StreamsBuilder builder) {
        return grouped(builder, "b", 400);
    }

    /** Reads the timestamps as seconds. */
    private static KGroupedStream<String, String> grouped(StreamsBuilder builder, String topic, long lag) {
        return builder.stream(topic, Consumed.<String, String>with((record, time) -> 1000 * (record.timestamp() - lag)))
                .groupByKey();
    }

    private static CogroupedKStream<String, Long> cogroup(StreamsBuilder builder) {
        return a(builder)
                .<Long>cogroup((key, value, all) -> all + 100)
                .cogroup(b(builder), (key, value, all) -> all + 1);
    }

    private static <S extends StateStore> Materialized<String, Long, S> store() {
        return Materialized.<String, Long, S>as("counts")
                .withKeySerde(Serdes.String())
                .withValueSerde(Serdes.Long());
    }

    private static List<String> run(Function<StreamsBuilder, KTable<Windowed<String>, Long>> table, String... topics) {
        Properties settings = Runs.settings();
        settings.remove(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG);
        // Kafka Streams does not forward the deletion of a session that has expired. Splashdam does.
        return Runs.random(
                settings,
                builder -> table.apply(builder)
                        .toStream((key, count) -> key.toString())
                        .filter((key, count) -> count != null)
                        .mapValues(String::valueOf)
                        .to("out"),
                RetentionPrograms::query,
                topics);
    }

    @SuppressWarnings("unchecked")
    private static List<String> query(TopologyTestDriver driver) {
        StateStore store = driver.getAllStateStores().get("counts");
        List<String> entries = new ArrayList<>();
        try (KeyValueIterator<?, ?> ofKey = store instanceof WindowStore<?, ?> windows
                ? ((WindowStore<String, ?>) windows).fetch("k0", 0, Long.MAX_VALUE)
                : ((SessionStore<String, ?>) store).fetch("k0")) {
            ofKey.forEachRemaining(entry -> entries.add(entry.toString()));
        }
        return entries;
    }
}
