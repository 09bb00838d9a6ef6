package io.splashdam.tests.streams.differential;

import static java.time.Duration.ofMillis;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares suppressed results with those of Kafka Streams, including the time and the order in which they are
 * forwarded.
 */
@Tag("scaled")
class SuppressDifferentialIT {
    private static final Inputs SPREAD = Inputs.USUAL.withTimes(50, 300).withSteps(250);

    static Stream<Case> cases() {
        return Stream.of(
                        Case.of(
                                "until the window closes",
                                b -> b.<String, String>stream("in", WindowDifferentialIT.theirs())
                                        .groupByKey()
                                        .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                        ofMillis(100), ofMillis(60))
                                                .advanceBy(ofMillis(50)))
                                        .count()
                                        .filter((k, n) -> n % 4 != 1)
                                        .suppress(org.apache.kafka.streams.kstream.Suppressed.untilWindowCloses(
                                                org.apache.kafka.streams.kstream.Suppressed.BufferConfig.unbounded()))
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>stream("in", WindowDifferentialIT.ours())
                                        .groupByKey()
                                        .windowedBy(io.splashdam.streams.kstream.TimeWindows.ofSizeAndGrace(
                                                        ofMillis(100), ofMillis(60))
                                                .advanceBy(ofMillis(50)))
                                        .count()
                                        .filter((k, n) -> n % 4 != 1)
                                        .suppress(io.splashdam.streams.kstream.Suppressed.untilWindowCloses(
                                                io.splashdam.streams.kstream.Suppressed.BufferConfig.unbounded()))
                                        .toStream()
                                        .to("out")),
                        Case.of(
                                "until the session closes, named",
                                b -> b.<String, String>stream("in", WindowDifferentialIT.theirs())
                                        .groupByKey()
                                        .windowedBy(
                                                org.apache.kafka.streams.kstream.SessionWindows.ofInactivityGapAndGrace(
                                                        ofMillis(90), ofMillis(30)))
                                        .count()
                                        .suppress(org.apache.kafka.streams.kstream.Suppressed.untilWindowCloses(
                                                        org.apache.kafka.streams.kstream.Suppressed.BufferConfig
                                                                .unbounded())
                                                .withName("final"))
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>stream("in", WindowDifferentialIT.ours())
                                        .groupByKey()
                                        .windowedBy(io.splashdam.streams.kstream.SessionWindows.ofInactivityGapAndGrace(
                                                ofMillis(90), ofMillis(30)))
                                        .count()
                                        .suppress(io.splashdam.streams.kstream.Suppressed.untilWindowCloses(
                                                        io.splashdam.streams.kstream.Suppressed.BufferConfig
                                                                .unbounded())
                                                .withName("final"))
                                        .toStream()
                                        .to("out")),
                        // The old values of held changes differ on purpose, so a new table is regrouped.
                        Case.of(
                                "until a time limit, early when full, regrouped",
                                b -> b.<String, String>table("in")
                                        .suppress(org.apache.kafka.streams.kstream.Suppressed.untilTimeLimit(
                                                ofMillis(120),
                                                org.apache.kafka.streams.kstream.Suppressed.BufferConfig.maxRecords(3)))
                                        .toStream()
                                        .toTable()
                                        .groupBy((k, v) -> org.apache.kafka.streams.KeyValue.pair(v.substring(0, 1), v))
                                        .aggregate(() -> "", (k, v, a) -> a + "+" + v, (k, v, a) -> a + "-" + v)
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>table("in")
                                        .suppress(io.splashdam.streams.kstream.Suppressed.untilTimeLimit(
                                                ofMillis(120),
                                                io.splashdam.streams.kstream.Suppressed.BufferConfig.maxRecords(3)))
                                        .toStream()
                                        .toTable()
                                        .groupBy((k, v) -> io.splashdam.streams.KeyValue.pair(v.substring(0, 1), v))
                                        .aggregate(() -> "", (k, v, a) -> a + "+" + v, (k, v, a) -> a + "-" + v)
                                        .toStream()
                                        .to("out")))
                .map(c -> c.with(SPREAD));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
