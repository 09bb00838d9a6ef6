package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Predicate;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.serde.ImmutableSerde;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the order of time needs a choice or cannot be kept, the application says so instead of giving other results. */
class KeptOrRefusedOrderIT {
    private final Rig rig;

    KeptOrRefusedOrderIT(@TempDir Path temp) {
        rig = new Rig(temp).withoutWait();
        rig.create("rows", "own");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static KTable<String, String> byForeignKey(StreamsBuilder builder) {
        return builder.<String, String>stream("rows")
                .groupByKey()
                .reduce(String::concat)
                .join(builder.<String, String>table("own"), value -> value, String::concat);
    }

    @Test
    void foreignKeyJoinSharesItsTasksIfOnlyItsFinalRowsCount() throws Exception {
        catchUp(rig.start(
                Mode.MEMBER, builder -> byForeignKey(builder).toStream().to("out"), "exchange", "packed"));
    }

    @Test
    void observedForeignKeyJoinRunsWithAPackedExchange() throws Exception {
        rig.lines.writeByKey("own", "b", "c", 1);
        rig.lines.writeByKey("rows", "k", "b", 2);
        rig.lines.writeByKey("in", "k", "a", 3);

        rig.start(
                Mode.MEMBER,
                builder -> builder.<String, String>stream("in")
                        .join(byForeignKey(builder), String::concat)
                        .to("out"),
                "exchange",
                "packed");

        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("abc"));
    }

    @Test
    void ownTopicMustNotLeadBackToTasksThatCannotBeSplit() throws Exception {
        expectRefusal(
                builder -> {
                    KStream<String, String> in = builder.stream("in");
                    KStream<String, String> withoutSerde = in.mapValues(String::trim);
                    withoutSerde.mapValues(String::strip).to("own");
                    withoutSerde
                            .join(builder.<String, String>table("own"), String::concat)
                            .to("out");
                },
                "exchange",
                "packed",
                "topic own leads back");
    }

    @Test
    void mergedTopicsWithProducerPartitioningNeedTheSameNumberOfPartitionsBeforeAStore() throws Exception {
        rig.grow("rows", 2);
        expectRefusal(
                builder -> builder.stream("in")
                        .merge(builder.stream("rows", Consumed.as("rows").withProducerPartitioning()))
                        .groupByKey()
                        .count(),
                "exchange",
                "packed",
                "topic in with 1 and topic rows with 2 partitions");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void topicsOfAListOrPatternMayHaveDifferentPartitions(boolean isPattern) throws Exception {
        rig.grow("rows", 2);
        rig.lines.writeByKey("in", "d", "a", 1);
        rig.lines.writeByKey("rows", "d", "b", 2);

        catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> concatenate(
                        isPattern
                                ? builder.stream(Pattern.compile("in|rows"))
                                : builder.stream(List.of("in", "rows")))));

        assertThat(rig.lines.values("out")).endsWith("ab");
    }

    @Test
    void newTopicOfAPatternWithOtherPartitionsReachesTheState() throws Exception {
        rig.create("day-0");
        rig.lines.writeByKey("day-0", "d", "a", 1);
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> concatenate(builder.stream(Pattern.compile("day-.*"))));
        catchUp(app);

        rig.client.createTopic("day-1", 2, Map.of());
        rig.lines.write(new TopicPartition("day-1", 1), "d", "b", 2);
        rig.lines.writeByKey("day-0", "d", "c", 3);

        catchUp(app);
        assertThat(rig.lines.values("out")).endsWith("abc").doesNotContain("b", "ac");
    }

    private static void concatenate(KStream<String, String> in) {
        in.groupByKey().reduce(String::concat).toStream().to("out");
    }

    private void expectRefusal(Consumer<StreamsBuilder> topology, String key, String value, String text)
            throws InterruptedException {
        assertThatThrownBy(() -> rig.start(Mode.MEMBER, topology, key, value))
                .hasMessageContainingAll(text, "processing.order=arrival");

        catchUp(rig.start(Mode.MEMBER, topology, key, value, "processing.order", "arrival"));
    }

    @Test
    void chosenTopicIsNewInputForItsReader() throws Exception {
        rig.lines.writeByKey("in", "k", "own", 1);
        rig.lines.writeByKey("in", "k", "own", 2);

        rig.start(Mode.EMBEDDED, builder -> {
            builder.<String, String>stream("in").to((key, value, context) -> value);
            builder.<String, String>stream("own")
                    .groupByKey()
                    .reduce(String::concat)
                    .toStream()
                    .to("out");
        });

        Rig.eventually(() -> assertThat(rig.lines.values("out")).endsWith("ownown"));
    }

    @Test
    void chosenTopicIsAllowedInTheOrderOfArrival() throws Exception {
        rig.lines.writeByKey("in", "k", "own", 1);
        catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> {
                    builder.stream("in", Consumed.<String, String>as("marked").withWatermarks(Watermarks.ascending()))
                            .to((key, value, context) -> value);
                    builder.<String, String>stream("own").groupByKey().reduce(String::concat);
                },
                "processing.order",
                "arrival"));

        assertThat(rig.lines.values("own")).containsExactly("own");
    }

    @Test
    void standbyReportsTheEndOfTheInputOnlyWhenTheWindowsAreClosed(@TempDir Path other) throws Exception {
        rig.withDefaultExchange();
        Consumer<StreamsBuilder> topology = builder -> builder.<String, String>stream("in")
                .leftJoin(byForeignKey(builder), (value, row) -> value)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(String::concat)
                .toStream((key, value) -> key.key())
                .to("out");
        rig.lines.writeByKey("in", "k", "a", 1);
        try (KafkaStreams first = rig.start(Mode.STANDALONE, topology)) {
            // Later starts keep its local exchange.
            catchUp(first);
        }
        KafkaStreams active = rig.start(Mode.MEMBER, topology);
        catchUp(active);
        KafkaStreams standby = rig.start(Mode.MEMBER, topology, "state.dir", other.toString());
        catchUp(standby);

        assertThat(standby.endInput(Duration.ofMillis(100))).isFalse();
        assertThat(active.endInput(Rig.TIMEOUT)).isTrue();
        assertThat(standby.endInput(Rig.TIMEOUT)).isTrue();

        rig.lines.writeByKey("in", "k", "b", 60_000);
        catchUp(active);
        active.close();
        assertThat(standby.endInput(Rig.TIMEOUT)).isTrue();
        Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("a", "b"));
    }

    @Test
    void secondInstanceWithALocalExchangeStandsByIfNoTransactionFencesTheFirst(@TempDir Path other) throws Exception {
        String guarantee = "processing.guarantee";
        KafkaStreams first = rig.start(Mode.STANDALONE, Rig::copy, guarantee, "at_least_once");
        catchUp(first);
        KafkaStreams second =
                rig.start(Mode.STANDALONE, Rig::copy, guarantee, "at_least_once", "state.dir", other.toString());
        catchUp(second);

        rig.lines.writeByKey("in", "k", "a", 1);
        catchUp(first);
        first.close();
        rig.lines.writeByKey("in", "k", "b", 2);
        catchUp(second);

        assertThat(rig.lines.values("out")).containsExactly("a", "b");
    }

    @Test
    void recordNeverMeetsItsOwnResultsHoweverLargeTheyAre() throws Exception {
        rig.lines.writeByKey("in", "k", "1000", 1);
        rig.lines.writeByKey("in", "k", "1", 2);
        String large = "x".repeat(10_000);
        Consumer<StreamsBuilder> topology = builder -> {
            KStream<String, String> in = builder.stream("in");
            KTable<String, String> totals = in.flatMapValues(
                            count -> Collections.nCopies(Integer.parseInt(count), large))
                    .groupBy((key, value) -> key)
                    .aggregate(() -> "0", (key, value, total) -> "" + (Long.parseLong(total) + value.length()));
            in.leftJoin(totals, (count, total) -> count + " after " + total).to("out");
        };

        catchUp(rig.start(Mode.EMBEDDED, topology));

        assertThat(rig.lines.values("out")).containsExactly("1000 after null", "1 after 10000000");
    }

    /** The value of a record is the duration of its call in milliseconds. */
    private static KStream<String, String> called(KStream<String, String> stream) {
        return stream.mapAsync(
                (key, ms, call) -> new CompletableFuture<String>()
                        .completeOnTimeout(ms, Long.parseLong(ms), TimeUnit.MILLISECONDS),
                Async.ordered());
    }

    @Test
    void commitContainsTheResultsOfARecordThatADelayReleasesIntoACycle() throws Exception {
        rig.lines.writeByKey("in", "k", "0", 1);
        rig.lines.writeByKey("in", "k", "2000", 2);
        rig.create("joined");

        rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> delayed = called(builder.stream("in"))
                    .repartition()
                    .delayUntil((key, ms) -> Instant.now().plusMillis(200));
            KTable<String, String> last = delayed.groupBy((key, value) -> key).reduce((one, two) -> two);
            delayed.leftJoin(last, (value, row) -> value).to("joined");
            last.toStream().to("out");
        });

        Rig.eventually(() -> assertThat(rig.lines.values("joined")).contains("0"));
        assertThat(rig.lines.values("out")).contains("0");
    }

    @Test
    void endOfTheInputDoesNotMeetItsOwnResultsHoweverSlowItsCallsAre() throws Exception {
        rig.lines.writeByKey("in", "k", "v", 1);
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> called = called(builder.<String, String>table("in")
                    .suppress(Suppressed.untilTimeLimit(Duration.ofHours(1), Suppressed.BufferConfig.unbounded()))
                    .toStream()
                    .flatMapValues(value -> List.of("0", "300")));
            KTable<String, String> last = called.groupBy((key, value) -> key).reduce((one, two) -> two);
            called.leftJoin(last, (value, row) -> value + " after " + row).to("out");
        });
        catchUp(app);

        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();

        assertThat(rig.lines.values("out")).containsExactly("0 after null", "300 after null");
    }

    @Test
    void recordWhoseResultsDoNotFitIntoACycleStopsTheApplication() throws Exception {
        rig.lines.writeByKey("in", "k", "v", 1);
        List<String> tooMany =
                Collections.nCopies((int) (Runtime.getRuntime().maxMemory() / 80_000) + 1, "x".repeat(10_000));

        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = builder.stream("in");
            KTable<String, String> last = in.flatMapValues(value -> tooMany)
                    .groupBy((key, value) -> key)
                    .reduce((one, two) -> two);
            in.leftJoin(last, (value, row) -> value).to("out");
        });

        assertThat(Rig.failureOf(app)).hasMessageContainingAll("Topic in", "offset 0", "Increase -Xmx");
        assertThat(rig.lines.values("out")).isEmpty();
    }

    @Test
    void limitOfACycleCountsTheBytesOfImmutableValues() throws Exception {
        rig.lines.writeByKey("in", "k", "v", 1);
        rig.lines.writeByKey("in", "k", "v", 2);
        // If the first value were the sample for the others, they would exceed an eighth of the heap.
        List<Text> texts = new ArrayList<>(Collections.nCopies(30, new Text(List.of("x"))));
        texts.set(0, new Text(List.of("x".repeat((int) (Runtime.getRuntime().maxMemory() / 500)))));
        Serde<Text> immutable = ImmutableSerde.of(JsonSerde.of(Text.class));

        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> in = builder.stream("in");
            KTable<String, String> last = in.flatMapValues(value -> texts)
                    .groupBy((key, text) -> key, Grouped.with(Serdes.String(), immutable))
                    .aggregate(() -> "", (key, text, before) -> text.words().get(0));
            in.leftJoin(last, (value, word) -> "" + word).to("out");
        }));

        assertThat(rig.lines.values("out")).containsExactly("null", "x");
    }

    record Text(List<String> words) {}

    @Test
    void onlyALocalExchangeKeepsAnApplicationFromWaitingForTheResponsesOfAnother() {
        StreamsBuilder client = new StreamsBuilder();
        KStream<String, String> in = client.stream("in");
        in.to("requests");
        in.repartition()
                .join(client.<String, String>table("responses"), String::concat)
                .to("out");
        StreamsBuilder server = new StreamsBuilder();
        server.stream("requests").repartition().to("responses");
        var both = List.of(
                new OrderedApplication("client", client.build().unwrap(ProcessorTopology.class), false),
                new OrderedApplication("server", server.build().unwrap(ProcessorTopology.class), false));

        assertThat(new OrderPlan("client", true, both).conflicts()).hasSize(1);
        assertThat(new OrderPlan("client", false, both).conflicts()).isEmpty();
        assertThat(new OrderPlan("server", true, both).conflicts()).isEmpty();
    }

    @Test
    void timestampInTheFutureDoesNotEndTheGracePeriodOfAJoinWithATable() throws Exception {
        rig.create("prices");
        rig.lines.writeByKey("in", "other", "future", System.currentTimeMillis() + 600_000);
        rig.lines.writeByKey("in", "k", "order", 100);
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("in")
                        .join(
                                builder.table(
                                        "prices",
                                        Materialized.<String, String>as(
                                                Stores.persistentVersionedKeyValueStore("prices", Duration.ofDays(1)))),
                                String::concat,
                                Joined.<String, String, String>as("priced").withGracePeriod(Duration.ofMillis(50)))
                        .to("out"),
                "timestamp.ahead.max.ms",
                0);
        catchUp(app);

        rig.lines.writeByKey("prices", "k", "@5", 90);
        rig.lines.writeByKey("in", "k", "next", 200);
        catchUp(app);

        assertThat(rig.lines.values("out")).containsExactly("order@5");
    }

    private static void finalMinutes(KStream<String, String> in) {
        in.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(String::concat)
                .toStream((key, value) -> key.key())
                .to("out");
    }

    @Test
    void windowsThatAWatermarkHasKeptOpenSurviveARestartWithoutIt() throws Exception {
        rig.lines.writeByKey("in", "k", "a", 1);
        rig.lines.writeByKey("in", "k", "b", 600_000);
        Consumed<String, String> plain = Consumed.as("source");
        Watermarks behind = Watermarks.outOfOrderness(Duration.ofHours(1));
        try (KafkaStreams app =
                rig.start(Mode.EMBEDDED, builder -> finalMinutes(builder.stream("in", plain.withWatermarks(behind))))) {
            catchUp(app);
        }

        rig.lines.writeByKey("in", "k", "c", 900_000);
        catchUp(rig.start(
                Mode.EMBEDDED, builder -> finalMinutes(builder.stream("in", plain)), "statestore.cache.max.bytes", 0));

        assertThat(rig.lines.values("out")).containsExactly("a", "b");
    }

    @Test
    void recordMeetsTheSameRowBeforeAndBehindACall() throws Exception {
        for (int i = 0; i < 3; i++) {
            rig.lines.writeByKey("rows", "k", "" + i, i);
            rig.lines.writeByKey("in", "k", "v", i);
        }
        Executor later = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KTable<String, String> rows = builder.table("rows");
            builder.<String, String>stream("in")
                    .join(rows, String::concat)
                    .<String>mapAsync(
                            (key, value, call) -> CompletableFuture.supplyAsync(() -> value, later), Async.ordered())
                    .join(rows, String::concat)
                    .to("out");
        }));

        assertThat(rig.lines.values("out")).containsExactly("v00", "v11", "v22");
    }

    @ParameterizedTest
    @ValueSource(strings = {"filter", "split", "flatMap", "flatMapValues", "to", "topic"})
    void operatorThatSelectsUpdatesSeesEachOfThemInABacklog(String operator) throws Exception {
        List.of("10", "-30", "50").forEach(amount -> rig.lines.writeByKey("in", "k", amount, 1));
        Predicate<String, String> isNegative = (key, balance) -> balance.startsWith("-");

        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> balances = builder.<String, String>stream("in")
                    .groupByKey()
                    .reduce((sum, amount) -> "" + (Long.parseLong(sum) + Long.parseLong(amount)))
                    .toStream();
            switch (operator) {
                case "filter" -> balances.filter(isNegative).to("out");
                case "split" -> balances.split().branch(isNegative, Branched.withConsumer(some -> some.to("out")));
                case "flatMap" ->
                    balances.flatMap((key, sum) ->
                                    Collections.nCopies(isNegative.test(key, sum) ? 1 : 0, KeyValue.pair(key, sum)))
                            .to("out");
                case "flatMapValues" ->
                    balances.flatMapValues((key, sum) -> Collections.nCopies(isNegative.test(key, sum) ? 1 : 0, sum))
                            .to("out");
                case "to" -> balances.to((key, sum, context) -> isNegative.test(key, sum) ? "out" : "own");
                default -> {
                    balances.to("own");
                    builder.<String, String>stream("own").filter(isNegative).to("out");
                }
            }
        }));

        assertThat(rig.lines.values("out")).containsExactly("-20");
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "selectKey", "partitioner", "global join"})
    void operatorThatRoutesUpdatesByValueSeesEachOfThemInABacklog(String operator) throws Exception {
        rig.grow("in", 2);
        rig.lines.writeByKey("rows", "ab", "!", 0);
        for (String key : List.of("a", "d")) {
            List.of("a", "b", "c").forEach(letter -> rig.lines.writeByKey("in", key, letter, 1));
        }
        StreamPartitioner<String, String> onlyAb =
                (topic, key, word, count) -> Optional.of(word.equals("ab") ? Set.of(0) : Set.of());

        catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KStream<String, String> words = builder.<String, String>stream("in")
                    .groupByKey()
                    .reduce(String::concat)
                    .toStream();
            switch (operator) {
                case "map" ->
                    words.map((key, word) -> KeyValue.pair(word, word)).to("out");
                case "selectKey" -> words.selectKey((key, word) -> word).to("out");
                case "partitioner" -> words.to("out", Produced.streamPartitioner(onlyAb));
                default ->
                    words.join(builder.globalTable("rows"), (key, word) -> word, (word, row) -> word)
                            .to("out");
            }
        }));

        assertThat(rig.lines.values("out")).filteredOn("ab"::equals).hasSize(2);
    }

    @Test
    void joinDeletesARowThatBothTablesDeleteInOneCommit() throws Exception {
        Consumer<StreamsBuilder> topology = builder -> present(builder, "in")
                .join(present(builder, "rows"), String::concat)
                .toStream()
                .mapValues(value -> "" + value)
                .to("out");

        for (String value : List.of("a", "deleted")) {
            rig.lines.writeByKey("in", "k", value, 1);
            rig.lines.writeByKey("rows", "k", value, 1);
            try (KafkaStreams app = rig.start(Mode.EMBEDDED, topology, "commit.interval.ms", 1_000)) {
                catchUp(app);
            }
        }

        assertThat(rig.lines.values("out")).startsWith("aa").endsWith("null");
    }

    private static KTable<String, String> present(StreamsBuilder builder, String topic) {
        return builder.<String, String>table(topic).filter((key, value) -> !value.equals("deleted"));
    }
}
