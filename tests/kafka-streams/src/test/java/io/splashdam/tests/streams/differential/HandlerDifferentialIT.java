package io.splashdam.tests.streams.differential;

import io.splashdam.streams.serde.SimpleSerde;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the error handlers of both frameworks when some records cannot be read, processed or written: outputs, dead
 * letters and their headers (KIP-1033, KIP-1034).
 */
@Tag("scaled")
class HandlerDifferentialIT {
    // A word that occurs in about a quarter of the records.
    private static final String POISON = "c1";

    static String strict(String value) {
        if (value != null && value.contains(POISON)) {
            throw new IllegalArgumentException("no " + POISON + " in here: " + value);
        }
        return value;
    }

    private static byte[] written(String value) {
        return strict(value).getBytes(StandardCharsets.UTF_8);
    }

    private static String read(byte[] bytes) {
        return strict(new String(bytes, StandardCharsets.UTF_8));
    }

    /** A serde that can neither write nor read values with this word. */
    static org.apache.kafka.common.serialization.Serde<String> ours() {
        return SimpleSerde.of(HandlerDifferentialIT::written, HandlerDifferentialIT::read);
    }

    static org.apache.kafka.common.serialization.Serde<String> theirs() {
        return org.apache.kafka.common.serialization.Serdes.serdeFrom(
                (topic, value) -> value == null ? null : written(value),
                (topic, bytes) -> bytes == null ? null : read(bytes));
    }

    static final org.apache.kafka.common.serialization.Serde<String> OUR_STRING =
            org.apache.kafka.common.serialization.Serdes.String();
    static final org.apache.kafka.common.serialization.Serde<String> THEIR_STRING =
            org.apache.kafka.common.serialization.Serdes.String();

    static Stream<Case> cases() {
        return Stream.of(
                        Case.of(
                                "reading",
                                b -> b.stream(
                                                "in",
                                                org.apache.kafka.streams.kstream.Consumed.with(THEIR_STRING, theirs()))
                                        .to(
                                                "out",
                                                org.apache.kafka.streams.kstream.Produced.with(
                                                        THEIR_STRING, THEIR_STRING)),
                                b -> b.stream("in", io.splashdam.streams.kstream.Consumed.with(OUR_STRING, ours()))
                                        .to("out", io.splashdam.streams.kstream.Produced.with(OUR_STRING, OUR_STRING))),
                        Case.of(
                                "mapValues",
                                b -> b.<String, String>stream("in")
                                        .mapValues(value -> strict(value))
                                        .to("out"),
                                b -> b.<String, String>stream("in")
                                        .mapValues(value -> strict(value))
                                        .to("out")),
                        Case.of(
                                "filter, map, selectKey and peek in a row",
                                b -> b.<String, String>stream("in")
                                        .filter((key, value) -> key != null && value != null && strict(value) != null)
                                        .map((key, value) ->
                                                new org.apache.kafka.streams.KeyValue<>(key.toUpperCase(), value + key))
                                        .selectKey((key, value) -> key.charAt(1) == '2' ? strict(POISON) : key)
                                        .peek((key, value) -> strict(value.replace("b0", POISON)))
                                        .to("out"),
                                b -> b.<String, String>stream("in")
                                        .filter((key, value) -> key != null && value != null && strict(value) != null)
                                        .map((key, value) ->
                                                new io.splashdam.streams.KeyValue<>(key.toUpperCase(), value + key))
                                        .selectKey((key, value) -> key.charAt(1) == '2' ? strict(POISON) : key)
                                        .peek((key, value) -> strict(value.replace("b0", POISON)))
                                        .to("out")),
                        Case.of(
                                "one word of several: its neighbours stay",
                                b -> b.<String, String>stream("in")
                                        .filter((key, value) -> value != null)
                                        .flatMapValues(value -> Arrays.asList(value.split(" ")))
                                        .mapValues(word -> strict(word))
                                        .to("out"),
                                b -> b.<String, String>stream("in")
                                        .filter((key, value) -> value != null)
                                        .flatMapValues(value -> Arrays.asList(value.split(" ")))
                                        .mapValues(word -> strict(word))
                                        .to("out")),
                        Case.of(
                                "branches that meet again",
                                b -> {
                                    var all = b.<String, String>stream("in").filter((key, value) -> value != null);
                                    var strict = all.mapValues(value -> strict(value));
                                    strict.merge(all.mapValues(value -> value + "!"))
                                            .to("out");
                                },
                                b -> {
                                    var all = b.<String, String>stream("in").filter((key, value) -> value != null);
                                    var strict = all.mapValues(value -> strict(value));
                                    strict.merge(all.mapValues(value -> value + "!"))
                                            .to("out");
                                }),
                        Case.of(
                                "aggregate behind a repartitioning",
                                b -> b.<String, String>stream("in")
                                        .filter((key, value) -> value != null)
                                        .flatMapValues(value -> Arrays.asList(value.split(" ")))
                                        .groupBy((key, word) -> word.substring(0, 1))
                                        .aggregate(() -> "", (key, word, all) -> tail(all + strict(word)))
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>stream("in")
                                        .filter((key, value) -> value != null)
                                        .flatMapValues(value -> Arrays.asList(value.split(" ")))
                                        .groupBy((key, word) -> word.substring(0, 1))
                                        .aggregate(() -> "", (key, word, all) -> tail(all + strict(word)))
                                        .toStream()
                                        .to("out")),
                        Case.of(
                                "hopping windows",
                                b -> b.<String, String>stream("in")
                                        .groupByKey()
                                        .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                        Duration.ofMillis(100), Duration.ofMillis(50))
                                                .advanceBy(Duration.ofMillis(50)))
                                        .reduce((all, value) -> tail(all + strict(value)))
                                        .toStream((window, value) ->
                                                window.key() + window.window().start())
                                        .to("out"),
                                b -> b.<String, String>stream("in")
                                        .groupByKey()
                                        .windowedBy(io.splashdam.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                        Duration.ofMillis(100), Duration.ofMillis(50))
                                                .advanceBy(Duration.ofMillis(50)))
                                        .reduce((all, value) -> tail(all + strict(value)))
                                        .toStream((window, value) ->
                                                window.key() + window.window().start())
                                        .to("out")),
                        Case.of(
                                "a table and a join with it",
                                b -> {
                                    var table = b.<String, String>table("table").mapValues(value -> strict(value));
                                    b.<String, String>stream("in")
                                            .join(table, (value, other) -> strict(value + " " + other))
                                            .to("out");
                                },
                                b -> {
                                    var table = b.<String, String>table("table").mapValues(value -> strict(value));
                                    b.<String, String>stream("in")
                                            .join(table, (value, other) -> strict(value + " " + other))
                                            .to("out");
                                }),
                        Case.of(
                                "a join of streams (a record that has waited is another matter: Kafka Streams loses the one that ends it)",
                                b -> b.<String, String>stream("a")
                                        .leftJoin(
                                                b.<String, String>stream("b"),
                                                (left, right) -> right == null ? left : strict(left + "+" + right),
                                                org.apache.kafka.streams.kstream.JoinWindows
                                                        .ofTimeDifferenceWithNoGrace(Duration.ofMillis(60)))
                                        .to("out"),
                                b -> b.<String, String>stream("a")
                                        .leftJoin(
                                                b.<String, String>stream("b"),
                                                (left, right) -> right == null ? left : strict(left + "+" + right),
                                                io.splashdam.streams.kstream.JoinWindows.ofTimeDifferenceWithNoGrace(
                                                        Duration.ofMillis(60)))
                                        .to("out")),
                        Case.of(
                                "writing",
                                b -> b.<String, String>stream("in")
                                        .mapValues(value -> value)
                                        .to(
                                                "out",
                                                org.apache.kafka.streams.kstream.Produced.with(THEIR_STRING, theirs())),
                                b -> b.<String, String>stream("in")
                                        .mapValues(value -> value)
                                        .to("out", io.splashdam.streams.kstream.Produced.with(OUR_STRING, ours()))),
                        Case.of(
                                "writing a key between sub-topologies",
                                b -> b.<String, String>stream("in")
                                        .groupBy(
                                                (key, value) -> value,
                                                org.apache.kafka.streams.kstream.Grouped.with(theirs(), THEIR_STRING))
                                        .reduce((one, other) -> other)
                                        .toStream()
                                        .to(
                                                "out",
                                                org.apache.kafka.streams.kstream.Produced.with(
                                                        THEIR_STRING, THEIR_STRING)),
                                b -> b.<String, String>stream("in")
                                        .groupBy(
                                                (key, value) -> value,
                                                io.splashdam.streams.kstream.Grouped.with(ours(), OUR_STRING))
                                        .reduce((one, other) -> other)
                                        .toStream()
                                        .to("out", io.splashdam.streams.kstream.Produced.with(OUR_STRING, OUR_STRING))))
                .map(Case::continuing);
    }

    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - 20));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void whatIsLeftOutAndWhatStays(Case of) {
        Oracle.compare(of);
    }
}
