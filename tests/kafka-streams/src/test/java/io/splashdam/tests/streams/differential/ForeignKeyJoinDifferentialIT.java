package io.splashdam.tests.streams.differential;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares foreign-key joins with those of Kafka Streams. */
@Tag("scaled")
class ForeignKeyJoinDifferentialIT {
    private static final Inputs MANY = Inputs.USUAL.withSteps(250);

    static Stream<Case> cases() {
        return Stream.of(
                        Case.of(
                                "join",
                                b -> {
                                    b.<String, String>table("left")
                                            .join(
                                                    b.<String, String>table("right"),
                                                    v -> v.startsWith("a") ? null : "k" + v.charAt(1),
                                                    (l, r) -> l + "+" + r)
                                            .toStream()
                                            .to("out");
                                },
                                b -> {
                                    b.<String, String>table("left")
                                            .join(
                                                    b.<String, String>table("right"),
                                                    v -> v.startsWith("a") ? null : "k" + v.charAt(1),
                                                    (l, r) -> l + "+" + r)
                                            .toStream()
                                            .to("out");
                                }),
                        Case.of(
                                "join, named, kept, with the key",
                                b -> {
                                    b.<String, String>table("left")
                                            .join(
                                                    b.<String, String>table("right"),
                                                    (k, v) -> v.startsWith("a")
                                                            ? null
                                                            : "k" + (v.charAt(1) + k.charAt(1)) % 3,
                                                    (l, r) -> l + "+" + r,
                                                    org.apache.kafka.streams.kstream.TableJoined.as("joined"),
                                                    org.apache.kafka.streams.kstream.Materialized
                                                            .<String, String,
                                                                    org.apache.kafka.streams.state.KeyValueStore<
                                                                            org.apache.kafka.common.utils.Bytes,
                                                                            byte[]>>
                                                                    as("kept")
                                                            .withValueSerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String()))
                                            .toStream()
                                            .to("out");
                                },
                                b -> {
                                    b.<String, String>table("left")
                                            .join(
                                                    b.<String, String>table("right"),
                                                    (k, v) -> v.startsWith("a")
                                                            ? null
                                                            : "k" + (v.charAt(1) + k.charAt(1)) % 3,
                                                    (l, r) -> l + "+" + r,
                                                    io.splashdam.streams.kstream.TableJoined.as("joined"),
                                                    io.splashdam.streams.kstream.Materialized
                                                            .<String, String, io.splashdam.streams.processor.StateStore>
                                                                    as("kept")
                                                            .withValueSerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String()))
                                            .toStream()
                                            .to("out");
                                }),
                        Case.of(
                                        "join of tables that are not kept, joined again",
                                        b -> {
                                            var left = b.<String, String>table("left")
                                                    .mapValues(v -> v + "!");
                                            var right = b.<String, String>table("right")
                                                    .filter((k, v) -> v.length() > 2);
                                            org.apache.kafka.streams.kstream.ValueJoiner<String, String, String> both =
                                                    (l, r) -> l + "+" + r;
                                            left.join(right, v -> v.startsWith("a") ? null : "k" + v.charAt(1), both)
                                                    .join(
                                                            b.<String, String>table("third"),
                                                            v -> "k" + v.length() % 4,
                                                            both)
                                                    .toStream()
                                                    .to("out");
                                        },
                                        b -> {
                                            var left = b.<String, String>table("left")
                                                    .mapValues(v -> v + "!");
                                            var right = b.<String, String>table("right")
                                                    .filter((k, v) -> v.length() > 2);
                                            io.splashdam.streams.kstream.ValueJoiner<String, String, String> both =
                                                    (l, r) -> l + "+" + r;
                                            left.join(right, v -> v.startsWith("a") ? null : "k" + v.charAt(1), both)
                                                    .join(
                                                            b.<String, String>table("third"),
                                                            v -> "k" + v.length() % 4,
                                                            both)
                                                    .toStream()
                                                    .to("out");
                                        })
                                .ordered(Case.Order.PER_KEY),
                        Case.of(
                                "leftJoin",
                                b -> {
                                    b.<String, String>table("left")
                                            .leftJoin(
                                                    b.<String, String>table("right"),
                                                    v -> v.startsWith("a") ? null : "k" + v.charAt(1),
                                                    (l, r) -> l + "+" + r)
                                            .toStream()
                                            .to("out");
                                },
                                b -> {
                                    b.<String, String>table("left")
                                            .leftJoin(
                                                    b.<String, String>table("right"),
                                                    v -> v.startsWith("a") ? null : "k" + v.charAt(1),
                                                    (l, r) -> l + "+" + r)
                                            .toStream()
                                            .to("out");
                                }),
                        Case.of(
                                "leftJoin, named, kept, with the key",
                                b -> {
                                    b.<String, String>table("left")
                                            .leftJoin(
                                                    b.<String, String>table("right"),
                                                    (k, v) -> v.startsWith("a")
                                                            ? null
                                                            : "k" + (v.charAt(1) + k.charAt(1)) % 3,
                                                    (l, r) -> l + "+" + r,
                                                    org.apache.kafka.streams.kstream.TableJoined.as("joined"),
                                                    org.apache.kafka.streams.kstream.Materialized
                                                            .<String, String,
                                                                    org.apache.kafka.streams.state.KeyValueStore<
                                                                            org.apache.kafka.common.utils.Bytes,
                                                                            byte[]>>
                                                                    as("kept")
                                                            .withValueSerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String()))
                                            .toStream()
                                            .to("out");
                                },
                                b -> {
                                    b.<String, String>table("left")
                                            .leftJoin(
                                                    b.<String, String>table("right"),
                                                    (k, v) -> v.startsWith("a")
                                                            ? null
                                                            : "k" + (v.charAt(1) + k.charAt(1)) % 3,
                                                    (l, r) -> l + "+" + r,
                                                    io.splashdam.streams.kstream.TableJoined.as("joined"),
                                                    io.splashdam.streams.kstream.Materialized
                                                            .<String, String, io.splashdam.streams.processor.StateStore>
                                                                    as("kept")
                                                            .withValueSerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String()))
                                            .toStream()
                                            .to("out");
                                }),
                        Case.of(
                                        "leftJoin of tables that are not kept, joined again",
                                        b -> {
                                            var left = b.<String, String>table("left")
                                                    .mapValues(v -> v + "!");
                                            var right = b.<String, String>table("right")
                                                    .filter((k, v) -> v.length() > 2);
                                            org.apache.kafka.streams.kstream.ValueJoiner<String, String, String> both =
                                                    (l, r) -> l + "+" + r;
                                            left.leftJoin(
                                                            right,
                                                            v -> v.startsWith("a") ? null : "k" + v.charAt(1),
                                                            both)
                                                    .leftJoin(
                                                            b.<String, String>table("third"),
                                                            v -> "k" + v.length() % 4,
                                                            both)
                                                    .toStream()
                                                    .to("out");
                                        },
                                        b -> {
                                            var left = b.<String, String>table("left")
                                                    .mapValues(v -> v + "!");
                                            var right = b.<String, String>table("right")
                                                    .filter((k, v) -> v.length() > 2);
                                            io.splashdam.streams.kstream.ValueJoiner<String, String, String> both =
                                                    (l, r) -> l + "+" + r;
                                            left.leftJoin(
                                                            right,
                                                            v -> v.startsWith("a") ? null : "k" + v.charAt(1),
                                                            both)
                                                    .leftJoin(
                                                            b.<String, String>table("third"),
                                                            v -> "k" + v.length() % 4,
                                                            both)
                                                    .toStream()
                                                    .to("out");
                                        })
                                .ordered(Case.Order.PER_KEY),
                        Case.of(
                                "of counts with themselves",
                                b -> {
                                    var counts = b.<String, String>stream("left")
                                            .filter((k, v) -> v != null)
                                            .groupBy((k, v) -> v.substring(0, 1))
                                            .count()
                                            .mapValues(
                                                    n -> "k" + n % 3,
                                                    org.apache.kafka.streams.kstream.Materialized
                                                            .<String, String,
                                                                    org.apache.kafka.streams.state.KeyValueStore<
                                                                            org.apache.kafka.common.utils.Bytes,
                                                                            byte[]>>
                                                                    as("kept")
                                                            .withKeySerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String())
                                                            .withValueSerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String()));
                                    counts.leftJoin(b.<String, String>table("right"), v -> v, (l, r) -> l + "+" + r)
                                            .toStream()
                                            .to("out");
                                },
                                b -> {
                                    var counts = b.<String, String>stream("left")
                                            .filter((k, v) -> v != null)
                                            .groupBy((k, v) -> v.substring(0, 1))
                                            .count()
                                            .mapValues(
                                                    n -> "k" + n % 3,
                                                    io.splashdam.streams.kstream.Materialized
                                                            .<String, String, io.splashdam.streams.processor.StateStore>
                                                                    as("kept")
                                                            .withKeySerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String())
                                                            .withValueSerde(
                                                                    org.apache.kafka.common.serialization.Serdes
                                                                            .String()));
                                    counts.leftJoin(b.<String, String>table("right"), v -> v, (l, r) -> l + "+" + r)
                                            .toStream()
                                            .to("out");
                                }))
                .map(c -> c.with(MANY));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
