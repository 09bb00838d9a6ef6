package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.runtime.RunBoundaries;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.state.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A recalculation joins each order with the row that the order found at first. An order is written as "id shop day". */
@Timeout(120)
class ReplayedJoinsIT {
    private static final Consumed<String, Order> UNTIMED = Consumed.of(Order.class);
    private static final Consumed<String, Order> ORDERS = UNTIMED.withEventTime(Order::at);
    private static final Consumed<String, Shop> SHOPS = Consumed.of(Shop.class);

    /** The results of {@link #runFourNights}. Order 7 precedes its shop, and never finds it. */
    private static final Map<String, String> PRICES =
            Map.of("1", "a1", "2", "b1", "3", "a2", "4", "b1", "5", "c1", "6", "a2", "8", "d1", "9", "a3");

    @TempDir
    Path directory;

    private Splashdam log;
    private LogClient logClient;
    private String rowOrigin = "source";
    private String orderOrigin = "source";
    private String readerOfOrders = "books-clean";
    private volatile boolean isFailing = true;
    private volatile boolean hasReachedNewPrice;

    record Order(String shop, Instant at) {}

    record Shop(String price, @Nullable Instant at) {}

    @BeforeEach
    void open() throws IOException {
        Files.writeString(directory.resolve("orders.csv"), "id,shop,at\n");
        Files.writeString(directory.resolve("shops.csv"), "id,price,at\n");
        log = Splashdam.open(directory.resolve("data"));
        logClient = Embedded.on(log).unwrap(LogClient.class);
    }

    @AfterEach
    void close() {
        logClient.close();
        log.close();
    }

    @ParameterizedTest
    @CsvSource({"source, source, direct", "source, producer, direct", "source, source, cleaned rows"})
    void replayRepeatsTheJoinsOfEachNight(String rows, String orders, String way) throws Exception {
        rowOrigin = rows;
        orderOrigin = orders;
        PipelineBuilder definition = prices(way);
        runFourNights(definition);
        assertThat(results()).isEqualTo(PRICES);

        recalculate(definition);

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(PRICES);
    }

    @ParameterizedTest
    @CsvSource({
        "producer, source, direct",
        "source, source, mapped",
        "source, source, cleaned orders",
        "source, source, timed orders"
    })
    @Tag("soak")
    void replayRepeatsTheJoinsOfEachNightInFurtherCases(String rows, String orders, String way) throws Exception {
        replayRepeatsTheJoinsOfEachNight(rows, orders, way);
    }

    /** The replay fails behind a commit. A new shop and its backdated order arrive before it continues. */
    @ParameterizedTest
    @CsvSource({"source, false", "source, true"})
    void interruptedReplayRepeatsTheJoins(String rows, boolean beginsAgain) throws Exception {
        rowOrigin = rows;
        PipelineBuilder definition = prices("direct", joined -> toResults(joined.processValues(FailAtOrder5::new)));
        // So many orders take several time slices, and the task commits between them.
        runFourNights(definition, 20_000);
        recalculate(definition);
        FailAtOrder5.isOn = true;
        assertThatThrownBy(() -> run(definition)).hasStackTraceContaining("order 5");
        FailAtOrder5.isOn = false;
        assertThat(results()).containsKey("1").doesNotContainKey("5");
        shops("a a4", "e e1");
        orders("10 e 1", "11 a 2");
        if (beginsAgain) {
            recalculate(definition);
        }

        assertThat(run(definition)).isEmpty();

        assertThat(results())
                .hasSize(PRICES.size() + 2)
                .containsAllEntriesOf(PRICES)
                .containsAllEntriesOf(Map.of("10", "e1", "11", "a4"));
    }

    @ParameterizedTest
    @CsvSource({"producer, false"})
    @Tag("soak")
    void interruptedReplayRepeatsTheJoinsInFurtherCases(String rows, boolean beginsAgain) throws Exception {
        interruptedReplayRepeatsTheJoins(rows, beginsAgain);
    }

    private static final class FailAtOrder5 extends ContextualFixedKeyProcessor<String, String, String> {
        static volatile boolean isOn;

        @Override
        public void process(FixedKeyRecord<String, String> price) {
            if (isOn && price.key().equals("5")) {
                throw new IllegalStateException("The test fails at order 5");
            }
            if (!price.key().startsWith("filler")) {
                context().forward(price);
            }
            context().commit();
        }
    }

    /** The output of the first application stays, with the positions of its records. */
    @ParameterizedTest
    @ValueSource(strings = {"cleaned orders", "timed orders", "cleaned rows"})
    void replayOfTheLastApplicationRepeatsTheJoins(String way) throws Exception {
        runFourNights(prices(way));
        String cleanedId = logClient.topicId("cleaned");

        PipelineBuilder edited = prices(
                way,
                joined -> joined.filter((id, price) -> !price.equals("b1"))
                        .to("results", Produced.with(Serdes.String(), Serdes.String())));
        run(edited.recalculateOnChange());

        assertThat(logClient.topicId("cleaned")).isEqualTo(cleanedId);
        assertThat(results()).isEqualTo(Map.of("1", "a1", "3", "a2", "5", "c1", "6", "a2", "8", "d1", "9", "a3"));
    }

    /** The new shop and its backdated order arrive in the run that replays. Each order is in the window of its day. */
    @Test
    void replayKeepsWindowsOpenForBackdatedOrders() throws Exception {
        PipelineBuilder definition = ordersByDay();
        shops("a a1");
        orders("1 a 1", "1 a 4", "1 a 9");
        run(definition);
        shops("b b1");
        orders("2 b 2", "3 b 2", "4 b 2", "5 b 3");

        recalculate(definition);

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(Map.of("01", "1", "02", "3", "03", "1", "04", "1", "09", "1"));
    }

    /** The row keeps its timestamp, and the boundary follows it. So the partitions keep a logical time that is years after the new orders. */
    @Test
    void runAfterAReplayKeepsWindowsOpenForOrdersBeforeTheBoundary() throws Exception {
        rowOrigin = "producer";
        orderOrigin = "producer";
        PipelineBuilder definition = ordersByDay();
        shops("a a1");
        orders("0 unknown 1");
        run(definition);
        orders("1 a 1", "2 a 1", "3 a 1", "4 a 1", "5 a 1");
        run(definition);
        recalculate(definition);
        run(definition);

        orders("1 a 2", "2 a 2", "3 a 2", "4 a 2", "5 a 2", "1 a 4", "2 a 4", "3 a 4", "4 a 4", "5 a 4");

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(Map.of("01", "5", "02", "5", "04", "5"));
    }

    @Test
    void replayAppliesABlockListFromTheNightOfEachChange() throws Exception {
        rowOrigin = "producer";
        PipelineBuilder definition = definition()
                .application(
                        "match",
                        builder -> byShop(builder, "orders", ORDERS)
                                .leftJoin(builder.table("shops", SHOPS), (id, blocked) -> blocked == null ? id : null)
                                .filter((shop, id) -> id != null)
                                .map((shop, id) -> KeyValue.pair(id, shop))
                                .to("results", Produced.with(Serdes.String(), Serdes.String())));
        orders("1 a 1", "2 b 2");
        run(definition);
        shops("a blocked");
        orders("3 a 3", "4 a 1", "5 b 3");
        run(definition);
        write("shops", "a", null);
        orders("6 a 2");
        run(definition);
        Map<String, String> expected = Map.of("1", "a", "2", "b", "5", "b", "6", "a");
        assertThat(results()).isEqualTo(expected);

        recalculate(definition);
        run(definition);

        assertThat(results()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"source, producer"})
    void replayRepeatsTheJoinsOfAService(String rows, String orders) throws Exception {
        rowOrigin = rows;
        orderOrigin = orders;
        PipelineBuilder definition = prices("direct");
        shops("a a1");
        try (var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            awaitCaughtUp(pipeline);
            orders("1 a 3", "2 a 4", "3 a 4");
            awaitCaughtUp(pipeline);
            shops("c c1", "a a2");
            awaitCaughtUp(pipeline);
            orders("4 c 2", "5 a 5");
            awaitCaughtUp(pipeline);
        }
        shops("a a3");
        if (rows.equals("producer")) {
            // Otherwise the order would precede the row, whose timestamp is later.
            run(definition);
        }
        orders("6 a 6");
        run(definition);
        Map<String, String> expected = Map.of("1", "a1", "2", "a1", "3", "a1", "4", "c1", "5", "a2", "6", "a3");
        assertThat(results()).isEqualTo(expected);

        recalculate(definition);

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"source, source", "producer, producer"})
    @Tag("soak")
    void replayRepeatsTheJoinsOfAServiceInFurtherCases(String rows, String orders) throws Exception {
        replayRepeatsTheJoinsOfAService(rows, orders);
    }

    /** A service never reaches the end of its input, and its producers continue while it is stopped. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void replayRepeatsTheJoinsOfAServiceWhoseProducersContinue(int starts) throws Exception {
        rowOrigin = "producer";
        orderOrigin = "producer";
        PipelineBuilder definition = prices("direct");
        for (int start = 1; start <= starts; start++) {
            try (var pipeline = definition.build(Embedded.on(log))) {
                pipeline.serve();
                awaitCaughtUp(pipeline);
                shops("a live" + start);
                awaitCaughtUp(pipeline);
                orders("live" + start + " a " + start);
                awaitCaughtUp(pipeline);
            }
            shops("a stopped" + start);
            orders("stopped" + start + " a " + start);
        }
        Map<String, String> expected = new HashMap<>(results());
        // The waiting order precedes the waiting row, whose timestamp is later.
        expected.put("stopped" + starts, "live" + starts);
        assertThat(expected).hasSize(2 * starts);

        recalculate(definition);

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void rateThatArrivesOneRunAfterItsOrderIsLate(boolean isVersioned, boolean recalculates) throws Exception {
        var rates = SHOPS.withEventTime(Shop::at);
        PipelineBuilder definition = definition()
                .application(
                        "match",
                        builder -> toResults(join(
                                byShop(builder, "orders", ORDERS),
                                isVersioned
                                        ? builder.table(
                                                "shops",
                                                rates,
                                                Materialized.as(Stores.persistentVersionedKeyValueStore(
                                                        "rates", Duration.ofDays(30))))
                                        : builder.table("shops", rates))));
        if (recalculates) {
            definition.recalculateOnChange();
        } else {
            definition.set("late.records.max.percent", "100");
        }
        shops("a a1 1");
        orders("1 a 3");
        assertThat(run(definition)).isEmpty();

        // These rows change no result.
        shops("a a1 1", "b b1 2", "c c1 2", "d d1 2");
        assertThat(run(definition)).isEmpty();

        shops("a a2 2");
        List<DroppedRecords> reports = run(definition);

        if (recalculates) {
            assertThat(results()).isEqualTo(Map.of("1", "a2"));
        } else {
            assertThat(reports).extracting(DroppedRecords::cause).containsExactly(Cause.LATE_FOR_TABLE);
        }
        shops("a a3 4");
        orders("2 a 4");
        assertThat(run(definition)).isEmpty();
        assertThat(results()).containsEntry("2", "a3");
    }

    /** The task of shop d is far ahead of the other one at the stop. Each order has the price that was set just before it. */
    @Test
    void aStopInMidBacklogLeavesTheOrderOfProducersAlone() throws Exception {
        rowOrigin = "producer";
        orderOrigin = "producer";
        PipelineBuilder definition = definition().application("match", ReplayedJoinsIT::joinSlowly);
        Map<String, String> expected = new HashMap<>();
        try (var prices = TopicWriter.of(log, "shops", Serdes.String(), Serdes.String());
                var orders = TopicWriter.of(log, "orders", Serdes.String(), Serdes.String())) {
            for (int time = 1; time <= 2_000; time++) {
                for (String shop : time % 500 == 0 ? List.of("a", "d") : List.of("a")) {
                    var _ = prices.write(shop, "" + time, 10L * time);
                    var _ = orders.write(shop, shop + time, 10L * time + 1);
                    expected.put(shop + time, "" + time);
                }
            }
        }
        try (var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> results().containsKey("d2000"));
        }
        assertThat(results()).hasSizeLessThan(expected.size());

        run(definition);
        assertThat(results()).isEqualTo(expected);

        recalculate(definition);
        run(definition);
        assertThat(results()).isEqualTo(expected);
    }

    private static void joinSlowly(StreamsBuilder builder) {
        var text = Consumed.with(Serdes.String(), Serdes.String());
        toResults(builder.stream("orders", text)
                .peek((shop, id) -> LockSupport.parkNanos(500_000))
                .join(builder.table("shops", text), KeyValue::pair)
                .map((shop, idAndPrice) -> idAndPrice));
    }

    /** The first application has read the orders when the second one fails, which has not committed their shop. */
    @ParameterizedTest
    @CsvSource({"source, false", "producer, true"})
    void restartKeepsRowsBeforeTheOrdersThatAreOnTheirWay(String rows, boolean recalculates) throws Exception {
        rowOrigin = rows;
        orderOrigin = "producer";
        PipelineBuilder definition = failingAtNewPrice(rows.equals("source") ? ORDERS : UNTIMED);
        shops("a a1", "b b1");
        awaitNextMillisecond();
        orders("0 a 3");
        run(definition);
        shops("a new");
        awaitNextMillisecond();
        orders("1 b 2", "2 a 4");
        assertThatThrownBy(() -> run(definition)).hasStackTraceContaining("the new price");
        assertThat(results()).doesNotContainKey("2");

        isFailing = false;
        shops("a later");
        awaitNextMillisecond();
        orders("3 a 5");
        if (recalculates) {
            recalculate(definition);
        }

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(Map.of("0", "a1", "1", "b1", "2", "new", "3", "later"));
    }

    @ParameterizedTest
    @CsvSource({"source, true", "producer, false"})
    @Tag("soak")
    void restartKeepsRowsBeforeTheOrdersThatAreOnTheirWayInFurtherCases(String rows, boolean recalculates)
            throws Exception {
        restartKeepsRowsBeforeTheOrdersThatAreOnTheirWay(rows, recalculates);
    }

    /** No start has seen the row, and no order is left for the next one. */
    @ParameterizedTest
    @ValueSource(strings = {"source", "producer"})
    void restartKeepsTheRowsOfAServiceBeforeTheOrdersThatAreOnTheirWay(String rows) throws Exception {
        rowOrigin = rows;
        orderOrigin = "producer";
        PipelineBuilder definition = failingAtNewPrice(UNTIMED);
        shops("a a1");
        try (var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            awaitCaughtUp(pipeline);
            shops("a new");
            Awaitility.await().until(() -> hasReachedNewPrice);
            awaitNextMillisecond();
            orders("1 a 1");
            Awaitility.await().until(() -> pipeline.app("match").state() != KafkaStreams.State.RUNNING);
        }
        assertThat(results()).isEmpty();

        isFailing = false;

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(Map.of("1", "new"));
    }

    /** The first sub-topology commits the rows, and the second one fails before it has joined them. */
    @Test
    void restartKeepsBackdatedOrdersBehindTheRowsThatAreOnTheirWay() throws Exception {
        orderOrigin = "producer";
        readerOfOrders = "books-match";
        PipelineBuilder definition = definition().set("exchange", "packed").application("match", builder -> {
            var orders = byShop(builder, "orders", ORDERS);
            var shops = builder.stream("shops", SHOPS)
                    .selectKey((id, shop) -> id.trim())
                    .repartition()
                    .peek((id, shop) -> failIfNew(shop));
            toResults(join(orders, shops.toTable()));
        });
        shops("a a1");
        orders("1 a 4", "2 a 4", "3 a 4", "4 a 4", "5 a 4");
        run(definition);
        shops("a new", "c c1");
        assertThatThrownBy(() -> run(definition)).hasStackTraceContaining("the new price");

        isFailing = false;
        orders("6 a 2", "7 c 2");

        assertThat(run(definition)).isEmpty();
        assertThat(results()).containsAllEntriesOf(Map.of("5", "a1", "6", "new", "7", "c1"));
    }

    /** The producer imports a row with an old timestamp while the service is stopped. No order is on its way. */
    @Test
    void replayKeepsAnImportedRowBehindTheOrdersOfAnEarlierService() throws Exception {
        rowOrigin = "producer";
        PipelineBuilder definition = prices("direct");
        for (int day = 1; day <= 2; day++) {
            long timestampMs = Instant.parse("2020-03-0" + day + "T12:00:00Z").toEpochMilli();
            write("shops", "a", "{\"price\":\"a" + day + "\"}", timestampMs);
            try (var pipeline = definition.build(Embedded.on(log))) {
                pipeline.serve();
                awaitCaughtUp(pipeline);
                orders(day + " a " + (day + 2));
                awaitCaughtUp(pipeline);
            }
        }
        Map<String, String> expected = Map.of("1", "a1", "2", "a2");
        assertThat(results()).isEqualTo(expected);

        recalculate(definition);

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(expected);
    }

    /** Unlike a table, a stream does not come first at equal times. */
    @Test
    void replayKeepsAnOrderBehindTheLastRowOfAStream() throws Exception {
        rowOrigin = "producer";
        PipelineBuilder definition = definition()
                .application(
                        "match",
                        builder -> toResults(join(
                                byShop(builder, "orders", ORDERS),
                                builder.stream("shops", SHOPS)
                                        .filter((id, shop) -> !id.isEmpty())
                                        .toTable())));
        try (var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            awaitCaughtUp(pipeline);
            shops("d d1");
            awaitCaughtUp(pipeline);
            orders("1 d 5");
            awaitCaughtUp(pipeline);
        }

        recalculate(definition);

        assertThat(run(definition)).isEmpty();
        assertThat(results()).isEqualTo(Map.of("1", "d1"));
    }

    /** Another process may already work with the first boundary. A later one would put the rows behind its orders. */
    @Test
    void secondStartWithTheSameRowsRecordsNoBoundary() throws Exception {
        orderOrigin = "producer";
        PipelineBuilder definition = failingAtNewPrice(ORDERS);
        shops("a a1");
        orders("1 a 3");
        run(definition);
        shops("a new");
        assertThatThrownBy(() -> run(definition)).hasStackTraceContaining("the new price");
        Set<String> ofFirstStart = boundariesOfShops();

        isFailing = false;
        run(definition);

        assertThat(boundariesOfShops()).isNotEmpty().isEqualTo(ofFirstStart);
    }

    private Set<String> boundariesOfShops() {
        var records = new PipelineRecords(logClient, "books");
        return RunBoundaries.entriesOf("shops", logClient.topicId("shops"), records).keySet().stream()
                .filter(name -> name.contains("AT_LEAST"))
                .collect(Collectors.toSet());
    }

    /** Returns two applications. The second one fails at the price "new", when the first one has passed on a further order. */
    private PipelineBuilder failingAtNewPrice(Consumed<String, Order> how) {
        return definition()
                .application(
                        "clean",
                        builder -> builder.withTypes(Order.class).stream("orders", how)
                                .selectKey((id, order) -> id.trim())
                                .to("cleaned"))
                .application(
                        "match",
                        builder -> toResults(join(
                                byShop(builder, "cleaned", UNTIMED),
                                builder.stream("shops", SHOPS)
                                        .peek((id, shop) -> failIfNew(shop))
                                        .toTable())));
    }

    private void failIfNew(Shop shop) {
        if (isFailing && shop.price().equals("new")) {
            hasReachedNewPrice = true;
            Awaitility.await().until(() -> {
                var orders = new EndOffsetCheck(readerOfOrders, List.of("orders"), logClient);
                return !orders.isEmpty() && orders.isCommitted();
            });
            throw new IllegalStateException("The test fails at the new price");
        }
    }

    private void runFourNights(PipelineBuilder definition) throws Exception {
        runFourNights(definition, 0);
    }

    /** The third night has only backdated orders. */
    private void runFourNights(PipelineBuilder definition, int fillers) throws Exception {
        shops("a a1", "b b1");
        orders("1 a 1", "2 b 3");
        run(definition);
        shops("a a2");
        orders("3 a 4", "4 b 4");
        orders(IntStream.range(0, fillers)
                .mapToObj(id -> "filler" + id + " b 4")
                .toArray(String[]::new));
        run(definition);
        shops("c c1");
        orders("5 c 2", "6 a 3", "7 d 3");
        run(definition);
        shops("a a3", "d d1");
        orders("8 d 1", "9 a 6");
        run(definition);
    }

    private PipelineBuilder ordersByDay() {
        return prices(
                "direct",
                joined -> joined.groupBy((id, price) -> "all")
                        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofDays(1), Duration.ZERO))
                        .count()
                        .toStream((window, count) ->
                                window.window().startTime().toString().substring(8, 10))
                        .mapValues(count -> Long.toString(count))
                        .to("results", Produced.with(Serdes.String(), Serdes.String())));
    }

    private PipelineBuilder prices(String way) {
        return prices(way, ReplayedJoinsIT::toResults);
    }

    private PipelineBuilder prices(String way, Consumer<KStream<String, String>> end) {
        PipelineBuilder definition = definition();
        switch (way) {
            case "cleaned rows" ->
                definition.application(
                        "clean",
                        builder -> builder.withTypes(Shop.class).stream("shops", SHOPS)
                                .selectKey((id, shop) -> id.trim())
                                .to("cleaned"));
            case "cleaned orders" ->
                definition.application(
                        "clean",
                        builder -> builder.withTypes(Order.class).stream("orders", UNTIMED)
                                .to("cleaned"));
            case "timed orders" ->
                definition.application(
                        "clean",
                        builder -> builder.withTypes(Order.class).stream("orders", ORDERS)
                                .to("cleaned"));
            default -> {}
        }
        return definition.application("match", builder -> {
            var orders = byShop(
                    builder,
                    way.endsWith("orders") ? "cleaned" : "orders",
                    way.equals("timed orders") ? UNTIMED : ORDERS);
            var shops = builder.table(way.equals("cleaned rows") ? "cleaned" : "shops", SHOPS);
            end.accept(join(
                    orders,
                    way.equals("mapped")
                            ? shops.filter((id, shop) -> !shop.price().isEmpty())
                                    .mapValues(shop -> new Shop(shop.price().trim(), null))
                            : shops));
        });
    }

    private PipelineBuilder definition() {
        PipelineBuilder definition = Pipeline.builder("books");
        for (String topic : List.of("orders", "shops")) {
            logClient.createTopicIfAbsent(topic, 3, Map.of("retention.ms", "-1"));
            if ((topic.equals("orders") ? orderOrigin : rowOrigin).equals("source")) {
                definition.source(
                        topic, LogFiles.of(directory.resolve(topic + ".csv")).as(CsvLines.of("id")));
            }
        }
        return definition.topic("results", 1);
    }

    /** Returns the ids of the orders by their shops. */
    private static KStream<String, String> byShop(StreamsBuilder builder, String topic, Consumed<String, Order> how) {
        return builder.withTypes(Order.class, Shop.class).stream(topic, how)
                .map((id, order) -> KeyValue.pair(order.shop(), id));
    }

    /** Returns the prices by the ids of the orders. */
    private static KStream<String, String> join(KStream<String, String> orders, KTable<String, Shop> shops) {
        return orders.join(shops, (id, shop) -> id + " " + shop.price())
                .map((shop, pair) -> KeyValue.pair(pair.split(" ", -1)[0], pair.split(" ", -1)[1]));
    }

    private static void toResults(KStream<String, String> prices) {
        prices.to("results", Produced.with(Serdes.String(), Serdes.String()));
    }

    private void orders(String... orders) throws IOException {
        add("orders", orderOrigin, "shop", orders);
    }

    private void shops(String... shops) throws IOException {
        add("shops", rowOrigin, "price", shops);
    }

    private void add(String topic, String origin, String field, String... records) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String record : records) {
            String[] words = record.split(" ", -1);
            String at = "2020-03-0" + (words.length > 2 ? words[2] : "1") + "T12:00:00Z";
            if (origin.equals("source")) {
                lines.add(words[0] + "," + words[1] + "," + at);
            } else {
                write(topic, words[0], "{\"" + field + "\":\"" + words[1] + "\",\"at\":\"" + at + "\"}");
            }
        }
        Files.write(directory.resolve(topic + ".csv"), lines, StandardOpenOption.APPEND);
    }

    private void write(String topic, String key, @Nullable String value) {
        write(topic, key, value, System.currentTimeMillis());
    }

    private void write(String topic, String key, @Nullable String value, long timestampMs) {
        try (var writer = TopicWriter.of(log, topic, Serdes.String(), Serdes.String())) {
            var _ = writer.write(key, value, timestampMs);
        }
    }

    private List<DroppedRecords> run(PipelineBuilder definition) throws InterruptedException {
        try (var pipeline = definition.build(Embedded.on(log))) {
            pipeline.run();
            return pipeline.app("match").droppedRecords();
        }
    }

    /** Also waits for the next millisecond, so that the timestamps of later records are greater. */
    private static void awaitCaughtUp(Pipeline pipeline) throws InterruptedException {
        assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        awaitNextMillisecond();
    }

    private static void awaitNextMillisecond() {
        long nowMs = System.currentTimeMillis();
        Awaitility.await().until(() -> System.currentTimeMillis() > nowMs);
    }

    private void recalculate(PipelineBuilder definition) throws Exception {
        try (var pipeline = definition.build(Embedded.on(log))) {
            pipeline.recalculate(new RecalculateOptions().all());
        }
    }

    private Map<String, String> results() {
        return CompactedTopic.read(logClient, "results", 0);
    }
}
