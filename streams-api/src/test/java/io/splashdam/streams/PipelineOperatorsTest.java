package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.process.Soak;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.serde.JsonSerde;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests deduplication, rankings and calendar windows in the test driver, with the examples of docs/guides/dsl/README.md. */
class PipelineOperatorsTest {
    private static final Serde<String> TEXT = Serdes.String();
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final CalendarWindows DAYS = CalendarWindows.days(BERLIN);
    private static final Comparator<String> BY_NUMBER = Comparator.comparing(Integer::valueOf);

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = builder.stream("in", Consumed.with(TEXT, TEXT));
    private final List<String> results = new ArrayList<>();
    private TopologyTestDriver driver;

    @AfterEach
    void close() {
        if (driver != null) {
            driver.close();
        }
    }

    private void pipe(String key, String value, long timestampMs) {
        driver = driver == null ? new TopologyTestDriver(builder.build(), TEXT, TEXT, 0) : driver;
        driver.createInputTopic("in", TEXT, TEXT).pipeInput(key, value, timestampMs);
    }

    private void pipe(String key, String time) {
        pipe(key, "v", Instant.parse(time).toEpochMilli());
    }

    private List<String> out() {
        return driver.createOutputTopic("out", Serdes.ByteArray(), TEXT).readValuesToList();
    }

    private int entries(String windowStore) {
        AtomicInteger count = new AtomicInteger();
        try (var all = driver.getWindowStore(windowStore).all()) {
            all.forEachRemaining(entry -> count.incrementAndGet());
        }
        return count.get();
    }

    private static String text(Window window) {
        return DAYS.dateOf(window) + " " + Duration.between(window.startTime(), window.endTime());
    }

    @Test
    void duplicatesLieWithinThePeriodOfAForwardedRecord() {
        in.deduplicate(Duration.ofMillis(10)).to("out");
        for (long timeMs : new long[] {100, 105, 110, 111, 95, 89, 89, 5, 5, 122}) {
            pipe("k", "" + timeMs, timeMs);
        }
        assertThat(out()).containsExactly("100", "111", "89", "5", "122");
    }

    @Test
    void recordsWithoutKeyPassAlsoBehindAKeyChange() {
        in.selectKey((key, value) -> key).deduplicate(Duration.ZERO).to("out");
        Stream.of(null, null, "k", "k").forEach(key -> pipe(key, "" + key, 1));
        assertThat(out()).containsExactly("null", "null", "k");
    }

    @Test
    void idsAreComparedAcrossKeysAndNeedNoSerde() {
        record Id(String text, LocalDate day) {}
        in.deduplicate((key, value) -> value == null ? null : new Id(value, LocalDate.EPOCH), Duration.ofHours(1))
                .foreach((key, value) -> results.add(key + "=" + value));
        pipe("a", "1", 0);
        pipe("b", "1", 1);
        pipe(null, "2", 2);
        pipe("a", "2", 3);
        pipe("a", null, 4);
        pipe("a", null, 4);
        assertThat(results).containsExactly("a=1", "null=2", "a=null", "a=null");
    }

    @Test
    void shortIdsAreRememberedAfterALongOne() {
        in.deduplicate((_, value) -> value, Duration.ofHours(1)).to("out");
        String longId = "x".repeat(100);
        Stream.of("a", longId, "a", longId, "b", "b").forEach(id -> pipe("k", id, 0));
        assertThat(out()).containsExactly("a", longId, "b");
    }

    @Test
    void stateExpires() {
        in.deduplicate(Duration.ofMinutes(1), Held.as("seen"))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count()
                .topPerWindow(2, (key, count) -> "all", Comparator.naturalOrder(), Materialized.as("top"));
        // A store with a cache keeps expired windows up to the size of that cache (docs/internals/design/stores.md).
        driver = new TopologyTestDriver(builder.build(), TEXT, TEXT, 0, TopologyTestDriver.NO_CACHE);
        for (int minute = 0; minute < 100; minute++) {
            pipe("k" + minute, "v", minute * 60_000L);
        }
        assertThat(List.of("seen-store", "top", "top-rows"))
                .allSatisfy(store -> assertThat(entries(store)).isBetween(1, 6));
    }

    @Test
    void theNextRowMovesUp() {
        in.mapValues(value -> value == null ? null : Long.valueOf(value))
                .toTable(Materialized.with(TEXT, Serdes.Long()))
                .top(1, (name, score) -> "all", Comparator.naturalOrder())
                .toStream()
                .to("out");
        pipe("ann", "5", 0);
        pipe("bob", "5", 0);
        pipe("ann", null, 0);
        pipe("bob", null, 0);
        assertThat(out())
                .containsExactly(
                        "[{\"rank\":1,\"key\":\"ann\",\"value\":5}]",
                        "[{\"rank\":1,\"key\":\"bob\",\"value\":5}]",
                        null);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 20})
    void eachChangeOfTheSortedRowsIsForwardedOnce(int n) {
        in.toTable().top(n, (key, value) -> "all", BY_NUMBER).toStream().foreach((group, rows) -> {
            results.add(""
                    + Stream.ofNullable(rows)
                            .flatMap(List::stream)
                            .map(row -> Map.entry(row.key(), row.value()))
                            .toList());
        });
        Random random = new Random(n);
        Map<String, String> table = new TreeMap<>();
        String before = "[]";
        for (int i = 0; i < 2_000; i++) {
            String key = "k" + random.nextInt(50);
            String value = random.nextInt(4) <= i / 250 % 4 ? null : "" + random.nextInt(30);
            table.compute(key, (any, old) -> value);
            results.clear();
            pipe(key, value, i);
            String now = ""
                    + table.entrySet().stream()
                            .sorted(Map.Entry.comparingByValue(BY_NUMBER.reversed()))
                            .limit(n)
                            .toList();
            assertThat(results).as("change %d", i).isEqualTo(now.equals(before) ? List.of() : List.of(now));
            before = now;
        }
    }

    @Test
    void rankingsThatExceedTheirCacheStayRight() {
        Map<String, List<String>> tops = new HashMap<>();
        in.toTable()
                .top(3, (key, value) -> key.substring(0, 1), BY_NUMBER)
                .toStream()
                .foreach((group, rows) ->
                        tops.put(group, rows.stream().map(row -> row.value()).toList()));
        Random random = new Random(1);
        List<Map<String, String>> groups =
                Stream.<Map<String, String>>generate(HashMap::new).limit(4).toList();
        for (int i = 0; i < 1_000; i++) {
            int group = random.nextInt(groups.size());
            String key = group + "k".repeat(2_000) + random.nextInt(50);
            String value = "" + random.nextInt(1_000);
            groups.get(group).put(key, value);
            pipe(key, value, i);
            assertThat(tops.get("" + group))
                    .as("change %d", i)
                    .isEqualTo(groups.get(group).values().stream()
                            .sorted(BY_NUMBER.reversed())
                            .limit(3)
                            .toList());
        }
    }

    @Test
    void deletingTheBestRowOfALargeGroupTakesFewComparisons() {
        AtomicInteger comparisons = new AtomicInteger();
        in.toTable().top(3, (key, value) -> "all", (one, other) -> {
            comparisons.incrementAndGet();
            return BY_NUMBER.compare(one, other);
        });
        for (int i = 0; i < Soak.size(100_000, 5_000); i++) {
            pipe("k" + i, "" + -i, 0);
        }
        for (int i = 0; i < 200; i++) {
            comparisons.set(0);
            pipe("k" + i, null, 0);
            assertThat(comparisons).hasValueBetween(1, 60);
        }
    }

    @Test
    void aRankingDoesNotReadItsRowsForEachComparison() {
        AtomicInteger reads = new AtomicInteger();
        Serde<String> counted = Serdes.serdeFrom(TEXT.serializer(), (topic, bytes) -> {
            reads.incrementAndGet();
            return TEXT.deserializer().deserialize(topic, bytes);
        });
        in.toTable(Materialized.with(TEXT, counted)).top(1, (key, value) -> "all", BY_NUMBER);
        for (int i = 0; i < 500; i++) {
            reads.set(0);
            // Each row rises from the bottom of the heap to its top.
            pipe("k" + i, "" + i, 0);
            assertThat(reads).hasValueBetween(1, 3);
        }
    }

    @Test
    void aFunctionThatChangesARankedValueDoesNotChangeTheRanking() {
        in.mapValues(value -> new byte[] {Byte.parseByte(value)})
                .toTable(Materialized.with(TEXT, Serdes.ByteArray()))
                .top(2, (key, value) -> "all", Comparator.comparing(value -> value[0]))
                .toStream()
                .foreach((group, rows) -> {
                    results.add("" + rows.stream().map(row -> row.value()[0]).toList());
                    rows.forEach(row -> row.value()[0] = 0);
                });
        pipe("ann", "5", 0);
        pipe("bob", "3", 0);
        pipe("cid", "4", 0);
        assertThat(results).containsExactly("[5]", "[5, 3]", "[5, 4]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"emit", "suppress before", "suppress behind"})
    void aFinalRankingIsForwardedOnceWhenItsWindowCloses(String way) {
        var untilClosed = Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded());
        var counts = in.groupBy((key, value) -> key)
                .windowedBy(DAYS.withGrace(Duration.ofHours(1)))
                .emitStrategy(way.equals("emit") ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate())
                .count();
        KTable<Windowed<String>, List<Ranked<Windowed<String>, Long>>> top = (way.endsWith("before")
                        ? counts.suppress(untilClosed)
                        : counts)
                .topPerWindow(1, (key, count) -> "all", Comparator.naturalOrder());
        (way.endsWith("behind") ? top.suppress(untilClosed) : top)
                .toStream((key, rows) ->
                        text(key.window()) + ", " + text(rows.get(0).key().window()))
                .peek((key, rows) -> results.add(key))
                .to("out");
        pipe("a", "2026-03-28T23:00:00Z");
        pipe("b", "2026-03-29T12:00:00Z");
        pipe("a", "2026-03-29T22:59:59Z");
        pipe("b", "2026-03-29T21:59:59Z");
        assertThat(out()).isEmpty();
        pipe("z", "2026-03-29T23:00:00Z");
        assertThat(out()).containsExactly("[{\"rank\":1,\"key\":\"b\",\"value\":2}]");
        assertThat(results).containsExactly("2026-03-29 PT23H, 2026-03-29 PT23H");
    }

    @Test
    void hoppingWindowsAreRankedSeparately() {
        in.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(20)).advanceBy(Duration.ofMillis(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .topPerWindow(1, (key, count) -> "all", Comparator.naturalOrder())
                .toStream()
                .foreach((key, rows) ->
                        results.add(key.window().start() + rows.get(0).key().key()));
        pipe("a", "v", 105);
        pipe("b", "v", 115);
        pipe("z", "v", 200);
        assertThat(results).containsExactly("90a", "100a", "110b");
    }

    @Test
    void sessionsAreRankedOnlyAsATable() {
        var sessions = in.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofHours(1)))
                .count();
        assertThatThrownBy(() -> sessions.topPerWindow(1, (key, count) -> "all", Comparator.naturalOrder()))
                .hasMessageContaining("use top");
        sessions.top(2, (key, count) -> "all", Comparator.naturalOrder())
                .toStream()
                .to("out");
        pipe("a", "v", 1);
        pipe("a", "v", 2);
        assertThat(out()).endsWith("[{\"rank\":1,\"key\":\"a\",\"value\":2}]");
    }

    @Test
    void aDayKeepsItsEndInStoresRepartitioningsAndTopics() {
        Serde<String> json = JsonSerde.of(String.class);
        in.groupByKey(Grouped.with(json, TEXT))
                .windowedBy(DAYS)
                .count(Materialized.as("days"))
                .toStream()
                .repartition()
                .peek((key, count) -> results.add(text(key.window())))
                .to("out");
        pipe("a", "2026-10-25T22:59:59Z");
        try (var all = driver.getWindowStore("days").all()) {
            results.add(text(all.next().key.window()));
        }
        results.add(text(driver.createOutputTopic("out", DAYS.keySerde(json), Serdes.Long())
                .readKeyValue()
                .key
                .window()));
        assertThat(results).hasSize(3).containsOnly("2026-10-25 PT25H");
    }

    @Test
    void weeksBeginOnMondayByDefault() {
        long timeMs = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        assertThat(Stream.of(CalendarWindows.weeks(BERLIN), CalendarWindows.weeks(BERLIN, DayOfWeek.SUNDAY)))
                .map(weeks -> text(weeks.windowOf(timeMs)))
                .containsExactly("2025-12-29 PT168H", "2025-12-28 PT168H");
    }

    @Test
    void calendarWindowDoesNotDependOnEarlierCalls() {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        // At one minute past midnight, the clocks were set back to the day before.
        ZoneId zone = ZoneId.of("America/St_Johns");
        long changeMs = Instant.parse("2006-10-29T02:31:00Z").toEpochMilli();
        CalendarWindows used = CalendarWindows.days(zone);
        for (int i = 0; i < 2_000; i++) {
            long timeMs = changeMs + (random.nextLong(-1L << 30, 1L << 30) >> random.nextInt(16));
            assertThat(used.windowOf(timeMs))
                    .as("-Dseed=%d", seed)
                    .isEqualTo(CalendarWindows.days(zone).windowOf(timeMs));
        }
    }

    @Test
    void daysHaveNeitherGapsNorOverlapsAtAnyChangeOfTheClocks() {
        for (String id : ZoneId.getAvailableZoneIds()) {
            CalendarWindows days = CalendarWindows.days(ZoneId.of(id));
            assertThat(days.windowOf(0).start()).isZero();
            assertThat(ZoneId.of(id).getRules().getTransitions().stream()
                            .map(change -> change.getInstant().toEpochMilli())
                            .filter(timeMs -> timeMs > days.size())
                            .flatMap(timeMs -> Stream.of(timeMs - 1, timeMs)))
                    .as(id)
                    .allMatch(timeMs -> {
                        Window day = days.windowOf(timeMs);
                        return day.start() <= timeMs
                                && timeMs < day.end()
                                && day.end() - day.start() <= days.size()
                                && days.windowOf(day.start()).equals(day)
                                && days.windowOf(day.end()).start() == day.end();
                    });
        }
    }
}
