package io.splashdam.tests.streams.differential;

import static java.time.Duration.ofMillis;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares joins of two streams with those of Kafka Streams. This includes the time at which left and outer joins
 * forward results without a match.
 */
@Tag("scaled")
class StreamJoinDifferentialIT {
    private static final Inputs SPREAD =
            Inputs.USUAL.withTimes(40, 250).withSteps(300).withWallClock(3_000);

    /** Returns a case with the join method {@code kind}, which has the same name in both frameworks. */
    private static Case join(String kind, long beforeMs, long afterMs, long graceMs) {
        return Case.of(
                "%s, %d before, %d after, %d grace".formatted(kind, beforeMs, afterMs, graceMs),
                b -> {
                    var left = b.<String, String>stream("left", WindowDifferentialIT.theirs());
                    var right = b.<String, String>stream("right", WindowDifferentialIT.theirs());
                    var windows = org.apache.kafka.streams.kstream.JoinWindows.ofTimeDifferenceAndGrace(
                                    ofMillis(Math.max(beforeMs, afterMs)), ofMillis(graceMs))
                            .before(ofMillis(beforeMs))
                            .after(ofMillis(afterMs));
                    (switch (kind) {
                                case "inner" -> left.join(right, (l, r) -> l + "+" + r, windows);
                                case "left" -> left.leftJoin(right, (l, r) -> l + "+" + r, windows);
                                default -> left.outerJoin(right, (k, l, r) -> k + ":" + l + "+" + r, windows);
                            })
                            .to("out");
                },
                b -> {
                    var left = b.<String, String>stream("left", WindowDifferentialIT.ours());
                    var right = b.<String, String>stream("right", WindowDifferentialIT.ours());
                    var windows = io.splashdam.streams.kstream.JoinWindows.ofTimeDifferenceAndGrace(
                                    ofMillis(Math.max(beforeMs, afterMs)), ofMillis(graceMs))
                            .before(ofMillis(beforeMs))
                            .after(ofMillis(afterMs));
                    (switch (kind) {
                                case "inner" -> left.join(right, (l, r) -> l + "+" + r, windows);
                                case "left" -> left.leftJoin(right, (l, r) -> l + "+" + r, windows);
                                default -> left.outerJoin(right, (k, l, r) -> k + ":" + l + "+" + r, windows);
                            })
                            .to("out");
                });
    }

    static Stream<Case> cases() {
        return Stream.of(
                        join("inner", 100, 100, 0),
                        join("inner", 150, -20, 80),
                        join("left", 60, 60, 0),
                        join("left", 0, 120, 50),
                        join("outer", 60, 60, 40),
                        join("outer", 100, 10, 0),
                        Case.of(
                                        "self-join of new keys, named",
                                        b -> {
                                            var s = b.<String, String>stream("in", WindowDifferentialIT.theirs())
                                                    .filter((k, v) -> k != null && v != null)
                                                    .selectKey((k, v) -> v.substring(0, 1));
                                            s.join(
                                                            s,
                                                            (l, r) -> l + "+" + r,
                                                            org.apache.kafka.streams.kstream.JoinWindows
                                                                    .ofTimeDifferenceWithNoGrace(ofMillis(50)),
                                                            org.apache.kafka.streams.kstream.StreamJoined
                                                                    .<String, String, String>as("stored")
                                                                    .withName("joined"))
                                                    .to("out");
                                        },
                                        b -> {
                                            var s = b.<String, String>stream("in", WindowDifferentialIT.ours())
                                                    .filter((k, v) -> k != null && v != null)
                                                    .selectKey((k, v) -> v.substring(0, 1));
                                            s.join(
                                                            s,
                                                            (l, r) -> l + "+" + r,
                                                            io.splashdam.streams.kstream.JoinWindows
                                                                    .ofTimeDifferenceWithNoGrace(ofMillis(50)),
                                                            io.splashdam.streams.kstream.StreamJoined
                                                                    .<String, String, String>as("stored")
                                                                    .withName("joined"))
                                                    .to("out");
                                        })
                                .ordered(Case.Order.NONE))
                .map(c -> c.with(SPREAD));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
