package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunningConnectors;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.state.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Events find the rows without event times that were known at their time, also in later runs and after a reset. */
class RowTimesIT extends SnapshotFixture {
    /** The events are older than the rows, and arrive first. */
    @ParameterizedTest
    @CsvSource({"table, topic", "global, file"})
    void joinFindsTheRowsThatAnotherApplicationHasCleaned(String table, String origin) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        append(orders, 0, 1);
        append(refunds, 0, 100);
        var events = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("raw", LogFiles.of(orders).as(CsvLines.of("id")))
                .topic("raw", 3)
                .application("match", builder -> {
                    var stream = builder.withTypes(Event.class).stream("refunds", events.withEventTime(Event::at));
                    var joined = table.equals("global")
                            ? stream.join(
                                    builder.globalTable("orders", events),
                                    (id, refund) -> id,
                                    (refund, order) -> refund)
                            : stream.join(builder.table("orders", events), (refund, order) -> refund);
                    joined.to("matches");
                })
                .application("clean", builder -> {
                    var clean =
                            builder.withTypes(Event.class).stream("raw", events).selectKey((id, order) -> id.trim());
                    (table.equals("reduced")
                                    ? clean.groupByKey()
                                            .reduce((old, next) -> next)
                                            .toStream()
                                    : clean)
                            .to("orders");
                });
        if (origin.equals("file")) {
            definition.source("refunds", LogFiles.of(refunds).as(CsvLines.of("id")));
        } else {
            try (var log = Splashdam.open(directory.resolve("data"))) {
                write(log, "refunds", 100);
            }
        }

        expectMatches(ORDERS / 100, definition);

        recalculate(definition);
        expectMatches(ORDERS / 100, definition, true);
    }

    @ParameterizedTest
    @CsvSource({"table, file", "reduced, file", "global, topic"})
    @Tag("soak")
    void otherKindsOfTablesFindTheCleanedRows(String table, String origin) throws Exception {
        joinFindsTheRowsThatAnotherApplicationHasCleaned(table, origin);
    }

    /** The second start finds new rows and new events. */
    @ParameterizedTest
    @CsvSource({"join, global, refunds", "two joins, table, refunds", "windows, table, refunds"})
    void joinFindsDerivedRows(String way, String table, String timed) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        var windows = TimeWindows.ofSizeAndGrace(Duration.ofSeconds(1), Duration.ZERO);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("refunds", LogFiles.of(refunds).as(CsvLines.of("id")))
                .source("raw", LogFiles.of(orders).as(CsvLines.of("id")))
                .source("shops", LogFiles.of(orders).as(CsvLines.of("id")))
                .topic("raw", 3)
                .application("match", builder -> {
                    var stream =
                            builder.withTypes(Event.class).stream("refunds", timed.contains("refunds") ? old : plain);
                    KStream<String, Event> joined = switch (table) {
                        case "global" -> stream.join(builder.globalTable("orders", plain), (id, a) -> id, (a, b) -> a);
                        case "table" -> stream.join(builder.table("orders", plain), (a, b) -> a);
                        default ->
                            stream.join(
                                    builder.stream("orders", plain).groupByKey().count(), (a, b) -> a);
                    };
                    joined.to("matches");
                    joined.groupBy((id, refund) -> "all").windowedBy(windows).count();
                })
                .application("derive", builder -> {
                    var raw = builder.withTypes(Event.class).stream("raw", timed.contains("raw") ? old : plain);
                    KStream<String, Event> rows = switch (way) {
                        case "join" -> raw.join(builder.table("shops", plain), (a, b) -> a);
                        case "two joins" ->
                            raw.join(builder.stream("shops", plain).toTable(), (a, b) -> a);
                        default ->
                            raw.groupBy((id, order) -> id.trim())
                                    .windowedBy(windows)
                                    .reduce((a, b) -> b)
                                    .toStream((window, order) -> window.key());
                    };
                    rows.to("orders");
                });
        for (int run = 0; run < 2; run++) {
            append(orders, run * ORDERS, 2);
            append(refunds, run * ORDERS, 100);
            expectMatches(ORDERS / 100, definition);
        }
    }

    @ParameterizedTest
    @CsvSource({"join, table, refunds", "windows, table, raw", "windows, global, raw refunds", "join, aggregate, none"})
    @Tag("soak")
    void otherKindsOfDerivedRowsAreFound(String way, String table, String timed) throws Exception {
        joinFindsDerivedRows(way, table, timed);
    }

    /** Two inputs have event times. The second one is a stream or a table. */
    @ParameterizedTest
    @CsvSource({"derived, stream, true", "derived, stream, false", "derived, table, false", "direct, table, true"})
    void laterStartAddsRowsBeforeSeveralOldInputs(String rows, String second, boolean isEnding) throws Exception {
        Path file = Files.writeString(directory.resolve("all.csv"), "id,at,note\n");
        var source = LogFiles.of(file).as(CsvLines.of("id"));
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", source)
                .source("refunds", source)
                .source("shops", source)
                .topic("orders", 3)
                .application("match", builder -> {
                    var refunds = builder.withTypes(Event.class).stream("refunds", old);
                    var shops = rows.equals("direct")
                            ? builder.table("shops", plain)
                            : builder.stream("shops", plain)
                                    .selectKey((id, shop) -> id.trim())
                                    .toTable();
                    var pairs = second.equals("table")
                            ? refunds.join(builder.table("orders", old), (a, b) -> a)
                            : refunds.join(builder.stream("orders", old), (a, b) -> a, window);
                    pairs.join(shops, (a, b) -> a).to("matches");
                });
        for (int run = 1; run <= 2; run++) {
            append(file, run * ORDERS, 100);
            expectMatches(ORDERS / 100, definition, isEnding);
        }
    }

    /**
     * Each start finds new rows for all shops, a backlog of refunds, and a file of orders. Only the rows of the same start
     * match. A reset must repeat that, and also precedes the second start.
     */
    @ParameterizedTest
    @CsvSource({"direct, true, 3", "two joins, true, 3", "deduplicated, true, 3"})
    void rowsOfAStartPrecedeTheUnreadEvents(String way, boolean hasOrders, int starts) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", LogFiles.of(orders).as(CsvLines.of("id")))
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .source("owners", LogFiles.of(shops).as(CsvLines.of("id")))
                .topic("shops", 3)
                .application("match", builder -> {
                    var refunds = builder.withTypes(Event.class).stream("refunds", hasOrders ? old : plain)
                            .merge(builder.stream("quiet", plain));
                    (hasOrders ? refunds.join(builder.stream("orders", old), (a, b) -> a, window) : refunds)
                            .selectKey((id, refund) -> String.valueOf(Integer.parseInt(id) % ORDERS))
                            .join(shops(builder, way), (refund, shop) -> refund.equals(shop) ? refund : null)
                            .filter((id, refund) -> refund != null)
                            .to("matches");
                });
        for (int first = ORDERS; first <= starts * ORDERS; first += ORDERS) {
            append(orders, first, 100);
            for (int id = 0; id < ORDERS; id += 100) {
                Files.writeString(
                        shops, id + "," + Instant.ofEpochSecond(first + id) + "\n", StandardOpenOption.APPEND);
            }
            try (var log = Splashdam.open(directory.resolve("data"))) {
                write(log, "refunds", first, 100);
                if (first == ORDERS) {
                    write(log, "quiet", 1, ORDERS);
                }
            }
            if (first == 2 * ORDERS) {
                recalculate(definition);
                recalculate(definition);
            }
            expectMatches((first == 2 * ORDERS ? 2 : 1) * ORDERS / 100, definition);
        }

        recalculate(definition);
        expectMatches(starts * ORDERS / 100, definition, true);
    }

    @ParameterizedTest
    @CsvSource({"direct, false, 3", "processor, true, 3"})
    @Tag("soak")
    void otherRowsOfAStartPrecedeTheUnreadEvents(String way, boolean hasOrders, int starts) throws Exception {
        rowsOfAStartPrecedeTheUnreadEvents(way, hasOrders, starts);
    }

    /** The second start finds new shops, and orders for them that are older than those of the first start. */
    @ParameterizedTest
    @ValueSource(strings = {"direct", "two joins"})
    void rowsOfAStartPrecedeEventsThatAreOlderThanTheProcessedOnes(String way) throws Exception {
        var file = Files.writeString(directory.resolve("all.csv"), "id,at,note\n");
        var source = LogFiles.of(file).as(CsvLines.of("id"));
        var old = Consumed.of(Event.class).withEventTime(Event::at);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", source)
                .source("refunds", source)
                .source("shops", source)
                .source("owners", source)
                .application("match", builder -> {
                    var orders = builder.withTypes(Event.class).stream("orders", old);
                    var events = orders.merge(builder.stream("refunds", old));
                    events.groupByKey().count();
                    events.join(shops(builder, way), (event, shop) -> event).to("matches");
                });
        for (int first : List.of(2 * ORDERS, ORDERS)) {
            append(file, first, 100);
            expectMatches(2 * ORDERS / 100, definition, true);
        }
    }

    /** Each round changes all shops, and then adds orders that only these rows match. */
    @Test
    void resetRepeatsTheJoinsWithRowsThatArrivedInAService() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", LogFiles.of(orders).as(CsvLines.of("id")))
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .topic("orders", 3)
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream(
                                        "orders", Consumed.of(Event.class).withEventTime(Event::at))
                                .join(shops(builder, "direct"), (order, shop) -> order.equals(shop) ? order : null)
                                .filter((id, order) -> order != null)
                                .to("matches"));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            for (int day = 1; day <= 2; day++) {
                for (Path file : List.of(shops, orders)) {
                    appendDay(file, day);
                    assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                }
            }

            // The shops of the fourth day must not overtake a backlog of the third.
            pipeline.app().pause();
            var hold = RunningConnectors.of(pipeline).hold();
            for (var next : List.of(Map.entry(shops, 3), Map.entry(orders, 3), Map.entry(shops, 4))) {
                appendDay(next.getKey(), next.getValue());
                Awaitility.await().atMost(Duration.ofMinutes(1)).until(hold.sourcesCaughtUp()::getAsBoolean);
            }
            pipeline.app().resume();
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            assertThat(pipeline.summary().application("match").written()).isEqualTo(10 + 20 + 30);
        }

        recalculate(definition);
        expectMatches(10 + 20 + 30, definition);
    }

    /** New owners arrive while the pipeline runs, and their shops and orders during a stop. */
    @Test
    void rowsOfAStartFollowTheRowsThatTheyLookUp() throws Exception {
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        Path owners = Files.writeString(directory.resolve("owners.csv"), "id,at\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .source("owners", LogFiles.of(owners).as(CsvLines.of("id")))
                .topic("orders", 3)
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("orders", Consumed.of(Event.class))
                                .join(shops(builder, "two joins"), (order, shop) -> order)
                                .to("matches"));
        appendDay(owners, 1);
        appendDay(shops, 1);
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            appendDay(owners, 2);
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        appendDay(shops, 2);
        try (var log = Splashdam.open(directory.resolve("data"));
                var writer = TopicWriter.of(log, "orders", Serdes.String(), Serdes.String())) {
            for (int id = 0; id < 20; id++) {
                var _ = writer.write(String.valueOf(id), "{\"at\":null}", System.currentTimeMillis());
            }
        }
        expectMatches(20, definition);

        recalculate(definition);
        expectMatches(20, definition);
    }

    /** The time of the owners is not recorded, and they do not change. */
    @Test
    void rowsOfAStartFollowRowsWhoseTimeIsNotRecorded() throws Exception {
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        Path owners = Files.writeString(directory.resolve("owners.csv"), "id,at\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .source("owners", LogFiles.of(owners).as(CsvLines.of("id")))
                .topic("orders", 3)
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("orders", Consumed.of(Event.class))
                                .join(shops(builder, "two joins"), (order, shop) -> order)
                                .to("matches"));
        appendDay(owners, 2);
        appendDay(shops, 1);
        expectMatches(0, definition);
        appendDay(shops, 2);
        try (var log = Splashdam.open(directory.resolve("data"));
                var logClient = Embedded.on(log).unwrap(LogClient.class);
                var writer = TopicWriter.of(log, "orders", Serdes.String(), Serdes.String())) {
            CompactedTopic.write(logClient, "books", "books-splashdam-records", Map.of("rows/owners", ""), 0);
            for (int id = 0; id < 20; id++) {
                var _ = writer.write(String.valueOf(id), "{\"at\":null}", System.currentTimeMillis());
            }
        }

        expectMatches(20, definition);
    }

    /** Merged rows keep their timestamps. With a logical time after these, the orders would be read partition by partition. */
    @Test
    void oldEventsFindNewerRowsAndKeepTheirOrder() throws Exception {
        Path file = Files.writeString(directory.resolve("all.csv"), "id,at,note\n");
        append(file, 0, 100);
        var source = LogFiles.of(file).as(CsvLines.of("id"));
        var plain = Consumed.of(Event.class);
        List<Instant> times = new CopyOnWriteArrayList<>();
        PipelineBuilder definition = Pipeline.builder("books")
                .source("north", source)
                .source("south", source)
                .source("owners", source)
                .source("orders", source)
                .topic("orders", 3)
                .application("match", builder -> {
                    var shops = builder.withTypes(Event.class).stream("north", plain)
                            .merge(builder.stream("south", plain))
                            .join(builder.table("owners", plain), (shop, owner) -> shop)
                            .toTable();
                    builder.stream("orders", plain.withEventTime(Event::at))
                            .selectKey((id, order) -> "0")
                            .join(shops, (order, shop) -> order)
                            .peek((id, order) -> times.add(order.at()))
                            .to("matches");
                });

        expectMatches(ORDERS / 100, definition, true);

        assertThat(times).isSorted();
    }

    private static KTable<String, Event> shops(StreamsBuilder builder, String way) {
        var plain = Consumed.of(Event.class);
        return switch (way) {
            case "direct" -> builder.table("shops", plain);
            case "deduplicated" ->
                builder.stream("shops", plain)
                        .deduplicate((id, shop) -> id + shop, Duration.ofHours(1))
                        .toTable();
            case "two joins" ->
                builder.stream("shops", plain)
                        .join(builder.stream("owners", plain).toTable(), (a, b) -> a)
                        .toTable();
            default ->
                builder
                        .addStateStore(Stores.keyValueStoreBuilder(
                                Stores.inMemoryKeyValueStore("seen"), Serdes.String(), Serdes.String()))
                        .stream("shops", plain)
                        .processValues(
                                () -> new ContextualFixedKeyProcessor<String, Event, Event>() {
                                    @Override
                                    public void process(FixedKeyRecord<String, Event> shop) {
                                        context().forward(shop);
                                    }
                                },
                                "seen")
                        .toTable();
        };
    }
}
