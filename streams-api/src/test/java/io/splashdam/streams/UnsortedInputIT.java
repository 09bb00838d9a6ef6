package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shuffled records give the results of the sorted ones, if they are in the log at the start or arrive in a backfill. */
class UnsortedInputIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final long FIRST_MS = Instant.parse("2026-03-02T00:00:00Z").toEpochMilli();
    private static final List<String> TOPICS = List.of("rides", "payments", "prices");

    @TempDir
    Path temp;

    private record Event(String topic, String key, long timeMs) {}

    private static void operators(StreamsBuilder builder, boolean hasWatermarks) {
        Consumed<String, String> plain = Consumed.with(null, null);
        Consumed<String, String> consumed = hasWatermarks ? plain.withWatermarks(Watermarks.ascending()) : plain;
        KStream<String, String> rides = builder.stream("rides", consumed);
        KGroupedStream<String, String> grouped = rides.groupBy((key, value) -> key + "!");
        EmitStrategy onClose = EmitStrategy.onWindowClose();
        write(
                "tumbling",
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                        .emitStrategy(onClose)
                        .count());
        write(
                "regrouped",
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                        .emitStrategy(onClose)
                        .count()
                        .toStream()
                        .map((key, count) -> KeyValue.pair("all", "minute"))
                        .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                        .windowedBy(TimeWindows.ofSizeAndGrace(MINUTE.multipliedBy(10), MINUTE.multipliedBy(30)))
                        .emitStrategy(onClose)
                        .count());
        write(
                "sliding",
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(MINUTE))
                        .emitStrategy(onClose)
                        .count());
        write(
                "session",
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE))
                        .emitStrategy(onClose)
                        .count());
        write(
                "suppress",
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                        .count()
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())));
        rides.outerJoin(
                        builder.stream("payments", consumed),
                        (ride, payment) -> "paid " + ride + " " + payment,
                        JoinWindows.ofTimeDifferenceWithNoGrace(MINUTE))
                .to("out");
        priced(builder, rides).to("out");
    }

    private static KStream<String, String> priced(StreamsBuilder builder, KStream<String, String> rides) {
        var versions = Stores.persistentVersionedKeyValueStore("prices", MINUTE.multipliedBy(10));
        return rides.leftJoin(
                builder.table("prices", Materialized.<String, String>as(versions)),
                (ride, price) -> "priced " + ride + " " + price,
                Joined.<String, String, String>as("priced").withGracePeriod(MINUTE));
    }

    private static void write(String name, KTable<Windowed<String>, Long> counts) {
        counts.toStream()
                .map((key, count) -> KeyValue.pair(key.key(), name + " " + key + " " + count))
                .to("out");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false"})
    void orderOfABacklogDoesNotMatter(Mode mode, boolean hasWatermarks) throws Exception {
        List<Event> events = sortedEvents();
        List<String> expected = resultsWithoutHolds(events);

        Collections.shuffle(events, new Random(2));
        try (Rig rig = rig("shuffled")) {
            append(rig, events);
            assertThat(end(rig, rig.start(mode, builder -> operators(builder, hasWatermarks))))
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"MEMBER, true"})
    @Tag("soak")
    void orderOfABacklogDoesNotMatterOverTcp(Mode mode, boolean hasWatermarks) throws Exception {
        orderOfABacklogDoesNotMatter(mode, hasWatermarks);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, true", "MEMBER, false"})
    @Tag("soak")
    void orderOfABacklogDoesNotMatterInOtherDeployments(Mode mode, boolean hasWatermarks) throws Exception {
        orderOfABacklogDoesNotMatter(mode, hasWatermarks);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, true, false"})
    void backfillKeepsWindowsOpenAcrossRuns(Mode mode, boolean hasWatermarks, boolean endsInBackfill) throws Exception {
        List<Event> events = sortedEvents();
        List<String> expected = resultsWithoutHolds(events);

        Collections.shuffle(events.subList(0, 880), new Random(2));
        try (Rig rig = rig("shuffled")) {
            Consumer<StreamsBuilder> topology = builder -> operators(builder, hasWatermarks);
            for (List<Event> half : List.of(events.subList(0, 450), events.subList(450, 880))) {
                append(rig, half);
                try (KafkaStreams app = rig.start(mode, topology, "backfill", true)) {
                    catchUp(app);
                    assertThat(app.droppedRecords()).isEmpty();
                }
            }
            if (!endsInBackfill) {
                try (KafkaStreams app = rig.start(mode, topology)) {
                    catchUp(app);
                    assertThat(rig.lines.values("out")).hasSizeGreaterThan(expected.size() * 9 / 10);
                }
            }
            append(rig, events.subList(880, 900));
            assertThat(end(rig, rig.start(mode, topology, "backfill", endsInBackfill)))
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false, true", "EMBEDDED, false, false", "MEMBER, true, true", "MEMBER, false, false"})
    @Tag("soak")
    void backfillKeepsWindowsOpenInOtherDeployments(Mode mode, boolean hasWatermarks, boolean endsInBackfill)
            throws Exception {
        backfillKeepsWindowsOpenAcrossRuns(mode, hasWatermarks, endsInBackfill);
    }

    private static List<Event> sortedEvents() {
        Random random = new Random(1);
        List<Event> events = new ArrayList<>();
        for (long timeMs = FIRST_MS; events.size() < 900; timeMs += 1 + random.nextInt(20_000)) {
            events.add(new Event(TOPICS.get(random.nextInt(3)), "k" + random.nextInt(4), timeMs));
        }
        return events;
    }

    private List<String> resultsWithoutHolds(List<Event> sorted) throws InterruptedException {
        try (Rig rig = rig("sorted")) {
            append(rig, sorted);
            List<String> results =
                    end(rig, rig.start(Mode.EMBEDDED, builder -> operators(builder, false), "late.records.wait.ms", 0));
            assertThat(results).hasSizeGreaterThan(1_000);
            return results;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"window", "session", "suppress", "join", "table"})
    void windowsCloseInStepsWhenTheHoldEnds(String operator) throws Exception {
        int count = 12_000;
        AtomicInteger emitted = new AtomicInteger();
        AtomicInteger committedBeforeLast = new AtomicInteger();
        try (Rig rig = new Rig(temp)) {
            rig.create("rides", "payments", "prices");
            for (int i = count; i > 0; i--) {
                rig.lines.writeByKey("rides", "k" + i, "ride", 10_000L * i);
            }
            Consumer<StreamsBuilder> topology = builder -> holding(builder, operator)
                    .map((key, value) -> {
                        if (emitted.incrementAndGet() == count) {
                            committedBeforeLast.set(rig.lines.values("out").size());
                        }
                        return KeyValue.pair("" + key, "" + value);
                    })
                    .to("out");

            List<String> results = end(rig, rig.start(Mode.EMBEDDED, topology));
            assertThat(results).hasSize(count);
            assertThat(committedBeforeLast).hasValueGreaterThan(count / 2);
        }
    }

    private static KStream<?, ?> holding(StreamsBuilder builder, String operator) {
        KStream<String, String> rides = builder.stream("rides");
        var minutes = rides.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE));
        return switch (operator) {
            case "window" ->
                minutes.emitStrategy(EmitStrategy.onWindowClose()).count().toStream();
            case "session" ->
                rides.groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream();
            case "suppress" ->
                minutes.count()
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        .toStream();
            case "join" ->
                rides.leftJoin(
                        builder.stream("payments"),
                        (ride, payment) -> ride,
                        JoinWindows.ofTimeDifferenceWithNoGrace(MINUTE));
            default -> priced(builder, rides);
        };
    }

    private Rig rig(String name) {
        Rig rig = new Rig(temp.resolve(name), Map.of("group.initial.rebalance.delay.ms", "0"));
        TOPICS.forEach(topic -> rig.client.createTopic(topic, 2, Map.of()));
        return rig;
    }

    private static void append(Rig rig, List<Event> events) {
        events.forEach(each -> rig.lines.writeByKey(each.topic, each.key, "" + each.timeMs, each.timeMs));
    }

    private static List<String> end(Rig rig, KafkaStreams app) throws InterruptedException {
        catchUp(app);
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        app.close();
        return rig.lines.values("out");
    }
}
