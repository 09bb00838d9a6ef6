package io.splashdam.tests.streams.differential;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the effect of versioned tables on downstream operators (KIP-914) with Kafka Streams. */
@Tag("scaled")
class VersionedTableDifferentialIT {
    private static final org.apache.kafka.common.serialization.Serde<Long> LONG =
            org.apache.kafka.common.serialization.Serdes.Long();
    private static final org.apache.kafka.common.serialization.Serde<String> STRING =
            org.apache.kafka.common.serialization.Serdes.String();
    private static final Duration RETENTION = Duration.ofMillis(150);
    private static final Inputs MANY = Inputs.USUAL.withSteps(300).withKeys(4);

    private static <V> org.apache.kafka.streams.kstream.Materialized<String, V, KeyValueStore<Bytes, byte[]>> theirs(
            String name) {
        return org.apache.kafka.streams.kstream.Materialized.as(
                org.apache.kafka.streams.state.Stores.persistentVersionedKeyValueStore(name, RETENTION));
    }

    private static <V>
            org.apache.kafka.streams.kstream.Materialized<String, V, KeyValueStore<Bytes, byte[]>> theirsPlain(
                    String name) {
        return org.apache.kafka.streams.kstream.Materialized.as(name);
    }

    private static <V> Materialized<String, V, io.splashdam.streams.state.KeyValueStore<Bytes, byte[]>> ours(
            String name) {
        return Materialized.as(Stores.persistentVersionedKeyValueStore(name, RETENTION));
    }

    private static String group(String value) {
        return value.charAt(0) == 'd' ? null : value.substring(0, 1);
    }

    private static Case tables(String kind, boolean isLeftVersioned, boolean isRightVersioned, boolean isKept) {
        return Case.of(
                "%s join of tables, %s, %s, %s"
                        .formatted(
                                kind,
                                isLeftVersioned ? "versioned" : "plain",
                                isRightVersioned ? "versioned" : "plain",
                                isKept ? "kept as versions" : "not kept"),
                b -> {
                    var left = b.<String, String>table("left", isLeftVersioned ? theirs("l") : theirsPlain("l"));
                    var right = b.<String, String>table("right", isRightVersioned ? theirs("r") : theirsPlain("r"))
                            .mapValues(v -> "<" + v + ">");
                    org.apache.kafka.streams.kstream.ValueJoiner<String, String, String> join = (l, r) -> l + "+" + r;
                    var kept = VersionedTableDifferentialIT.<String>theirs("j").withValueSerde(STRING);
                    var joined = switch (kind) {
                        case "inner" -> isKept ? left.join(right, join, kept) : left.join(right, join);
                        case "left" -> isKept ? left.leftJoin(right, join, kept) : left.leftJoin(right, join);
                        default -> isKept ? left.outerJoin(right, join, kept) : left.outerJoin(right, join);
                    };
                    joined.toStream().to("between");
                    joined.filter((k, v) -> v.length() > 9)
                            .outerJoin(b.<String, String>table("third"), join)
                            .toStream()
                            .to("out");
                },
                b -> {
                    var left = b.<String, String>table("left", isLeftVersioned ? ours("l") : Materialized.as("l"));
                    var right = b.<String, String>table("right", isRightVersioned ? ours("r") : Materialized.as("r"))
                            .mapValues(v -> "<" + v + ">");
                    io.splashdam.streams.kstream.ValueJoiner<String, String, String> join = (l, r) -> l + "+" + r;
                    var kept = VersionedTableDifferentialIT.<String>ours("j").withValueSerde(Serdes.String());
                    var joined = switch (kind) {
                        case "inner" -> isKept ? left.join(right, join, kept) : left.join(right, join);
                        case "left" -> isKept ? left.leftJoin(right, join, kept) : left.leftJoin(right, join);
                        default -> isKept ? left.outerJoin(right, join, kept) : left.outerJoin(right, join);
                    };
                    joined.toStream().to("between");
                    joined.filter((k, v) -> v.length() > 9)
                            .outerJoin(b.<String, String>table("third"), join)
                            .toStream()
                            .to("out");
                });
    }

    private static Case foreignKeys(boolean isLeft) {
        return Case.of(
                (isLeft ? "left" : "inner") + " join by a foreign key of versioned tables",
                b -> {
                    var left = b.<String, String>table("left", theirs("l"));
                    var right = b.<String, String>table("right", theirs("r"));
                    org.apache.kafka.streams.kstream.ValueJoiner<String, String, String> join = (l, r) -> l + "+" + r;
                    var joined = isLeft
                            ? left.leftJoin(right, v -> "k" + v.length() % 4, join)
                            : left.join(right, v -> "k" + v.length() % 4, join);
                    joined.toStream().to("out");
                },
                b -> {
                    var left = b.<String, String>table("left", ours("l"));
                    var right = b.<String, String>table("right", ours("r"));
                    io.splashdam.streams.kstream.ValueJoiner<String, String, String> join = (l, r) -> l + "+" + r;
                    var joined = isLeft
                            ? left.leftJoin(right, v -> "k" + v.length() % 4, join)
                            : left.join(right, v -> "k" + v.length() % 4, join);
                    joined.toStream().to("out");
                });
    }

    private static Case held(String name, Duration grace, boolean isLeft) {
        return Case.of(
                name,
                b -> {
                    var users = b.<String, String>table("users", theirs("v"));
                    var clicks = b.<String, String>stream("clicks").filter((k, v) -> k != null);
                    var how = org.apache.kafka.streams.kstream.Joined.<String, String, String>as("held")
                            .withGracePeriod(grace);
                    var joined = isLeft
                            ? clicks.leftJoin(users, (l, r) -> l + "+" + r, how)
                            : clicks.join(users.filter((k, v) -> !v.startsWith("b")), (l, r) -> l + "+" + r, how);
                    joined.to("out");
                },
                b -> {
                    var users = b.<String, String>table("users", ours("v"));
                    var clicks = b.<String, String>stream("clicks").filter((k, v) -> k != null);
                    var how = io.splashdam.streams.kstream.Joined.<String, String, String>as("held")
                            .withGracePeriod(grace);
                    var joined = isLeft
                            ? clicks.leftJoin(users, (l, r) -> l + "+" + r, how)
                            : clicks.join(users.filter((k, v) -> !v.startsWith("b")), (l, r) -> l + "+" + r, how);
                    joined.to("out");
                });
    }

    static Stream<Case> cases() {
        return Stream.of(
                        held("stream held back for versions, inner", Duration.ofMillis(100), false),
                        held("stream held back for versions, left", Duration.ofMillis(150), true),
                        held("stream held back for versions, no grace", Duration.ZERO, true),
                        Case.of(
                                "table of versions",
                                b -> b.<String, String>table("in", theirs("v"))
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>table("in", ours("v"))
                                        .toStream()
                                        .to("out")),
                        Case.of(
                                "filter and mapValues of versions, not kept",
                                b -> b.<String, String>table("in", theirs("v"))
                                        .filter((k, v) -> v.startsWith("a"))
                                        .mapValues(v -> v + "!")
                                        .filterNot((k, v) -> v.length() > 7)
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>table("in", ours("v"))
                                        .filter((k, v) -> v.startsWith("a"))
                                        .mapValues(v -> v + "!")
                                        .filterNot((k, v) -> v.length() > 7)
                                        .toStream()
                                        .to("out")),
                        Case.of(
                                "filter and mapValues of versions, kept as versions and kept plainly",
                                b -> {
                                    var filtered = b.<String, String>table("in", theirs("v"))
                                            .filter((k, v) -> v.startsWith("a"), theirs("f"));
                                    filtered.toStream().to("filtered");
                                    filtered.mapValues(v -> v + "!", theirsPlain("m"))
                                            .filter((k, v) -> v.length() > 3)
                                            .toStream()
                                            .to("out");
                                },
                                b -> {
                                    var filtered = b.<String, String>table("in", ours("v"))
                                            .filter((k, v) -> v.startsWith("a"), ours("f"));
                                    filtered.toStream().to("filtered");
                                    filtered.mapValues(v -> v + "!", Materialized.as("m"))
                                            .filter((k, v) -> v.length() > 3)
                                            .toStream()
                                            .to("out");
                                }),
                        Case.of(
                                "stream with a table of versions, inner and left",
                                b -> {
                                    var users = b.<String, String>table("users", theirs("v"));
                                    var clicks = b.<String, String>stream("clicks");
                                    clicks.join(users, (l, r) -> l + "+" + r).to("inner");
                                    clicks.leftJoin(
                                                    users.filter((k, v) -> !v.startsWith("b"))
                                                            .mapValues((k, v) -> k + "/" + v),
                                                    (k, l, r) -> k + l + "+" + r)
                                            .to("left");
                                },
                                b -> {
                                    var users = b.<String, String>table("users", ours("v"));
                                    var clicks = b.<String, String>stream("clicks");
                                    clicks.join(users, (l, r) -> l + "+" + r).to("inner");
                                    clicks.leftJoin(
                                                    users.filter((k, v) -> !v.startsWith("b"))
                                                            .mapValues((k, v) -> k + "/" + v),
                                                    (k, l, r) -> k + l + "+" + r)
                                            .to("left");
                                }),
                        Case.of(
                                "groups of a table of versions",
                                b -> b.<String, String>table("in", theirs("v"))
                                        .groupBy((k, v) -> org.apache.kafka.streams.KeyValue.pair(group(v), v))
                                        .aggregate(
                                                () -> "",
                                                (k, v, a) -> a + v,
                                                (k, v, a) -> a.length() > 40 ? null : a + "-" + v,
                                                theirs("groups"))
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>table("in", ours("v"))
                                        .groupBy((k, v) -> KeyValue.pair(group(v), v))
                                        .aggregate(
                                                () -> "",
                                                (k, v, a) -> a + v,
                                                (k, v, a) -> a.length() > 40 ? null : a + "-" + v,
                                                ours("groups"))
                                        .toStream()
                                        .to("out")),
                        Case.of(
                                "count, reduce and aggregate into versions",
                                b -> {
                                    var grouped = b.<String, String>stream("in").groupByKey();
                                    grouped.count(theirs("counts"))
                                            .toStream()
                                            .to("counts", org.apache.kafka.streams.kstream.Produced.with(STRING, LONG));
                                    grouped.reduce(
                                                    (a, v) -> v.startsWith("b") ? null : a.length() > 20 ? v : a + v,
                                                    theirs("reduced"))
                                            .toStream()
                                            .to("reduced");
                                    var sums = grouped.aggregate(
                                            () -> "",
                                            (k, v, a) -> v.startsWith("c") ? null : v + a.length(),
                                            VersionedTableDifferentialIT.<String>theirs("sums")
                                                    .withValueSerde(STRING));
                                    b.<String, String>stream("asks")
                                            .leftJoin(sums, (l, r) -> l + "+" + r)
                                            .to("out");
                                },
                                b -> {
                                    var grouped = b.<String, String>stream("in").groupByKey();
                                    grouped.count(ours("counts")).toStream().to("counts");
                                    grouped.reduce(
                                                    (a, v) -> v.startsWith("b") ? null : a.length() > 20 ? v : a + v,
                                                    ours("reduced"))
                                            .toStream()
                                            .to("reduced");
                                    var sums = grouped.aggregate(
                                            () -> "",
                                            (k, v, a) -> v.startsWith("c") ? null : v + a.length(),
                                            VersionedTableDifferentialIT.<String>ours("sums")
                                                    .withValueSerde(Serdes.String()));
                                    b.<String, String>stream("asks")
                                            .leftJoin(sums, (l, r) -> l + "+" + r)
                                            .to("out");
                                }),
                        Case.of(
                                "a stream as a table of versions",
                                b -> b.<String, String>stream("in")
                                        .mapValues(v -> v == null ? null : v + "!")
                                        .toTable(theirs("v"))
                                        .groupBy((k, v) -> org.apache.kafka.streams.KeyValue.pair(group(v), v))
                                        .count()
                                        .toStream()
                                        .to("out", org.apache.kafka.streams.kstream.Produced.with(STRING, LONG)),
                                b -> b.<String, String>stream("in")
                                        .mapValues(v -> v == null ? null : v + "!")
                                        .toTable(ours("v"))
                                        .groupBy((k, v) -> KeyValue.pair(group(v), v))
                                        .count()
                                        .toStream()
                                        .to("out")),
                        tables("inner", true, true, false),
                        tables("inner", true, false, true),
                        tables("left", true, true, false),
                        tables("left", false, true, true),
                        tables("outer", true, true, false),
                        tables("outer", true, true, true),
                        tables("outer", true, false, false),
                        foreignKeys(false),
                        foreignKeys(true))
                .map(c -> c.with(MANY));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
