package io.splashdam.pipeline.internal.fingerprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Application;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.Stores;
import java.text.DecimalFormat;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives each kind of operator a number that is not in its code, as a command-line argument would be. */
class OperatorParametersTest {
    private static final Duration DAY = Duration.ofDays(1);

    private static KStream<String, String> in(StreamsBuilder builder) {
        return builder.stream("in", Consumed.of(String.class));
    }

    private static KGroupedStream<String, String> grouped(StreamsBuilder builder) {
        return in(builder).groupByKey();
    }

    private static Duration hours(int number) {
        return Duration.ofHours(number);
    }

    static List<BiConsumer<StreamsBuilder, Integer>> operators() {
        return List.of(
                (builder, n) -> in(builder).to("out" + n),
                (builder, n) -> in(builder).to((key, value, context) -> key + n),
                (builder, n) -> in(builder)
                        .to("out", Produced.streamPartitioner((topic, key, value, count) -> Optional.of(Set.of(n)))),
                (builder, n) -> in(builder)
                        .to(
                                "out",
                                Produced.valueSerde(
                                        Serdes.serdeFrom((topic, value) -> new byte[n], (topic, bytes) -> ""))),
                (builder, n) ->
                        builder.stream("in", Consumed.of(String.class).withTimestampExtractor((record, timeMs) -> n)),
                (builder, n) -> builder.stream(
                        "in", Consumed.of(String.class).withWatermarks(Watermarks.outOfOrderness(hours(n)))),
                (builder, n) -> in(builder)
                        .split()
                        .branch((key, value) -> value.length() > n, Branched.withConsumer(branch -> branch.to("long"))),
                (builder, n) -> in(builder).delay(hours(n)),
                (builder, n) -> in(builder).deduplicate(hours(n)),
                (builder, n) -> in(builder).retry(Retry.after(hours(n))).mapValues(value -> value),
                (builder, n) -> in(builder)
                        .mapAsync((key, value, call) -> CompletableFuture.completedFuture(value + n), Async.ordered()),
                (builder, n) -> in(builder)
                        .join(
                                in(builder),
                                String::concat,
                                JoinWindows.ofTimeDifferenceWithNoGrace(DAY).after(hours(n))),
                (builder, n) ->
                        in(builder).join(builder.table("rows", Consumed.of(String.class)), (value, row) -> row + n),
                (builder, n) -> in(builder)
                        .join(
                                builder.globalTable("rows", Consumed.of(String.class)),
                                (key, value) -> key + n,
                                String::concat),
                (builder, n) -> in(builder)
                        .join(
                                builder.table(
                                        "rows",
                                        Consumed.of(String.class),
                                        Materialized.as(Stores.persistentVersionedKeyValueStore("rows", DAY))),
                                String::concat,
                                Joined.<String, String, String>as("join").withGracePeriod(hours(n))),
                (builder, n) -> in(builder)
                        .toTable()
                        .join(builder.table("rows", Consumed.of(String.class)), value -> value + n, String::concat),
                (builder, n) -> in(builder)
                        .toTable()
                        .mapValues(value -> value + n)
                        .toStream()
                        .to("out"),
                (builder, n) -> in(builder).toTable().top(n, (key, value) -> key, Comparator.<String>naturalOrder()),
                (builder, n) -> grouped(builder)
                        .cogroup((String key, String value, String all) -> all + n)
                        .aggregate(() -> ""),
                (builder, n) -> grouped(builder)
                        .count(Materialized.<String, Long, StateStore>as("counts")
                                .withTtl(hours(n))),
                (builder, n) -> grouped(builder)
                        .count()
                        .suppress(Suppressed.untilTimeLimit(hours(n), Suppressed.BufferConfig.unbounded())),
                (builder, n) -> grouped(builder)
                        .windowedBy(TimeWindows.ofSizeAndGrace(DAY, hours(n)))
                        .count(),
                (builder, n) -> grouped(builder)
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(DAY).advanceBy(hours(n)))
                        .count(),
                (builder, n) -> grouped(builder)
                        .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(hours(n)))
                        .count(),
                (builder, n) -> grouped(builder)
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(hours(n)))
                        .count(),
                (builder, n) -> grouped(builder)
                        .windowedBy(CalendarWindows.days(ZoneOffset.ofHours(n)))
                        .count(),
                (builder, n) -> grouped(builder)
                        .windowedBy(CalendarWindows.weeks(ZoneOffset.UTC, DayOfWeek.of(n)))
                        .count());
    }

    /** Assigns its parameter in a method that Splashdam calls, as it calls the functions that have state. */
    private static final class Configured implements Application {
        private DecimalFormat format;

        @Override
        public Topology topology(StreamsConfig config) {
            format = new DecimalFormat(config.applicationId());
            StreamsBuilder builder = new StreamsBuilder();
            in(builder).mapValues(value -> format.format(value.length())).to("out");
            return builder.build();
        }
    }

    @Test
    void hashDependsOnAFieldThatTheApplicationHasAssigned() {
        assertThat(Stream.of("0.0", "0.00")
                        .map(id -> new Configured().topology(new StreamsConfig(Map.of("application.id", id))))
                        .map(topology -> CodeFingerprint.of(topology).orElseThrow()))
                .doesNotHaveDuplicates();
    }

    private static String hash(BiConsumer<StreamsBuilder, Integer> operator, int number) {
        StreamsBuilder builder = new StreamsBuilder().withTypes();
        operator.accept(builder, number);
        return CodeFingerprint.of(builder.build()).orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("operators")
    void hashDependsOnTheNumber(BiConsumer<StreamsBuilder, Integer> operator) {
        assertThat(hash(operator, 1)).isEqualTo(hash(operator, 1)).isNotEqualTo(hash(operator, 2));
    }
}
