package org.example.dropin.dsl;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.WindowStore;

/** Reads suppressed tables, and fills buffers that are limited in bytes. */
final class SuppressPrograms {
    private SuppressPrograms() {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        programs.put(
                "stream joins a suppressed table",
                () -> Runs.random(
                        builder -> builder.<String, String>stream("a")
                                .leftJoin(
                                        suppressed(builder, "b").mapValues(value -> value + "!"),
                                        SuppressPrograms::pair)
                                .to("out"),
                        "a",
                        "b"));
        programs.put(
                "suppressed tables are joined",
                () -> Runs.random(
                        builder -> suppressed(builder, "a")
                                .outerJoin(suppressed(builder, "b"), SuppressPrograms::pair)
                                .toStream()
                                .to("out"),
                        "a",
                        "b"));
        programs.put(
                "suppressed table joins itself and its source",
                () -> Runs.random(
                        builder -> {
                            KTable<String, String> table = builder.table("a");
                            KTable<String, String> held = suppressed(table);
                            held.join(held.mapValues(value -> value + "!"), SuppressPrograms::pair)
                                    .leftJoin(table, SuppressPrograms::pair)
                                    .toStream()
                                    .to("out");
                        },
                        "a"));
        programs.put(
                "suppressed tables are joined by a foreign key",
                () -> Runs.random(
                        builder -> suppressed(builder, "a")
                                .leftJoin(
                                        suppressed(builder, "b"),
                                        (String value) -> value.substring(0, 2),
                                        SuppressPrograms::pair)
                                .toStream()
                                .to("out"),
                        "a",
                        "b"));
        programs.put(
                "final windows are joined",
                () -> Runs.random(
                        builder -> finalCounts(builder, "a")
                                .outerJoin(finalCounts(builder, "b"), SuppressPrograms::pair)
                                .toStream((key, value) -> key.toString())
                                .to("out"),
                        "a",
                        "b"));
        programs.put(
                "buffer limited in bytes",
                () -> Runs.random(
                        builder -> limited(builder.table("some-topic"), 130)
                                .toStream()
                                .to("out"),
                        "some-topic"));
        programs.put(
                "buffer limited in bytes behind a repartitioning",
                () -> Runs.random(
                        builder -> limited(
                                        builder.<String, String>stream("a")
                                                .groupBy((key, value) -> value, Grouped.as("values"))
                                                .reduce((one, other) -> other + one.length()),
                                        300)
                                .toStream()
                                .to("out"),
                        "a"));
        programs.put("buffer limited in bytes without an application id", SuppressPrograms::withoutApplicationId);
    }

    /** The size of a buffered change includes the name of its repartition topic. */
    private static List<String> withoutApplicationId() {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> table = builder.table("a");
        limited(table.groupBy((key, value) -> KeyValue.pair(value, key)).reduce(String::concat, (all, one) -> ""), 200)
                .toStream()
                .to("out");
        Properties settings = Runs.settings();
        settings.remove(StreamsConfig.APPLICATION_ID_CONFIG);
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            Runs.input(driver, "a").pipeInput("k", "one", 1);
            Runs.input(driver, "a").pipeInput("k", "two", 2);
            return Runs.output(driver, "out");
        }
    }

    private static KTable<String, String> suppressed(StreamsBuilder builder, String topic) {
        return suppressed(builder.table(topic));
    }

    private static KTable<String, String> suppressed(KTable<String, String> table) {
        return table.suppress(Suppressed.untilTimeLimit(Duration.ofMillis(120), Suppressed.BufferConfig.maxRecords(3)));
    }

    private static KTable<String, String> limited(KTable<String, String> table, long bytes) {
        return table.suppress(Suppressed.untilTimeLimit(Duration.ofHours(1), Suppressed.BufferConfig.maxBytes(bytes)));
    }

    private static KTable<Windowed<String>, Long> finalCounts(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(200), Duration.ofMillis(50)))
                .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>as(topic + "-counts")
                        .withRetention(Duration.ofHours(1)))
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
    }

    private static String pair(Object left, Object right) {
        return left + "+" + right;
    }
}
