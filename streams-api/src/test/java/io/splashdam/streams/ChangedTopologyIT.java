package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts an application a second time, with another topology. */
class ChangedTopologyIT {
    private static final String FIRST = "KSTREAM-AGGREGATE-STATE-STORE-0000000001";

    private final Map<String, Object> results = new ConcurrentHashMap<>();
    private Rig rig;
    private Mode mode = Mode.EMBEDDED;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** Writes records with the value 2, and processes them. */
    private void run(int records, Consumer<StreamsBuilder> topology, Object... settings) throws InterruptedException {
        for (int i = 0; i < records; i++) {
            rig.lines.writeByKey("in", "k", "2");
        }
        try (KafkaStreams app = rig.start(mode, topology, settings)) {
            Rig.catchUp(app);
        }
    }

    private String refusal(Consumer<StreamsBuilder> topology, Object... settings) {
        StartFailure refusal = catchThrowableOfType(StartFailure.class, () -> rig.start(mode, topology, settings));
        assertThat(refusal).isNotNull();
        return refusal.getMessage();
    }

    private static String proposed(String setting, String refusal) {
        Matcher value = Pattern.compile(setting + "=(\\S+)\n").matcher(refusal);
        assertThat(value.find()).as(refusal).isTrue();
        return value.group(1);
    }

    private static KStream<String, String> filtered(StreamsBuilder builder, int filters) {
        KStream<String, String> stream = builder.stream("in");
        for (int i = 0; i < filters; i++) {
            stream = stream.filter((key, value) -> true);
        }
        return stream;
    }

    private void count(KStream<String, String> stream, String result, String name) {
        stream.groupByKey().count(Materialized.as(name)).toStream().foreach((key, count) -> results.put(result, count));
    }

    /** Counts, sums, and finds the maximum, in three stores with equal serdes. */
    private Consumer<StreamsBuilder> statistics(int filters, List<String> names) {
        return builder -> {
            var grouped = filtered(builder, filters).groupByKey();
            for (String what : List.of("count", "sum", "max")) {
                Materialized<String, Long, ?> store = names.isEmpty()
                        ? Materialized.with(null, Serdes.Long())
                        : Materialized.<String, Long, StateStore>as(
                                        names.get(List.of("count", "sum", "max").indexOf(what)))
                                .withValueSerde(Serdes.Long());
                grouped.aggregate(
                                () -> 0L,
                                (key, value, before) ->
                                        what.equals("count") ? before + 1 : what.equals("sum") ? before + 2 : 2L,
                                store)
                        .toStream()
                        .foreach((key, value) -> results.put(what, value));
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"1, EMBEDDED, rocksDB", "8, EMBEDDED, rocksDB", "4, MEMBER, in_memory"})
    void furtherFiltersAreRefusedUntilTheStoresGetTheirOldNames(int filters, Mode how, String stores) throws Exception {
        mode = how;
        run(100, statistics(0, List.of()), "default.dsl.store", stores);
        var topics = rig.client.cluster().topics();

        String refusal = refusal(statistics(filters, List.of()), "default.dsl.store", stores);

        assertThat(rig.client.cluster().topics()).hasSameSizeAs(topics);
        assertThat(refusal).contains("aggregate (ChangedTopologyIT.java:").doesNotContain("state.changes.allow");
        run(
                1,
                statistics(filters, List.of()),
                "default.dsl.store",
                stores,
                "state.names",
                proposed("state.names", refusal));
        assertThat(results).isEqualTo(Map.of("count", 101L, "sum", 202L, "max", 2L));
        List<String> names = Pattern.compile("=([A-Z-]+-STORE-\\d+)(?=,|$)")
                .matcher(proposed("state.names", refusal))
                .results()
                .map(each -> each.group(1))
                .sorted(Comparator.comparing(name -> name.replaceAll("\\D", "")))
                .toList();
        run(1, statistics(filters, names), "default.dsl.store", stores);
        assertThat(results).isEqualTo(Map.of("count", 102L, "sum", 204L, "max", 2L));
    }

    @Test
    void namesOfAnEarlierChangeAreReplacedInTheNextProposal() throws Exception {
        run(10, statistics(0, List.of()));
        String first = proposed("state.names", refusal(statistics(1, List.of())));
        run(1, statistics(1, List.of()), "state.names", first);

        assertThatThrownBy(() -> rig.start(mode, statistics(2, List.of()), "state.names", first))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("start without state.names");
        run(1, statistics(2, List.of()), "state.names", proposed("state.names", refusal(statistics(2, List.of()))));

        assertThat(results).containsEntry("count", 12L).containsEntry("sum", 24L);
    }

    @Test
    void storeThatGetsANameKeepsItsDataAndAnotherNameNeedsAConfirmation() throws Exception {
        run(3, builder -> filtered(builder, 0).groupByKey().count());
        Consumer<StreamsBuilder> named = builder -> count(filtered(builder, 0), "count", "counts");

        Consumer<StreamsBuilder> renamed = builder -> count(filtered(builder, 0), "count", "sums");

        run(1, named);
        assertThat(results).containsEntry("count", 4L);

        assertThat(proposed("state.names", refusal(renamed))).isEqualTo("sums=" + FIRST);
        run(1, renamed, "state.names", "sums=" + FIRST);
        assertThat(results).containsEntry("count", 5L);
    }

    @Test
    void removingTheFirstOfTwoEqualStoresIsRefusedAlsoIfTheSecondIsEmpty() throws Exception {
        run(3, builder -> {
            KStream<String, String> stream = filtered(builder, 0);
            stream.groupByKey().count();
            stream.filter((key, value) -> false).groupByKey().count();
        });

        assertThat(refusal(builder -> filtered(builder, 0).groupByKey().count()))
                .contains(
                        "the store of an earlier count is no longer in the topology, or has become the store of count (");
    }

    @Test
    void storeThatIsAddedBeforeAnEqualOneNeedsAName() throws Exception {
        Consumer<StreamsBuilder> named = builder -> {
            KStream<String, String> stream = filtered(builder, 0);
            stream.groupByKey().count(Materialized.as("added"));
            stream.groupByKey().count().toStream().foreach((key, count) -> results.put("old", count));
        };
        run(3, builder -> filtered(builder, 0).groupByKey().count());

        assertThat(refusal(builder -> {
                    KStream<String, String> stream = filtered(builder, 0);
                    stream.groupByKey().count();
                    stream.groupByKey().count();
                }))
                .contains("one of them is new; give that one a name")
                .doesNotContain("state.changes.allow");
        String names = proposed("state.names", refusal(named));
        run(1, named, "state.names", names, "state.changes.allow", "added");

        assertThat(results).containsEntry("old", 4L);
    }

    @Test
    void exchangedStoresOfDifferentTopicsKeepTheirData() throws Exception {
        Function<List<String>, Consumer<StreamsBuilder>> counting =
                topics -> builder -> topics.forEach(topic -> builder.stream(topic)
                        .groupByKey()
                        .count()
                        .toStream()
                        .foreach((key, count) -> results.put(topic, count)));
        run(3, counting.apply(List.of("in", "out")));
        rig.lines.writeByKey("out", "k", "2");

        run(1, counting.apply(List.of("out", "in")));

        assertThat(results).isEqualTo(Map.of("in", 4L, "out", 1L));
    }

    @Test
    void exchangedStoresWithACommonTopicKeepTheirData() throws Exception {
        rig.create("other");
        Function<List<String>, Consumer<StreamsBuilder>> merging =
                topics -> builder -> topics.forEach(topic -> filtered(builder, 0)
                        .merge(builder.stream(topic))
                        .groupByKey()
                        .count()
                        .toStream()
                        .foreach((key, count) -> results.put(topic, count)));
        rig.lines.writeByKey("other", "k", "2");
        run(3, merging.apply(List.of("out", "other")));
        Consumer<StreamsBuilder> exchanged = merging.apply(List.of("other", "out"));

        run(1, exchanged);

        assertThat(results).isEqualTo(Map.of("out", 4L, "other", 5L));
    }

    @Test
    void tableOfANewTopicCanBeJoinedToAProcessedStream() throws Exception {
        run(3, builder -> filtered(builder, 0).foreach((key, value) -> {}));
        rig.lines.writeByKey("out", "k", "row");

        run(
                1,
                builder -> filtered(builder, 0)
                        .leftJoin(builder.table("out"), (value, row) -> value)
                        .foreach((key, value) -> results.put("joined", value)));

        assertThat(results).containsEntry("joined", "2");
    }

    @Test
    void proposedConfirmationsIncludeThoseThatAreStillNeeded() throws Exception {
        run(1, Rig::copy);

        assertThat(refusal(statistics(0, List.of("a", "b", "c")), "state.changes.allow", "b"))
                .contains("state.changes.allow=a,b,c");
    }

    private Consumer<StreamsBuilder> windows(int hours, int graceHours, String name) {
        return builder -> filtered(builder, 0)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(hours), Duration.ofHours(graceHours)))
                .count(Materialized.as(name))
                .toStream()
                .foreach((key, count) -> results.put("count", count));
    }

    @Test
    void otherWindowsNeedAnotherStore() throws Exception {
        run(3, windows(24, 0, "daily"));

        assertThat(refusal(windows(48, 0, "daily")))
                .contains("changed its windows from 86400000 ms to 172800000 ms", "a new name", "splashdam reset")
                .doesNotContain("state.changes.allow");
        assertThat(proposed("state.changes.allow", refusal(windows(48, 0, "two-days"))))
                .isEqualTo("two-days");
        run(1, windows(48, 0, "two-days"), "state.changes.allow", "two-days");
        run(1, windows(48, 0, "two-days"));

        assertThat(results).containsEntry("count", 2L);
        assertThat(refusal(windows(24, 0, "daily"))).contains("a store that was given up earlier");
    }

    private Consumer<StreamsBuilder> bursts(int events) {
        var pattern = io.splashdam.streams.pattern.Pattern.<String>begin("any", value -> true)
                .times(events)
                .within(Duration.ofDays(1));
        return builder -> filtered(builder, 0)
                .groupByKey()
                .match(pattern, match -> match.all().size(), Timed.as("bursts"))
                .foreach((key, size) -> results.put("burst", size));
    }

    @Test
    void anEditedPatternNeedsAConfirmationAndThenSeesTheKeptEvents() throws Exception {
        run(2, bursts(3), "late.records.wait.ms", 0);

        String refusal = refusal(bursts(4));
        assertThat(refusal)
                .contains("changed its pattern from any{3} within PT24H to any{4} within PT24H")
                .contains("sees only those earlier events that the previous one has kept");
        run(2, bursts(4), "late.records.wait.ms", 0, "state.changes.allow", proposed("state.changes.allow", refusal));

        assertThat(results).containsExactly(Map.entry("burst", 4));
    }

    private Consumer<StreamsBuilder> bursts(Predicate<String> condition) {
        var pattern = io.splashdam.streams.pattern.Pattern.begin("any", condition)
                .times(3)
                .within(Duration.ofDays(1));
        return builder -> filtered(builder, 0)
                .groupByKey()
                .match(pattern, match -> String.join(" ", match.all()), Timed.as("bursts"))
                .foreach((key, events) -> results.put(events, key));
    }

    @Test
    void aKeptEventOnWhichAnEditedConditionFailsIsSkippedInsteadOfTheLaterRecords() throws Exception {
        rig.lines.writeByKey("in", "k", "NA");
        run(1, bursts(value -> true), "late.records.wait.ms", 0);

        run(
                2,
                bursts(value -> Integer.parseInt(value) > 0),
                "late.records.wait.ms",
                0,
                "processing.exception.handler",
                "continue");

        assertThat(results).containsExactly(Map.entry("2 2 2", "k"));
    }

    @Test
    void confirmationAppliesToOneChangeOnly() throws Exception {
        run(3, windows(24, 1, "daily"));
        run(1, windows(24, 0, "daily"));
        String accept = proposed("state.changes.allow", refusal(windows(24, 1, "daily")));

        run(1, windows(24, 1, "daily"), "state.changes.allow", accept);
        run(1, windows(24, 1, "daily"), "state.changes.allow", accept);

        assertThat(results).containsEntry("count", 6L);
        assertThat(refusal(windows(24, 2, "daily"), "state.changes.allow", accept))
                .contains("grace.ms");
        assertThatThrownBy(() -> rig.start(mode, windows(24, 1, "daily"), "state.changes.allow", "dayly"))
                .hasMessageContaining("state.changes.allow names dayly");
    }

    @Test
    void windowsBehindARepartitioningDoNotLoseTheOrderOfTheirRecordsUnnoticed() throws Exception {
        Consumer<StreamsBuilder> regrouped = builder -> filtered(builder, 0)
                .groupBy((key, value) -> value)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count(Materialized.as("hourly"));
        run(3, regrouped);

        assertThat(refusal(regrouped, "exchange", "topic"))
                .contains("its exchange from local to topic", "set exchange=local");
    }

    @Test
    void warningStartsAnyway() throws Exception {
        run(3, statistics(0, List.of()));

        run(1, statistics(1, List.of()), "state.changes", "warn");

        assertThat(results).containsEntry("count", 1L);
    }

    @Test
    void firstStoreIsRefusedOnlyIfItsInputHasBeenProcessed() throws Exception {
        run(3, Rig::copy);
        run(0, builder -> {
            Rig.copy(builder);
            count(builder.stream("out"), "copies", "copies");
        });
        Consumer<StreamsBuilder> counting = builder -> count(filtered(builder, 0), "count", "counts");

        assertThat(refusal(counting)).contains("store counts of count (", "would start empty");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            admin.alterConsumerGroupOffsets("app", Map.of(new TopicPartition("in", 0), new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }
        run(0, counting, "state.changes.allow", "copies");

        assertThat(results).containsEntry("count", 2L);
    }

    @Test
    void topicsOfAnotherApplicationAreNotClaimed() throws Exception {
        Consumer<StreamsBuilder> unnamed = builder -> builder.table("in", Materialized.with(null, null))
                .groupBy(KeyValue::pair)
                .count();
        run(1, unnamed, "application.id", "app-b", "exchange", "topic");

        run(1, builder -> builder.stream("in").foreach((key, value) -> results.put("seen", value)));
        run(1, builder -> builder.stream("in").foreach((key, value) -> results.put("seen", value)));

        assertThat(StoreDefinitions.read(Embedded.on(rig.splashdam).unwrap(LogClient.class), "app"))
                .isEmpty();
    }

    @Test
    void patternDoesNotMatchTheMarkerOfAnotherApplicationsReset() throws Exception {
        rig.create("ingest-splashdam-reset");
        rig.lines.writeByKey("ingest-splashdam-reset", "state", "done");

        run(
                1,
                builder ->
                        builder.<String, String>stream(Pattern.compile("in.*")).foreach(results::put));

        assertThat(results).containsOnlyKeys("k");
    }

    @Test
    void changelogsWithoutDefinitionsAreCheckedByTheirNames() throws Exception {
        run(5, statistics(0, List.of()));
        rig.client.deleteTopic("app-store-definitions");

        run(1, statistics(8, List.of()), "state.names", proposed("state.names", refusal(statistics(8, List.of()))));

        assertThat(results).containsEntry("count", 6L).containsEntry("sum", 12L);
    }

    @Test
    void deletedChangelogIsNoticed() throws Exception {
        Consumer<StreamsBuilder> counting = builder -> count(filtered(builder, 0), "count", "counts");
        run(5, counting);
        rig.client.deleteTopic("app-counts-changelog");

        assertThat(refusal(counting)).contains("would start empty");
    }

    /** The position in the files of the first instance is within the new changelog. */
    @Test
    void filesFromBeforeTheDeletionOfAChangelogAreNotUsed(@TempDir Path first) throws Exception {
        Consumer<StreamsBuilder> counting = builder -> count(filtered(builder, 0), "count", "counts");
        run(1, counting, "default.dsl.store", "rocksDB", "state.dir", first.toString());
        rig.client.deleteTopic("app-counts-changelog");
        List.of("a", "b", "c").forEach(key -> rig.lines.writeByKey("in", key, "2"));
        run(0, counting, "state.changes.allow", "counts");

        run(1, counting, "default.dsl.store", "rocksDB", "state.dir", first.toString());

        assertThat(results).containsEntry("count", 1L);
    }

    /** The records stay in their topic, and a later repartitioning with its name gets them after another confirmation. */
    @Test
    void confirmationGivesUpOnlyTheUnreadRecordsOfARepartitionTopic() throws Exception {
        Consumer<StreamsBuilder> first =
                builder -> filtered(builder, 0).repartition().to("out");
        run(1, first, "exchange", "topic");
        rig.lines.writeByKey("app-KSTREAM-REPARTITION-0000000001-repartition", "k", "unread");
        String accept = "state.changes.allow";

        String removed = refusal(Rig::copy, "exchange", "topic");
        run(1, Rig::copy, "exchange", "topic", accept, proposed(accept, removed));
        assertThat(removed).contains("unread records, which would be lost");
        assertThat(rig.lines.values("out")).containsExactly("2", "2");

        String added = refusal(first, "exchange", "topic");
        run(1, first, "exchange", "topic", accept, proposed(accept, added));
        assertThat(added).contains("may be those of another operator");
        assertThat(rig.lines.values("out")).containsExactly("2", "2", "unread", "2");
    }

    @Test
    void movedStoreWithoutAChangelogStartsEmptyAfterItsConfirmation() throws Exception {
        Consumer<StreamsBuilder> first = builder -> filtered(builder, 0)
                .groupByKey()
                .count(Materialized.<String, Long, StateStore>as("counts").withLoggingDisabled())
                .toStream()
                .foreach((key, count) -> results.put("count", count));
        Consumer<StreamsBuilder> moved = builder -> {
            builder.stream("out").foreach((key, value) -> {});
            first.accept(builder);
        };
        run(5, first, "default.dsl.store", "rocksDB");
        String refusal = refusal(moved, "default.dsl.store", "rocksDB");

        run(1, moved, "default.dsl.store", "rocksDB", "state.changes.allow", proposed("state.changes.allow", refusal));
        run(1, moved, "default.dsl.store", "rocksDB");

        assertThat(refusal).contains("would lose the data in its local files");
        assertThat(results).containsEntry("count", 2L);
    }

    @Test
    void unreadRecordsOfARepartitionTopicAreNotLeftBehind() throws Exception {
        run(1, builder -> filtered(builder, 0).repartition().to("out"), "exchange", "topic");
        rig.lines.writeByKey("app-KSTREAM-REPARTITION-0000000001-repartition", "k", "unread");
        Consumer<StreamsBuilder> changed =
                builder -> filtered(builder, 1).repartition().to("out");

        run(0, changed, "exchange", "topic");

        assertThat(rig.lines.values("out")).containsExactly("2", "unread");
    }

    @Test
    void heldRecordsAreNotLeftBehind() throws Exception {
        run(
                1,
                builder -> filtered(builder, 0)
                        .groupByKey()
                        .count(Materialized.as("counts"))
                        .suppress(Suppressed.<String>untilTimeLimit(
                                        Duration.ofDays(1), Suppressed.BufferConfig.unbounded())
                                .withName("held")));

        assertThat(refusal(builder -> count(filtered(builder, 0), "count", "counts")))
                .contains("store held-store", "never forwarded");
    }

    @Test
    void watermarksCanBeAdded() throws Exception {
        run(3, builder -> builder.stream("in").groupByKey().count());

        run(
                1,
                builder -> builder.stream(
                                "in",
                                Consumed.with(Serdes.String(), Serdes.String())
                                        .withWatermarks(Watermarks.outOfOrderness(Duration.ZERO)))
                        .groupByKey()
                        .count()
                        .toStream()
                        .foreach((key, count) -> results.put("count", count)));

        assertThat(results).containsEntry("count", 4L);
    }

    @Test
    void closedWindowsStayClosedWhenTasksAndStoresGetOtherNumbers() throws Exception {
        Consumer<StreamsBuilder> original = builder -> filtered(builder, 0)
                .groupBy((key, value) -> value)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .count()
                .toStream()
                .foreach((key, count) -> results.put("from " + key.window().start(), count));
        Consumer<StreamsBuilder> changed = builder -> {
            builder.stream("out").foreach((key, value) -> {});
            original.accept(builder);
        };
        rig.lines.writeByKey("in", "k", "2", 100);
        run(0, original);

        run(1, changed);

        assertThat(results).containsOnlyKeys("from 100");
    }

    /** The first version of a stored class. */
    record Total(long sum) {}

    /** A later version that cannot read the first one. */
    record Nested(Total sum) {}

    /** A later version that reads the first one too. */
    record Aliased(@JsonAlias("sum") long total) {}

    private static <T> Consumer<StreamsBuilder> totals(Serde<T> serde, T value) {
        return builder -> filtered(builder, 0)
                .groupByKey()
                .aggregate(
                        () -> value,
                        (key, added, before) -> value,
                        Materialized.<String, T, StateStore>as("totals").withValueSerde(serde));
    }

    @Test
    void unreadableEntryStopsTheApplicationWhateverTheHandlersSay() throws Exception {
        run(1, totals(JsonSerde.of(Total.class), new Total(1)));
        Consumer<StreamsBuilder> changed = totals(JsonSerde.of(Nested.class), new Nested(new Total(1)));
        String accept = proposed("state.changes.allow", refusal(changed));
        rig.lines.writeByKey("in", "k", "2");

        KafkaStreams app = rig.start(
                mode,
                changed,
                "state.changes.allow",
                accept,
                "processing.exception.handler",
                "continue",
                "deserialization.exception.handler",
                "continue");

        assertThat(Rig.failureOf(app))
                .hasMessageStartingWith("The store totals of aggregate (ChangedTopologyIT.java:")
                .hasMessageNotContaining("Topic in");

        Consumer<StreamsBuilder> readingBoth = builder -> filtered(builder, 0)
                .groupByKey()
                .aggregate(
                        () -> new Aliased(0),
                        (key, added, before) -> new Aliased(before.total() + 1),
                        Materialized.<String, Aliased, StateStore>as("totals")
                                .withValueSerde(JsonSerde.of(Aliased.class)))
                .toStream()
                .foreach(results::put);
        run(0, readingBoth, "state.changes.allow", proposed("state.changes.allow", refusal(readingBoth)));
        assertThat(results).containsEntry("k", new Aliased(2));
    }

    @Test
    void serdeWithAnotherFormatCannotBeConfirmed() throws Exception {
        run(1, totals(Serdes.Long(), 1L));

        assertThat(refusal(totals(Serdes.Double(), 1.0))).contains("a new name").doesNotContain("state.changes.allow");
    }

    @Test
    void storeThatGetsAChangelogIsSaidToLoseItsData() throws Exception {
        run(
                1,
                builder -> filtered(builder, 0)
                        .groupByKey()
                        .count(Materialized.<String, Long, StateStore>as("counts")
                                .withLoggingDisabled()),
                "default.dsl.store",
                "rocksDB");
        Consumer<StreamsBuilder> logged = builder -> count(filtered(builder, 0), "count", "counts");
        String refusal = refusal(logged, "default.dsl.store", "rocksDB");

        run(1, logged, "default.dsl.store", "rocksDB", "state.changes.allow", proposed("state.changes.allow", refusal));

        assertThat(results).containsEntry("count", 1L);
        assertThat(refusal).contains("would lose the data in its local files");
    }

    @Test
    void generatedNamesCanBeForbiddenInTheSettingsOfTheApplication() {
        assertThatThrownBy(() ->
                        rig.start(mode, statistics(0, List.of()), "ensure.explicit.internal.resource.naming", true))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining(FIRST);
    }
}
