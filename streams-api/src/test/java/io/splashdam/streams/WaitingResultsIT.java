package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.console.WaitingResults;
import io.splashdam.broker.console.WaitingResults.Awaited;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.Suppressed.BufferConfig;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collection;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each operator that waits for event time reports its results, and the exact time that releases the first one. */
class WaitingResultsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({
        "tumbling, 2, 121000",
        "calendar, 2, 86401000",
        "sliding, 4, 72001",
        "session, 2, 132001",
        "suppressed windows, 2, 121000",
        "suppressed sessions, 2, 132001",
        "time limit, 2, 130000",
        "left join, 3, 131001",
        "grace join, 3, 130000"
    })
    void reportedTimeReleasesTheFirstResult(String operator, long count, long timeMs) throws Exception {
        try (Rig rig = rig()) {
            rig.lines.writeByKey("in", "ann", "", 70_000);
            rig.lines.writeByKey("in", "bob", "", 71_000);
            rig.lines.writeByKey("in", "ann", "", 71_000);
            var expected = new WaitingResults(count, false, timeMs, Awaited.RECORD);

            assertThat(run(rig, operator)).containsExactly(expected);
            assertThat(run(rig, operator)).as("after a restart").containsExactly(expected);

            rig.lines.writeByKey("in", "eve", "", timeMs - 1);
            run(rig, operator);
            assertThat(rig.lines.values("out")).isEmpty();
            rig.lines.writeByKey("in", "eve", "", timeMs);
            assertThat(run(rig, operator)).singleElement().matches(results -> results.timeMs() > timeMs);
            assertThat(rig.lines.values("out")).isNotEmpty();
        }
    }

    @Test
    void runningApplicationCountsUpToALimitAndNothingAfterTheEnd() throws Exception {
        try (Rig rig = rig()) {
            for (int i = 0; i <= 10_000; i++) {
                rig.lines.writeByKey("in", "k" + i, "", 1_000);
            }
            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
                var consumed = Consumed.<String, String>with(null, null).withWatermarks(Watermarks.ascending());
                results(builder, builder.stream("in", consumed), "tumbling").to("out");
            });

            eventually(
                    () -> assertThat(waiting(app))
                            .map(results -> results.describe("count"))
                            .containsExactly(
                                    "more than 10,000 final results wait in count for a watermark of 1970-01-01T00:01:01Z or later"));

            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
            app.close();
            assertThat(waiting(app)).isEmpty();
        }
    }

    @Test
    void resultsWhoseTimeIsHeldBackWaitForEarlierRecords() throws Exception {
        try (Rig rig = rig()) {
            rig.lines.writeByKey("in", "ann", "", 1_000);
            rig.lines.writeByKey("in", "ann", "", 500_000);

            assertThat(run(rig, "tumbling", "backfill", true))
                    .containsExactly(new WaitingResults(2, false, 61_000, Awaited.EARLIER_RECORDS));
        }
    }

    private Rig rig() {
        Rig rig = new Rig(temp);
        rig.create("other");
        return rig;
    }

    private static Collection<WaitingResults> run(Rig rig, String operator, Object... settings)
            throws InterruptedException {
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> results(builder, builder.stream("in"), operator).to("out"),
                settings);
        catchUp(app);
        app.close();
        return waiting(app);
    }

    private static Collection<WaitingResults> waiting(KafkaStreams app) {
        return app.unwrap(Lifecycle.class)
                .context()
                .metrics()
                .meter()
                .waitingResults()
                .values();
    }

    private static KStream<String, String> results(
            StreamsBuilder builder, KStream<String, String> in, String operator) {
        return switch (operator) {
            case "left join" ->
                in.leftJoin(
                        builder.stream("other"),
                        (left, right) -> "",
                        JoinWindows.ofTimeDifferenceAndGrace(MINUTE, SECOND));
            case "grace join" ->
                in.leftJoin(
                        builder.table(
                                "other",
                                Materialized.<String, String>as(
                                        Stores.persistentVersionedKeyValueStore("rows", Duration.ofHours(1)))),
                        (left, right) -> "",
                        Joined.<String, String, String>as("joined").withGracePeriod(MINUTE));
            default -> counts(in.groupByKey(), operator).toStream().map((key, count) -> KeyValue.pair("", ""));
        };
    }

    private static KTable<?, Long> counts(KGroupedStream<String, String> grouped, String operator) {
        EmitStrategy onClose = EmitStrategy.onWindowClose();
        TimeWindows minutes = TimeWindows.ofSizeAndGrace(MINUTE, SECOND);
        SessionWindows sessions = SessionWindows.ofInactivityGapAndGrace(MINUTE, SECOND);
        return switch (operator) {
            case "tumbling" -> grouped.windowedBy(minutes).emitStrategy(onClose).count();
            case "calendar" ->
                grouped.windowedBy(CalendarWindows.days(ZoneOffset.UTC).withGrace(SECOND))
                        .emitStrategy(onClose)
                        .count();
            case "sliding" ->
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(MINUTE, SECOND.multipliedBy(2)))
                        .emitStrategy(onClose)
                        .count();
            case "session" -> grouped.windowedBy(sessions).emitStrategy(onClose).count();
            case "suppressed windows" ->
                grouped.windowedBy(minutes).count().suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()));
            case "suppressed sessions" ->
                grouped.windowedBy(sessions)
                        .count(Materialized.<String, Long, SessionStore<Bytes, byte[]>>with(null, null)
                                .withCachingDisabled())
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()));
            default ->
                grouped.count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>with(null, null)
                                .withCachingDisabled())
                        .suppress(Suppressed.untilTimeLimit(MINUTE, BufferConfig.unbounded()));
        };
    }
}
