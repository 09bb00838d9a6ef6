package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs deduplication, rankings and calendar windows on a broker, and changes them between runs. */
class PipelineOperatorsIT {
    private static final CalendarWindows DAYS = CalendarWindows.days(ZoneId.of("Europe/Berlin"));
    private static final long START_MS = Instant.parse("2026-03-27T23:00:00Z").toEpochMilli();

    private final Rig rig;
    private final Path restored;

    PipelineOperatorsIT(@TempDir Path temp) {
        rig = new Rig(temp);
        restored = temp.resolve("restored");
        rig.client.createTopic("wide", 4, Map.of());
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void run(Consumer<StreamsBuilder> topology, Object... more) throws InterruptedException {
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, topology, more)) {
            Rig.catchUp(app);
        }
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "MEMBER, false", "MEMBER, true"})
    void finalRankingsNeedNoFurtherWindow(Mode mode, boolean hasWatermarks, @TempDir Path second) {
        // The last day has only two hours. Each record has a duplicate under another key.
        for (int minute = 0; minute < 49 * 60; minute += 3) {
            rig.lines.writeByKey("wide", "k" + minute / 3 % 20, "" + minute, START_MS + minute * 60_000L);
            rig.lines.writeByKey("wide", "copy" + minute, "" + minute, START_MS + minute * 60_000L + 1);
        }
        Consumed<String, String> plain = Consumed.with(null, null);
        Consumer<StreamsBuilder> topology = builder -> builder.stream(
                        "wide", hasWatermarks ? plain.withWatermarks(Watermarks.outOfOrderness(Duration.ZERO)) : plain)
                .deduplicate((key, value) -> value, Duration.ofMinutes(1))
                .groupByKey()
                .windowedBy(DAYS.withGrace(Duration.ofMinutes(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .topPerWindow(100, (key, count) -> "all", Comparator.naturalOrder())
                .toStream()
                .map((day, rows) -> KeyValue.pair(
                        "",
                        DAYS.dateOf(day.window()) + " " + rows.size() + " "
                                + rows.get(0).value()))
                .to("out");
        rig.start(mode, topology);
        if (mode == Mode.MEMBER) {
            rig.start(mode, topology, "state.dir", second.toString());
        }
        Rig.eventually(
                () -> assertThat(rig.lines.values("out")).containsExactly("2026-03-28 20 24", "2026-03-29 20 23"));
    }

    @Test
    void declaredTypesReplaceAllSerdes() throws Exception {
        record Group(int number) {}
        Stream.of("10", "9", "9", "100").forEach(key -> rig.lines.writeByKey("wide", key, "v", START_MS));
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.withTypes(Group.class).stream("wide", Consumed.of(String.class))
                        .selectKey((key, value) -> Long.valueOf(key))
                        .deduplicate(Duration.ZERO)
                        .groupByKey()
                        .windowedBy(DAYS)
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .topPerWindow(2, (key, count) -> new Group(1), Comparator.naturalOrder())
                        .toStream()
                        .flatMapValues(rows -> rows)
                        .repartition()
                        .filter((day, row) ->
                                day.window().end() == row.key().window().end())
                        .to("out"));
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        assertThat(rig.lines.values("out"))
                .containsExactly("{\"rank\":1,\"key\":9,\"value\":1}", "{\"rank\":2,\"key\":10,\"value\":1}");
    }

    private static Consumer<StreamsBuilder> top(int n, Comparator<String> order, String store) {
        return builder -> builder.<String, String>table("wide", Materialized.as("table"))
                .top(n, (key, value) -> "all", order, Materialized.as(store))
                .toStream()
                .mapValues(rows -> rows.stream().map(Ranked::value).collect(Collectors.joining()))
                .to("out");
    }

    @Test
    void aRankingCanBeAddedResizedAndReordered() throws Exception {
        Stream.of("b", "c", "d", "e", "f").forEach(key -> rig.lines.writeByKey("wide", key, key));
        run(builder -> builder.table("wide", Materialized.as("table")));
        run(top(2, Comparator.naturalOrder(), "top"));
        assertThat(rig.lines.values("out")).endsWith("fe");

        rig.lines.writeByKey("wide", "a", "a");
        run(top(3, Comparator.naturalOrder(), "top"));
        assertThat(rig.lines.values("out")).endsWith("fed");

        run(top(3, Comparator.reverseOrder(), "bottom"), "state.changes.allow", "bottom,bottom-rows");
        assertThat(rig.lines.values("out")).endsWith("abc");
    }

    @Test
    void anotherComparatorAppliesWithTheNextUpdateAndARestartAloneForwardsNothing() throws Exception {
        "qwertyuiopasdfghjklzxcvb".chars().mapToObj(Character::toString).forEach(this::put);
        run(top(3, Comparator.naturalOrder(), "top"));
        List<String> before = rig.lines.values("out");
        put("m");
        run(top(3, Comparator.naturalOrder(), "top"));
        assertThat(rig.lines.values("out")).isEqualTo(before).endsWith("zyx");

        put("n");
        run(top(3, Comparator.reverseOrder(), "top"));
        assertThat(rig.lines.values("out")).endsWith("abc");

        rig.lines.writeByKey("wide", "b", "z");
        run(top(3, Comparator.reverseOrder(), "top"));
        assertThat(rig.lines.values("out")).endsWith("acd");
    }

    private void put(String letter) {
        rig.lines.writeByKey("wide", letter, letter);
    }

    @Test
    void anIdAndItsRecordShareATransactionEvenWithAtLeastOnce() throws Exception {
        rig.lines.writeByKey("in", "k", "v");
        KafkaStreams app = rig.start(
                Mode.MEMBER,
                builder -> builder.stream("in").deduplicate(Duration.ZERO).to("out"),
                "processing.guarantee",
                "at_least_once");
        Rig.catchUp(app);
        Rig.eventually(() -> assertThat(rig.client.endOffset("out", 0))
                .as("the record and its transaction marker")
                .isEqualTo(2));
    }

    @Test
    void idsAreRememberedWhenThePeriodChanges() throws Exception {
        for (int hours : new int[] {1, 24, 2}) {
            rig.lines.writeByKey("wide", "k" + hours, "id", START_MS + hours);
            run(
                    builder -> builder.stream("wide")
                            .deduplicate((key, value) -> value, Duration.ofHours(hours))
                            .to("out"),
                    "default.dsl.store",
                    "rocksDB");
        }
        assertThat(rig.lines.values("out")).containsExactly("id");
    }

    @Test
    void equalDecimalsAreOneIdAlsoAfterARestart() throws Exception {
        for (String amounts : List.of("1.0 1.00 1 2.50 100", "1.0 1.000 2.5 1E+2 3")) {
            Stream.of(amounts.split(" ")).forEach(amount -> rig.lines.writeByKey("wide", "k", amount, START_MS));
            run(PipelineOperatorsIT::deduplicateAmounts);
        }

        assertThat(rig.lines.values("out")).containsExactly("1.0", "2.50", "100", "3");
    }

    @Test
    void aStoreWithTheDigestsOfUnchangedDecimalsKeepsThem() throws Exception {
        rig.lines.writeByKey("wide", "k", "1.0", START_MS);
        // With this order, the planner records nothing, as in earlier releases.
        run(PipelineOperatorsIT::deduplicateAmounts, "processing.order", "arrival");
        rig.lines.writeByKey("wide", "k", "1.0", START_MS);

        run(PipelineOperatorsIT::deduplicateAmounts);

        assertThat(rig.lines.values("out")).containsExactly("1.0");
    }

    private static void deduplicateAmounts(StreamsBuilder builder) {
        builder.<String, String>stream("wide")
                .deduplicate((key, amount) -> List.of(key, new BigDecimal(amount)), Duration.ofHours(1))
                .to("out");
    }

    @Test
    void anotherTimeZoneIsRefused() throws Exception {
        rig.lines.writeByKey("wide", "k", "v", START_MS);
        run(builder -> builder.stream("wide").groupByKey().windowedBy(DAYS).count());
        CalendarWindows other = CalendarWindows.days(ZoneId.of("Asia/Tokyo"));
        assertThatThrownBy(() -> run(builder ->
                        builder.stream("wide").groupByKey().windowedBy(other).count()))
                .hasMessageContaining("from calendar days in Europe/Berlin to calendar days in Asia/Tokyo");
    }

    @ParameterizedTest
    @CsvSource({"10, 70", "70, 10", "10, 10"})
    void idsAreRememberedAfterARestartWithAnotherPeriod(int firstMinutes, int secondMinutes) throws Exception {
        IntFunction<Consumer<StreamsBuilder>> topology = minutes -> builder -> builder.<String, String>stream("wide")
                .deduplicate((key, value) -> value, Duration.ofMinutes(minutes))
                .to("out");
        List<String> expected = new ArrayList<>();
        // Enough ids that the expired ones are dropped before their commit.
        for (int second = 0; second < 12_000; second++) {
            rig.lines.writeByKey("wide", "k", "id" + second, START_MS + second * 1_000L);
            expected.add("id" + second);
        }
        run(topology.apply(firstMinutes));
        // Each copy is nine minutes later than its original, and is followed by a new id.
        for (int second = 12_000; second < 24_000; second += 10) {
            rig.lines.writeByKey("wide", "k", "id" + (second - 540), START_MS + second * 1_000L);
            rig.lines.writeByKey("wide", "k", "id" + second, START_MS + second * 1_000L);
            expected.add("id" + second);
        }
        run(topology.apply(secondMinutes));
        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    @Test
    void sessionsThatAreExtendedBeforeTheirCommitAreLoggedOnce() throws Exception {
        for (int minute = 0; minute < 2_000; minute++) {
            rig.lines.writeByKey("in", "k", "v", START_MS + minute * 60_000L);
            rig.lines.writeByKey("in", "k", "v", START_MS + minute * 60_000L + 1);
        }
        Consumer<StreamsBuilder> topology = builder -> builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofSeconds(10), Duration.ofMinutes(2)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("counts"))
                .toStream()
                .map((window, count) -> KeyValue.pair("", (window.window().start() - START_MS) / 60_000 + "=" + count))
                .to("out");
        run(topology, "commit.interval.ms", 60_000, "commit.idle.interval.ms", 0);
        String changelog = rig.client.cluster().topics().stream()
                .map(topic -> topic.name())
                .filter(name -> name.endsWith("-counts-changelog"))
                .findAny()
                .orElseThrow();
        assertThat(rig.client.endOffset(changelog, 0)).isBetween(2_000L, 2_100L);

        rig.lines.writeByKey("in", "k", "v", START_MS + 1_998 * 60_000L);
        rig.lines.writeByKey("in", "k", "v", START_MS + 3_000 * 60_000L);
        run(topology, "state.dir", restored.toString());
        assertThat(rig.lines.values("out")).hasSize(2_000).endsWith("1997=2", "1998=3", "1999=2");
    }
}
