package io.splashdam.streams;

import static io.splashdam.streams.HeldBeforeJoinIT.writeFinalWindows;
import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a hold ends, operators make up for the stream time that it has postponed (docs/internals/order.md#holds). */
class CatchUpAfterHoldIT {
    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({"EMBEDDED, orders", "EMBEDDED, payments"})
    void windowGetsTheUnmatchedRecordsThatADelayHasKeptInAJoin(Mode mode, String delayedTopic) throws Exception {
        try (Rig rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0")).withoutWait()) {
            List.of("orders", "payments").forEach(topic -> rig.client.createTopic(topic, 4, Map.of()));
            for (int i = 0; i < 200; i++) {
                rig.lines.writeByKey("orders", "k" + i, "" + i, 5L * i);
                if (i % 5 != 4) {
                    rig.lines.writeByKey("payments", "k" + i, "" + i, 5L * i + 1);
                }
            }

            KafkaStreams app = rig.start(mode, builder -> {
                Function<String, KStream<String, String>> input = topic -> topic.equals(delayedTopic)
                        ? builder.<String, String>stream(topic)
                                .delayUntil((key, number) -> Instant.now().plusSeconds(number.equals("0") ? 1 : -1))
                                .selectKey((key, number) -> key)
                        : builder.stream(topic);
                input.apply("orders")
                        .leftJoin(
                                input.apply("payments"),
                                (order, payment) -> order,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(60)))
                        .groupBy((key, order) -> "all")
                        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(50), Duration.ofMillis(300)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream((window, count) -> window.key())
                        .mapValues(String::valueOf)
                        .to("out");
            });
            catchUp(app);

            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
            assertThat(rig.lines.values("out")).hasSize(20).containsOnly("10");
        }
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, orders"})
    @Tag("soak")
    void windowGetsTheUnmatchedRecordsThatADelayHasKeptInAJoinOverTcp(Mode mode, String delayedTopic) throws Exception {
        windowGetsTheUnmatchedRecordsThatADelayHasKeptInAJoin(mode, delayedTopic);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void windowsCloseWhenAHoldEndsAlthoughNoRecordFollows(boolean isRestarted) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            List.of(100, 200, 300).forEach(timeMs -> rig.lines.writeByKey("in", "k", "" + timeMs, timeMs));
            Consumer<StreamsBuilder> topology = builder -> {
                KStream<String, String> released = builder.<String, String>stream("in")
                        .delayUntil((key, order) -> Instant.now().plusMillis(order.equals("100") ? 3_000 : 500));
                released.to("released");
                writeFinalWindows(released);
            };
            rig.create("released");
            KafkaStreams app = rig.start(Mode.EMBEDDED, topology);
            if (isRestarted) {
                // The later records leave the delay in a commit that has no new offsets.
                Rig.eventually(() -> assertThat(rig.lines.values("released")).contains("200", "300"));
                app.close();
                rig.start(Mode.EMBEDDED, topology);
            }

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("100", "200"));
        }
    }

    @Test
    void windowThatSuppressHasForwardedAfterAHoldIsClosed() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            List.of(100, 150, 300).forEach(timeMs -> rig.lines.writeByKey("in", "k", "x", timeMs));
            KafkaStreams app = rig.start(
                    Mode.EMBEDDED,
                    builder -> builder.<String, String>stream("in")
                            .delayUntil((key, order) -> Instant.now().plusMillis(300))
                            .groupByKey()
                            .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(100)))
                            .reduce(String::concat)
                            .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                            .toStream((window, orders) -> window.key())
                            .to("out"));
            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("xx"));

            rig.lines.writeByKey("in", "k", "late", 160);
            catchUp(app);

            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
            assertThat(rig.lines.values("out")).containsExactly("xx", "x");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sessionThatWasForwardedAfterAHoldIsNotExtended(boolean isCogroup) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("other");
            List.of("100", "119").forEach(time -> rig.lines.writeByKey("in", "k", time, Long.parseLong(time)));
            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
                KGroupedStream<String, String> delayed = builder.<String, String>stream("in")
                        .delayUntil((key, time) -> Instant.now().plusMillis(time.equals("100") ? 300 : -1_000))
                        .groupByKey();
                SessionWindows windows = SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(10));
                Aggregator<String, String, String> concat = (key, time, times) -> times + time;
                KTable<Windowed<String>, String> sessions = isCogroup
                        ? delayed.cogroup(concat)
                                .cogroup(builder.<String, String>stream("other").groupByKey(), concat)
                                .windowedBy(windows)
                                .aggregate(() -> "", (key, first, second) -> first + second)
                                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        : delayed.windowedBy(windows)
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .reduce(String::concat);
                sessions.toStream((window, times) -> window.key())
                        .filter((key, times) -> times != null)
                        .to("out");
            });
            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("100"));

            rig.lines.writeByKey("in", "k", "109", 109);
            catchUp(app);

            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
            assertThat(rig.lines.values("out")).containsExactly("100", "119109");
        }
    }

    @Test
    void laggingInputOfACogroupDoesNotReplaceASessionThatIsKeptForAJoin() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("joined");
            List.of("100", "1000000").forEach(time -> rig.lines.writeByKey("in", "k", time, Long.parseLong(time)));
            rig.lines.writeByKey("in", "k", "late", 100);

            rig.start(Mode.EMBEDDED, builder -> {
                KStream<String, String> in = builder.stream("in");
                Grouped<String, String> strings = Grouped.with(Serdes.String(), Serdes.String());
                Aggregator<String, String, String> concat = (key, time, times) -> times + time;
                joinFirstUpdateLater(in.filter((key, time) -> !time.equals("late"))
                        .groupByKey(strings)
                        .cogroup(concat)
                        .cogroup(in.filter((key, time) -> time.equals("late")).groupByKey(strings), concat)
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(10)))
                        .aggregate(
                                () -> "",
                                (key, first, second) -> first + second,
                                Materialized.with(Serdes.String(), Serdes.String())));
            });

            Rig.eventually(() -> assertThat(rig.lines.values("joined")).containsExactly("100 100"));
            assertThat(rig.lines.values("out")).containsExactly("100", "1000000");
        }
    }

    @Test
    void closedSessionIsNotExtendedWhileItsStoreKeepsItForAJoin() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("joined");
            List.of("100", "119", "109").forEach(time -> rig.lines.writeByKey("in", "k", time, Long.parseLong(time)));

            rig.start(
                    Mode.EMBEDDED,
                    builder -> joinFirstUpdateLater(builder.<String, String>stream("in")
                            .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                            .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(10)))
                            .reduce(String::concat)));

            Rig.eventually(() -> assertThat(rig.lines.values("joined")).containsExactly("100 100"));
            assertThat(rig.lines.values("out")).containsExactly("100", "119", "119109");
        }
    }

    private static void joinFirstUpdateLater(KTable<Windowed<String>, String> sessions) {
        KStream<Windowed<String>, String> updates = sessions.toStream().filter((window, times) -> times != null);
        updates.selectKey((window, times) -> window.key()).to("out");
        updates.filter((window, times) -> times.equals("100"))
                .delayUntil((window, times) -> Instant.now().plusMillis(1_000))
                .leftJoin(sessions, (earlier, present) -> earlier + " " + present)
                .selectKey((window, times) -> window.key())
                .to("joined");
    }

    @Test
    void taskCommitsItsHoldsWhileAWriterReplaysOlderInput() throws Exception {
        assertWindowsAfterRestart(
                List.of(1_000, 1_300, 1_310),
                orders -> orders.delayUntil(
                        (key, order) -> Instant.now().plusMillis(order.equals("1300") ? -1_000 : 1_500)));
    }

    @Test
    void timeAdvancesWhileAWriterReplaysOlderInput() throws Exception {
        assertWindowsAfterRestart(
                List.of(1_000, 1_300, 1_005, 1_310),
                orders -> orders.delayUntil((key, order) -> Instant.now().minusSeconds(1)));
    }

    private void assertWindowsAfterRestart(List<Integer> timestamps, UnaryOperator<KStream<String, String>> delay)
            throws Exception {
        try (Rig rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0")).withoutWait()) {
            rig.create("refunds", "customers");
            Consumer<StreamsBuilder> topology = builder -> writeFinalWindows(delay.apply(builder.<String, String>stream(
                                    "refunds")
                            .peek((key, refund) -> LockSupport.parkNanos(10_000_000))
                            .filter((key, refund) -> false)
                            .repartition()
                            .merge(builder.<String, String>stream("customers").filter((key, customer) -> false))
                            .merge(builder.stream("in")))
                    .repartition());
            rig.lines.writeByKey("customers", "k", "x", 1_000_000);
            KafkaStreams first = rig.start(Mode.MEMBER, topology, "exchange", "packed");
            catchUp(first);
            first.close();
            for (int i = 0; i < 200; i++) {
                rig.lines.writeByKey("refunds", "k", "x", 1_000 + 100L * i);
            }
            timestamps.forEach(timeMs -> rig.lines.writeByKey("in", "k", "" + timeMs, timeMs));

            rig.start(Mode.MEMBER, topology, "exchange", "packed");

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("1000", "1300"));
        }
    }
}
