package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Does what the refusal of a changed topology and docs/guides/changes.md#keeping-the-state recommend, and compares the results. */
class FollowedAdviceIT {
    private static final String ALLOW = "state.changes.allow";
    private static final Duration TEN = Duration.ofSeconds(10);

    private final List<String> results = new CopyOnWriteArrayList<>();
    private final Rig rig;

    FollowedAdviceIT(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** A record is a value and its second. Capitals go to the second input, and a full stop ends the input. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serde          | a1         | b2           | a ab        | same bytes
            grace          | a1 b500    | c2 d501      | a b ac bd   | closed windows
            gap            | a1 b16     | c35          | a b bc      | earlier records
            join windows   | a1 X16     | Y17          | aY          | earlier records
            all updates    | a1 b2 .    | c31 d32      | ab c cd     | end the input
            until close    | a1 b2 .    | c31 d32 .    | ab cd       | end the input
            final sessions | a1 b2 .    | c31 d32 .    | a ab cd     | end the input
            final groups   | a1 b2 .    | c31 d32 .    | 1 1 2       | end the input
            left join      | a1 X2      | b3           | aX bX       | until they are updated
            no suppress    | a1         | b2           | ab          | never forwarded
            no store       | a1         | b2           | a b         | no longer in the topology
            """)
    void confirmationHasTheEffectThatTheRefusalDescribes(
            String change, String first, String second, String expected, String effect) throws Exception {
        run(first, builder -> changed(change, false, builder));
        Function<StreamsBuilder, KStream<?, ?>> next = builder -> changed(change, true, builder);
        String refusal = refusal(next);

        run("", next, ALLOW, confirmation(refusal));
        run(second, next);

        assertThat(String.join(" ", results)).isEqualTo(expected);
        assertThat(refusal).contains(effect, "retention has kept");
    }

    private static KStream<?, ?> changed(String change, boolean isNew, StreamsBuilder builder) {
        KStream<String, String> in = builder.stream("in");
        KGroupedStream<String, String> grouped = in.groupByKey();
        Duration growing = isNew ? TEN.multipliedBy(2) : TEN;
        var windows = grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(TEN));
        Function<Boolean, EmitStrategy> emit =
                isFinal -> isFinal ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        Suppressed<Object> forADay = Suppressed.untilTimeLimit(Duration.ofDays(1), Suppressed.BufferConfig.unbounded())
                .withName("held");
        var untilClose = Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded());
        return switch (change) {
            case "serde" -> {
                Serde<String> own = Serdes.serdeFrom(
                        (topic, text) -> text.getBytes(StandardCharsets.UTF_8),
                        (topic, bytes) -> new String(bytes, StandardCharsets.UTF_8));
                Serde<String> serde = isNew ? own : Serdes.String();
                yield grouped.reduce(String::concat, Materialized.with(serde, serde))
                        .toStream();
            }
            case "grace" ->
                grouped.windowedBy(TimeWindows.ofSizeAndGrace(TEN, Duration.ofHours(isNew ? 1 : 0)))
                        .reduce(String::concat)
                        .toStream();
            case "gap" ->
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(growing))
                        .reduce(String::concat)
                        .toStream();
            case "join windows" ->
                in.join(
                        builder.<String, String>stream("out"),
                        String::concat,
                        JoinWindows.ofTimeDifferenceWithNoGrace(growing));
            case "all updates" ->
                windows.emitStrategy(emit.apply(!isNew)).reduce(String::concat).toStream();
            case "until close" -> {
                var table = windows.reduce(String::concat);
                yield (isNew ? table.suppress(untilClose.withName("held")) : table.suppress(forADay)).toStream();
            }
            case "final sessions" ->
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(TEN))
                        .emitStrategy(emit.apply(isNew))
                        .reduce(String::concat)
                        .toStream();
            case "final groups" -> {
                var table = windows.reduce(String::concat);
                yield countRows(isNew ? table.suppress(untilClose) : table, "rows");
            }
            case "left join" ->
                join(in, builder, isNew, Materialized.as("joined")).toStream();
            case "no suppress" -> {
                var table = grouped.reduce(String::concat);
                yield (isNew ? table : table.suppress(forADay)).toStream();
            }
            default -> isNew ? in : grouped.reduce(String::concat).toStream();
        };
    }

    /** The key has one row in a table, and two windows. */
    @ParameterizedTest
    @CsvSource({
        "left join, store rows;a new name, 1",
        "final results, store rows;a new name, 2",
        "no suppress, suppress is removed, 1"
    })
    void aggregateThatWouldMiscountIsRightWithANewName(String change, String advice, String rows) throws Exception {
        run("a1 X2", builder -> countRows(changedTable(change, false, builder), "rows"));
        assertThat(refusal(builder -> countRows(changedTable(change, true, builder), "rows")))
                .contains(advice.split(";", -1))
                .doesNotContain("rows@");
        Function<StreamsBuilder, KStream<?, ?>> renamed =
                builder -> countRows(changedTable(change, true, builder), "rows2");
        String refusal = refusal(renamed);
        assertThat(refusal).containsPattern(ALLOW + "=\\S*rows2");

        run("b2 c31 .", renamed, ALLOW, confirmation(refusal.substring(refusal.lastIndexOf(ALLOW))));

        assertThat(results).endsWith(rows);
    }

    private static KTable<?, ?> changedTable(String change, boolean isNew, StreamsBuilder builder) {
        KStream<String, String> in = builder.stream("in");
        return switch (change) {
            case "left join" -> join(in, builder, isNew, Materialized.as("joined"));
            case "final results" ->
                in.groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(TEN))
                        .emitStrategy(isNew ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate())
                        .reduce(String::concat);
            default ->
                isNew
                        ? in.toTable()
                        : in.toTable().suppress(Suppressed.untilTimeLimit(TEN, Suppressed.BufferConfig.unbounded()));
        };
    }

    /**
     * A source gives many lines of a file the same timestamp. A repartitioning orders these by partition, and an
     * extractor behind it comes too late.
     */
    @ParameterizedTest
    @CsvSource({"false, 11", "true, 20"})
    void timeIsExtractedBeforeTheFirstRepartitioning(boolean isFollowed, int windows) throws Exception {
        rig.withoutWait();
        rig.client.createTopic("lines", 2, Map.of());
        for (int line = 0; line < 20; line++) {
            rig.lines.writeByKey("lines", line % 2 == 0 ? "a" : "d", "" + line * 3_600_000, 1);
        }
        Consumed<String, String> plain = Consumed.with(Serdes.String(), Serdes.String());
        Consumed<String, String> extracted =
                Consumed.with((record, previous) -> Long.parseLong((String) record.value()));

        try (LogCapture log = new LogCapture()) {
            run("", builder -> {
                builder.stream("lines", isFollowed ? extracted : plain)
                        .repartition(Repartitioned.numberOfPartitions(1))
                        .to("in");
                return builder.stream("in", extracted)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(TEN))
                        .count()
                        .toStream();
            });

            assertThat(results).hasSize(windows);
            assertThat(log.text().contains("before the first repartitioning")).isEqualTo(!isFollowed);
        }
    }

    /** With its old name, the derived table would count the key twice. */
    @Test
    void derivedTableStartsEmptyWithItsTable() throws Exception {
        BiFunction<String, String, Function<StreamsBuilder, KStream<?, ?>>> named = (table, derived) ->
                builder -> countRows(builder.stream("in").groupByKey().count(Materialized.as(table)), derived);
        run("a1", named.apply("counts", "rows"));
        rig.client.deleteTopic("app-counts-changelog");
        assertThat(refusal(named.apply("counts", "rows"))).contains("derived from");

        run("b2", named.apply("counts", "rows2"), ALLOW, "counts,rows2");
        rig.client.deleteTopic("app-rows-changelog");
        run("c3", named.apply("counts", "rows2"));

        assertThat(results).containsExactly("1", "1", "1");
    }

    private static KTable<String, String> join(
            KStream<String, String> in,
            StreamsBuilder builder,
            boolean isLeft,
            Materialized<String, String, KeyValueStore<Bytes, byte[]>> store) {
        KTable<String, String> left = in.toTable();
        KTable<String, String> right = builder.table("out");
        ValueJoiner<String, String, String> both = (one, other) -> one + other;
        return isLeft ? left.leftJoin(right, both, store) : left.join(right, both, store);
    }

    private static KStream<String, Long> countRows(KTable<?, ?> table, String store) {
        return table.groupBy((key, value) -> KeyValue.pair("all", ""), Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as(store))
                .toStream();
    }

    private void run(String input, Function<StreamsBuilder, KStream<?, ?>> topology, Object... settings)
            throws InterruptedException {
        Pattern.compile("(\\w)(\\d+)")
                .matcher(input)
                .results()
                .forEach(record -> rig.lines.writeByKey(
                        record.group(1).matches("[A-Z]") ? "out" : "in",
                        "k",
                        record.group(1),
                        1000 * Long.parseLong(record.group(2))));
        Consumer<StreamsBuilder> observed = builder -> topology.apply(builder)
                .filter((key, value) -> value != null)
                .foreach((key, value) -> results.add("" + value));
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, observed, settings)) {
            Rig.catchUp(app);
            assertThat(!input.endsWith(".") || app.endInput(Rig.TIMEOUT)).isTrue();
        }
    }

    private String refusal(Function<StreamsBuilder, KStream<?, ?>> topology) {
        return assertThatThrownBy(() -> run("", topology)).actual().getMessage();
    }

    private static String confirmation(String refusal) {
        Matcher value = Pattern.compile(ALLOW + "=(\\S+)\n").matcher(refusal);
        assertThat(value.find()).as(refusal).isTrue();
        return value.group(1);
    }
}
