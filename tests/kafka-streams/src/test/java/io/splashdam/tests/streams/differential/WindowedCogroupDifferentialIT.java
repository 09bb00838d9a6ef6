package io.splashdam.tests.streams.differential;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares windowed {@code cogroup} aggregations with those of Kafka Streams. */
@Tag("scaled")
class WindowedCogroupDifferentialIT {
    static Stream<Case> cases() {
        return Stream.of(
                Case.of(
                        "tumbling",
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                                            java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(60)))
                                    .aggregate(
                                            () -> "",
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.WindowStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            with(
                                                                    null,
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.TimeWindows.ofSizeAndGrace(
                                            java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(60)))
                                    .aggregate(
                                            () -> "",
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>with(
                                                            null, org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }),
                Case.of(
                        "tumbling, of new keys, named",
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                                            java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(60)))
                                    .aggregate(
                                            () -> "",
                                            org.apache.kafka.streams.kstream.Named.as("both"),
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.WindowStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            as("kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.TimeWindows.ofSizeAndGrace(
                                            java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(60)))
                                    .aggregate(
                                            () -> "",
                                            io.splashdam.streams.kstream.Named.as("both"),
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>as(
                                                            "kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }),
                Case.of(
                        "hopping",
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                    java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(30))
                                            .advanceBy(java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.WindowStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            with(
                                                                    null,
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                    java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(30))
                                            .advanceBy(java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>with(
                                                            null, org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }),
                Case.of(
                        "hopping, of new keys, named",
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                    java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(30))
                                            .advanceBy(java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            org.apache.kafka.streams.kstream.Named.as("both"),
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.WindowStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            as("kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                    java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(30))
                                            .advanceBy(java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            io.splashdam.streams.kstream.Named.as("both"),
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>as(
                                                            "kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }),
                Case.of(
                        "sliding",
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(
                                            org.apache.kafka.streams.kstream.SlidingWindows.ofTimeDifferenceAndGrace(
                                                    java.time.Duration.ofMillis(80), java.time.Duration.ofMillis(50)))
                                    .aggregate(
                                            () -> "",
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.WindowStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            with(
                                                                    null,
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.SlidingWindows.ofTimeDifferenceAndGrace(
                                            java.time.Duration.ofMillis(80), java.time.Duration.ofMillis(50)))
                                    .aggregate(
                                            () -> "",
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>with(
                                                            null, org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }),
                Case.of(
                        "sliding, of new keys, named",
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(
                                            org.apache.kafka.streams.kstream.SlidingWindows.ofTimeDifferenceAndGrace(
                                                    java.time.Duration.ofMillis(80), java.time.Duration.ofMillis(50)))
                                    .aggregate(
                                            () -> "",
                                            org.apache.kafka.streams.kstream.Named.as("both"),
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.WindowStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            as("kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.SlidingWindows.ofTimeDifferenceAndGrace(
                                            java.time.Duration.ofMillis(80), java.time.Duration.ofMillis(50)))
                                    .aggregate(
                                            () -> "",
                                            io.splashdam.streams.kstream.Named.as("both"),
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>as(
                                                            "kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }),
                Case.of(
                        "sessions",
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(org.apache.kafka.streams.kstream.SessionWindows.ofInactivityGapAndGrace(
                                            java.time.Duration.ofMillis(60), java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            (k, x, y) -> x + "|" + y,
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.SessionStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            with(
                                                                    null,
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a").groupByKey();
                            var c = b.<String, String>stream("c").groupByKey();
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.SessionWindows.ofInactivityGapAndGrace(
                                            java.time.Duration.ofMillis(60), java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            (k, x, y) -> x + "|" + y,
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>with(
                                                            null, org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }),
                Case.of(
                        "sessions, of new keys, named",
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            org.apache.kafka.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(org.apache.kafka.streams.kstream.SessionWindows.ofInactivityGapAndGrace(
                                            java.time.Duration.ofMillis(60), java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            (k, x, y) -> x + "|" + y,
                                            org.apache.kafka.streams.kstream.Named.as("both"),
                                            org.apache.kafka.streams.kstream.Materialized
                                                    .<String, String,
                                                            org.apache.kafka.streams.state.SessionStore<
                                                                    org.apache.kafka.common.utils.Bytes, byte[]>>
                                                            as("kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        },
                        b -> {
                            var a = b.<String, String>stream("a")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-a"));
                            var c = b.<String, String>stream("c")
                                    .filter((k, v) -> v != null)
                                    .groupBy(
                                            (k, v) -> v.substring(0, 1),
                                            io.splashdam.streams.kstream.Grouped.<String, String>as("by-c"));
                            a.<String>cogroup((k, v, s) -> s + v)
                                    .cogroup(c, (k, v, s) -> s + "+" + v)
                                    .windowedBy(io.splashdam.streams.kstream.SessionWindows.ofInactivityGapAndGrace(
                                            java.time.Duration.ofMillis(60), java.time.Duration.ofMillis(40)))
                                    .aggregate(
                                            () -> "",
                                            (k, x, y) -> x + "|" + y,
                                            io.splashdam.streams.kstream.Named.as("both"),
                                            io.splashdam.streams.kstream.Materialized
                                                    .<String, String, io.splashdam.streams.processor.StateStore>as(
                                                            "kept")
                                                    .withValueSerde(
                                                            org.apache.kafka.common.serialization.Serdes.String())
                                                    .withRetention(java.time.Duration.ofSeconds(30)))
                                    .toStream((w, v) -> w == null
                                            ? null
                                            : w.key() + "@" + w.window().start() + "-"
                                                    + w.window().end())
                                    .to("out");
                        }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
