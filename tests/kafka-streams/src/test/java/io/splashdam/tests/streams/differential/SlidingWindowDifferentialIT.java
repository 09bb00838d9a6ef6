package io.splashdam.tests.streams.differential;

import static java.time.Duration.ofMillis;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares sliding windows with those of Kafka Streams, including windows that would begin before 1970. */
@Tag("scaled")
class SlidingWindowDifferentialIT {
    private static final Inputs SPREAD = Inputs.USUAL.withTimes(60, 300).withSteps(250);

    private static Case sliding(String name, long differenceMs, long graceMs, boolean isOnClose) {
        return Case.of(
                "sliding " + name,
                b -> b.<String, String>stream("in", WindowDifferentialIT.theirs())
                        .groupByKey()
                        .windowedBy(org.apache.kafka.streams.kstream.SlidingWindows.ofTimeDifferenceAndGrace(
                                ofMillis(differenceMs), ofMillis(graceMs)))
                        .emitStrategy(
                                isOnClose
                                        ? org.apache.kafka.streams.kstream.EmitStrategy.onWindowClose()
                                        : org.apache.kafka.streams.kstream.EmitStrategy.onWindowUpdate())
                        .aggregate(
                                () -> "",
                                (k, v, a) -> a + v.charAt(0),
                                org.apache.kafka.streams.kstream.Materialized
                                        .<String, String,
                                                org.apache.kafka.streams.state.WindowStore<
                                                        org.apache.kafka.common.utils.Bytes, byte[]>>
                                                with(
                                                        org.apache.kafka.common.serialization.Serdes.String(),
                                                        org.apache.kafka.common.serialization.Serdes.String())
                                        .withRetention(ofMillis(2 * differenceMs + 3_600_000)))
                        .toStream()
                        .to("out"),
                b -> b.<String, String>stream("in", WindowDifferentialIT.ours())
                        .groupByKey()
                        .windowedBy(io.splashdam.streams.kstream.SlidingWindows.ofTimeDifferenceAndGrace(
                                ofMillis(differenceMs), ofMillis(graceMs)))
                        .emitStrategy(
                                isOnClose
                                        ? io.splashdam.streams.kstream.EmitStrategy.onWindowClose()
                                        : io.splashdam.streams.kstream.EmitStrategy.onWindowUpdate())
                        .aggregate(
                                () -> "",
                                (k, v, a) -> a + v.charAt(0),
                                io.splashdam.streams.kstream.Materialized
                                        .<String, String, io.splashdam.streams.processor.StateStore>with(
                                                org.apache.kafka.common.serialization.Serdes.String(),
                                                org.apache.kafka.common.serialization.Serdes.String())
                                        .withRetention(ofMillis(2 * differenceMs + 3_600_000)))
                        .toStream()
                        .to("out"));
    }

    static Stream<Case> cases() {
        return Stream.of(
                        sliding("without grace", 100, 0, false),
                        sliding("with grace", 80, 150, false),
                        sliding("on close", 100, 50, true),
                        Case.of(
                                "sliding count",
                                b -> b.<String, String>stream("in", WindowDifferentialIT.theirs())
                                        .groupByKey()
                                        .windowedBy(
                                                org.apache.kafka.streams.kstream.SlidingWindows
                                                        .ofTimeDifferenceWithNoGrace(ofMillis(200)))
                                        .count()
                                        .toStream()
                                        .to("out"),
                                b -> b.<String, String>stream("in", WindowDifferentialIT.ours())
                                        .groupByKey()
                                        .windowedBy(
                                                io.splashdam.streams.kstream.SlidingWindows.ofTimeDifferenceWithNoGrace(
                                                        ofMillis(200)))
                                        .count()
                                        .toStream()
                                        .to("out")),
                        sliding("longer than all before", 1_000_200, 50, false))
                .map(c -> c.with(SPREAD));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
