package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DirectoryWatch;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileTail;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.ResetOptions;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.SinkConnector;
import io.splashdam.pipeline.Source;
import io.splashdam.pipeline.SourceConnector;
import io.splashdam.pipeline.SourceOutput;
import io.splashdam.pipeline.SourceRecord;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class PipelineLoadIT {
    private static final int ORDERS = 10_000;

    @TempDir
    private Path directory;

    record Event(Instant at) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shortFileDoesNotCloseTheWindowsOfALongOne(boolean isEnding) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", FileTail.of(orders).as(CsvLines.of("id")))
                .source("refunds", FileTail.of(refunds).as(CsvLines.of("id")))
                .topic("orders", 3)
                .application("match", PipelineLoadIT::match);
        for (int run = 0; run < 2; run++) {
            append(orders, run * ORDERS, 1);
            append(refunds, run * ORDERS, 100);
            try (var log = Splashdam.open(directory.resolve("data"));
                    var pipeline = definition.build(Embedded.on(log))) {
                if (isEnding) {
                    pipeline.runToEndKeepingWindows();
                } else {
                    pipeline.start();
                    assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                }
                assertThat(pipeline.app().droppedRecords()).isEmpty();
                assertThat(pipeline.summary().application("match").written()).isEqualTo(ORDERS / 100);
            }
        }
    }

    /** The directory needs longer than a service waits for an unavailable source. */
    @Test
    void serviceWaitsForASlowSource() throws Exception {
        expectAllMatchesWithDirectory(11_000, PipelineLoadIT::match);
    }

    @Test
    void serviceWaitsForASourceWhoseTimesALaterApplicationExtracts() throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        append(Files.writeString(inbox.resolve("orders.csv"), "id,at,note\n"), 0, 100);
        append(refunds, 0, 100);
        Consumer<StreamsBuilder> forward =
                builder -> builder.withTypes(Event.class).stream("raw", Consumed.of(Event.class))
                        .to("orders");

        expectMatches(
                ORDERS / 100,
                Pipeline.builder("books")
                        .source(
                                "raw",
                                DirectoryWatch.of(inbox).withSettleMs(3_000).as(CsvLines.of("id")))
                        .source("refunds", FileTail.of(refunds).as(CsvLines.of("id")))
                        .application("forward", forward)
                        .application("match", PipelineLoadIT::match));
    }

    @Test
    void serviceFillsATableFromADirectoryFirst() throws Exception {
        var events = Consumed.of(Event.class);
        expectAllMatchesWithDirectory(
                1_000,
                builder -> builder.withTypes(Event.class).stream("refunds", events)
                        .join(builder.table("orders", events), (refund, order) -> refund)
                        .to("matches"));
    }

    /** The events are older than the rows, and arrive first. */
    @ParameterizedTest
    @CsvSource({"table, file", "table, topic", "reduced, file", "global, file", "global, topic"})
    void joinFindsTheRowsThatAnotherApplicationHasCleaned(String table, String origin) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        append(orders, 0, 1);
        append(refunds, 0, 100);
        var events = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("raw", FileTail.of(orders).as(CsvLines.of("id")))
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
            definition.source("refunds", FileTail.of(refunds).as(CsvLines.of("id")));
        } else {
            try (var log = Splashdam.open(directory.resolve("data"))) {
                write(log, "refunds", 100);
            }
        }

        expectMatches(ORDERS / 100, definition);

        reset(definition, new ResetOptions());
        expectMatches(ORDERS / 100, definition, true);
    }

    /** The second start finds new rows and new events. */
    @ParameterizedTest
    @CsvSource({
        "join, table, refunds",
        "join, global, refunds",
        "two joins, table, refunds",
        "windows, table, refunds",
        "windows, table, raw",
        "windows, global, raw refunds",
        "join, aggregate, none"
    })
    void joinFindsDerivedRows(String way, String table, String timed) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        var windows = TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1));
        PipelineBuilder definition = Pipeline.builder("books")
                .source("refunds", FileTail.of(refunds).as(CsvLines.of("id")))
                .source("raw", FileTail.of(orders).as(CsvLines.of("id")))
                .source("shops", FileTail.of(orders).as(CsvLines.of("id")))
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

    /** Two inputs have event times. The second one is a stream or a table. */
    @ParameterizedTest
    @CsvSource({"derived, stream, true", "derived, stream, false", "derived, table, false", "direct, table, true"})
    void laterStartAddsRowsBeforeSeveralOldInputs(String rows, String second, boolean isEnding) throws Exception {
        Path file = Files.writeString(directory.resolve("all.csv"), "id,at,note\n");
        var source = FileTail.of(file).as(CsvLines.of("id"));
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
    @CsvSource({"direct, true, 3", "direct, false, 3", "processor, true, 3", "two joins, true, 1"})
    void rowsOfAStartPrecedeTheUnreadEvents(String way, boolean hasOrders, int starts) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", FileTail.of(orders).as(CsvLines.of("id")))
                .source("shops", FileTail.of(shops).as(CsvLines.of("id")))
                .source("owners", FileTail.of(shops).as(CsvLines.of("id")))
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
                reset(definition, new ResetOptions());
                reset(definition, new ResetOptions());
            }
            expectMatches((first == 2 * ORDERS ? 2 : 1) * ORDERS / 100, definition);
        }

        reset(definition, new ResetOptions());
        expectMatches(starts * ORDERS / 100, definition, true);
    }

    @ParameterizedTest
    @CsvSource({"direct, shops", "two joins, owners shops"})
    void resetSaysHowOldEventsGetACorrectedTable(String way, String topics) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at,note\n");
        append(orders, ORDERS, 100);
        append(shops, ORDERS, 200);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", FileTail.of(orders).as(CsvLines.of("id")))
                .source("shops", FileTail.of(shops).as(CsvLines.of("id")))
                .source("owners", FileTail.of(shops).as(CsvLines.of("id")))
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream(
                                        "orders", Consumed.of(Event.class).withEventTime(Event::at))
                                .join(shops(builder, way), (order, shop) -> order)
                                .to("matches"));
        expectMatches(ORDERS / 200, definition, true);
        append(shops, ORDERS + 100, 200);

        assertThat(reset(definition, new ResetOptions()).notes())
                .singleElement()
                .asString()
                .contains(
                        "add " + topics.replaceAll("\\w+", "ResetOptions.emptyTopic(\"$0\")") + " (",
                        "source shops: it reads the active file again");
        expectMatches(ORDERS / 200, definition, true);

        var options = new ResetOptions();
        List.of(topics.split(" ")).forEach(options::emptyTopic);
        assertThat(reset(definition, options).notes()).noneMatch(note -> note.contains("old events"));
        expectMatches(ORDERS / 100, definition, true);
    }

    /** Each round changes all shops, and then adds orders that only these rows match. */
    @Test
    void resetRepeatsTheJoinsWithRowsThatArrivedInAService() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", FileTail.of(orders).as(CsvLines.of("id")))
                .source("shops", FileTail.of(shops).as(CsvLines.of("id")))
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
            pipeline.start();
            for (int day = 1; day <= 2; day++) {
                for (Path file : List.of(shops, orders)) {
                    appendDay(file, day);
                    assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                }
            }

            // The shops of the fourth day must not overtake a backlog of the third.
            pipeline.app().pause();
            var hold = pipeline.connectors().unwrap(ConnectorHold.class);
            for (var next : List.of(Map.entry(shops, 3), Map.entry(orders, 3), Map.entry(shops, 4))) {
                appendDay(next.getKey(), next.getValue());
                Awaitility.await().atMost(Duration.ofMinutes(1)).until(hold.sourcesCaughtUp()::getAsBoolean);
            }
            pipeline.app().resume();
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            assertThat(pipeline.summary().application("match").written()).isEqualTo(10 + 20 + 30);
        }

        reset(definition, new ResetOptions());
        expectMatches(10 + 20 + 30, definition);
    }

    /** New owners arrive while the pipeline runs, and their shops and orders during a stop. */
    @Test
    void rowsOfAStartFollowTheRowsThatTheyLookUp() throws Exception {
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n");
        Path owners = Files.writeString(directory.resolve("owners.csv"), "id,at\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("shops", FileTail.of(shops).as(CsvLines.of("id")))
                .source("owners", FileTail.of(owners).as(CsvLines.of("id")))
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
            pipeline.start();
            appendDay(owners, 2);
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        appendDay(shops, 2);
        try (var log = Splashdam.open(directory.resolve("data"));
                var writer = TopicWriter.of(log, "orders", Serdes.String(), Serdes.String())) {
            for (int id = 0; id < 20; id++) {
                var unused = writer.write(String.valueOf(id), "{\"at\":null}", System.currentTimeMillis());
            }
        }
        expectMatches(20, definition);

        reset(definition, new ResetOptions());
        expectMatches(20, definition);
    }

    /** Each day has the ids of the day before, and ten more. */
    private static void appendDay(Path file, int day) throws IOException {
        Instant at = Instant.parse("2020-01-01T00:00:00Z").plus(Duration.ofDays(day));
        Files.write(
                file, IntStream.range(0, 10 * day).mapToObj(id -> id + "," + at).toList(), StandardOpenOption.APPEND);
    }

    private ResetReport reset(PipelineBuilder definition, ResetOptions options) throws Exception {
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            return pipeline.reset(options);
        }
    }

    private static KTable<String, Event> shops(StreamsBuilder builder, String way) {
        var plain = Consumed.of(Event.class);
        return switch (way) {
            case "direct" -> builder.table("shops", plain);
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

    /** The refunds are in their topic before the orders, as after an interrupted load. */
    @Test
    void unchangedTableDoesNotLetABacklogOvertakeAFile() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at,note\n");
        append(shops, 0, 100);
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", FileTail.of(orders).as(CsvLines.of("id")))
                .source("shops", FileTail.of(shops).as(CsvLines.of("id")))
                .topic("refunds", 1)
                .application("match", PipelineLoadIT::match)
                .application(
                        "enrich",
                        builder -> builder.withTypes(Event.class).stream("matches", plain)
                                .join(builder.table("shops", plain), (a, b) -> a)
                                .to("enriched"));
        expectMatches(0, definition);
        append(orders, 0, 100);
        try (var log = Splashdam.open(directory.resolve("data"))) {
            write(log, "refunds", 100);
        }

        expectMatches(ORDERS / 100, definition);
    }

    /** The source of the table also ends in a service, so it is never idle. */
    @Test
    void interruptedLoadContinuesBeforeOldEvents() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        append(orders, ORDERS, 100);
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n1,2,3,4\n");
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", FileTail.of(orders).as(CsvLines.of("id")).once())
                .source("shops", FileTail.of(shops).as(CsvLines.of("id")))
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("refunds", plain)
                                .join(builder.table("orders", plain), (a, b) -> a)
                                .leftJoin(builder.stream("shops", plain).toTable(), (a, b) -> a)
                                .to("matches"));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            write(log, "refunds", 100);
            assertThatThrownBy(pipeline::start)
                    .isInstanceOf(PipelineException.class)
                    .hasMessageContaining("shops.csv");
        }
        Files.writeString(shops, "id,at\n");
        append(orders, 0, 100);

        expectMatches(ORDERS / 100, definition);
    }

    @Test
    @Tag("soak")
    void endlessSourceInACycleOfGlobalTablesDoesNotBlockTheStart() throws Exception {
        Source endless = new Source() {
            @Override
            public void poll(SourceOutput output, long maxBytes) {
                LockSupport.parkNanos(1_000_000);
                output.add("all", SourceRecord.of(new byte[] {'k'}, new byte[] {'{', '}'}));
            }

            @Override
            public void close() {}
        };
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books").source("raw", committed -> endless);
        Map.of("left", "right", "right", "left")
                .forEach((own, other) -> definition.application(
                        own,
                        builder -> builder.withTypes(Event.class).stream("raw", plain)
                                .leftJoin(builder.globalTable(other, plain), (id, a) -> id, (a, b) -> a)
                                .to(own)));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.start();

            assertThat(pipeline.summary().application("left").written()).isPositive();
        }
    }

    @Test
    void serviceGivesOldEventsTheRowsOfTheirTime() throws Exception {
        String lines = "id,at\ntea,2020-01-01T00:00:00Z\ntea,2020-01-02T00:00:00Z\n";
        var file = FileTail.of(Files.writeString(directory.resolve("events.csv"), lines))
                .as(CsvLines.of("id"));
        var events = Consumed.of(Event.class).withEventTime(Event::at);

        expectMatches(
                2,
                Pipeline.builder("books")
                        .source("prices", file)
                        .source("orders", file)
                        .application(
                                "match",
                                builder -> builder.withTypes(Event.class).stream("orders", events)
                                        .join(
                                                builder.table("prices", events),
                                                (order, price) -> order.equals(price) ? order : null)
                                        .filter((id, order) -> order != null)
                                        .to("matches")));
    }

    @Test
    void existingTopicDoesNotCloseTheWindowsOfAFile() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        append(orders, 0, 1);
        try (var log = Splashdam.open(directory.resolve("data"))) {
            write(log, "refunds", 100);
        }

        expectMatches(
                ORDERS / 100,
                Pipeline.builder("books")
                        .source("orders", FileTail.of(orders).as(CsvLines.of("id")))
                        .application("match", PipelineLoadIT::match));
    }

    @Test
    void copiesOfTopicsDoNotCloseTheWindowsOfEachOther() throws Exception {
        try (var other = Splashdam.open(directory.resolve("other"))) {
            write(other, "orders", 1);
            write(other, "refunds", 100);

            expectMatches(
                    ORDERS / 100,
                    Pipeline.builder("books")
                            .source("orders", new TopicSource(() -> Embedded.on(other), "orders"))
                            .source("refunds", new TopicSource(() -> Embedded.on(other), "refunds"))
                            .application("match", builder -> match(builder, Consumed.of(Event.class))));
        }
    }

    /** The second process stands by for the source of the orders, and has tasks with a backlog of refunds. */
    @ParameterizedTest
    @CsvSource({"table, false", "global, false", "stream, false", "table, true", "stream, true"})
    void secondProcessWaitsForTheSourceOfTheFirst(String way, boolean isEnding) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        append(orders, 0, 1);
        var isOpen = new AtomicBoolean();
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", gated(FileTail.of(orders).as(CsvLines.of("id")), isOpen))
                .set("consumer.heartbeat.interval.ms", 100)
                .application("match", builder -> {
                    if (way.equals("stream")) {
                        match(builder);
                        return;
                    }
                    var refunds = builder.withTypes(Event.class).stream("refunds", plain.withEventTime(Event::at));
                    var joined = way.equals("global")
                            ? refunds.join(builder.globalTable("orders", plain), (id, a) -> id, (a, b) -> a)
                            : refunds.join(builder.table("orders", plain), (a, b) -> a);
                    joined.to("matches");
                });
        try (var log = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            Broker.of(log).client().createTopicIfAbsent("refunds", 4, Map.of("retention.ms", "-1"));
            write(log, "refunds", 100);
            String bootstrap = log.listen(0);
            try (var one = inProcess(definition, "1", bootstrap);
                    var two = inProcess(definition, "2", bootstrap)) {
                var first = launch(one, isEnding);
                awaitSource(one, ConnectorState.RUNNING);
                var second = launch(two, isEnding);
                awaitSource(two, ConnectorState.STANDBY);
                awaitTasks(two.app());
                Awaitility.await()
                        .during(Duration.ofSeconds(2))
                        .until(() -> two.app().isPaused());
                isOpen.set(true);
                first.get();
                second.get();

                assertThat(matches(log)).hasSize(ORDERS / 100).doesNotHaveDuplicates();
            }
        }
    }

    /** The table is the output of another application. In the second run, one process opens after the other has derived rows. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("soak")
    void twoProcessesAddDerivedRowsBeforeSeveralOldInputs(boolean isEnding) throws Exception {
        Path file = Files.writeString(directory.resolve("all.csv"), "id,at,note\n");
        var source = FileTail.of(file).as(CsvLines.of("id"));
        var isOpen = new AtomicBoolean();
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        Supplier<PipelineBuilder> definition = () -> Pipeline.builder("books")
                .source("orders", source)
                .source("refunds", source)
                .source("raw", gated(source, isOpen))
                .set("consumer.heartbeat.interval.ms", 100)
                .topic("raw", 4)
                .application(
                        "clean",
                        builder -> builder.withTypes(Event.class).stream("raw", plain)
                                .to("shops"))
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("refunds", old)
                                .join(builder.stream("orders", old), (a, b) -> a, window)
                                .join(builder.table("shops", plain), (a, b) -> a)
                                .to("matches"));
        try (var log = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String bootstrap = log.listen(0);
            for (int run = 1; run <= 2; run++) {
                append(file, run * ORDERS, 100);
                isOpen.set(false);
                long rows = run == 1 ? -1 : records(log, "shops");
                SinkConnector slow = context -> {
                    Awaitility.await()
                            .atMost(Duration.ofMinutes(1))
                            .until(() -> rows < 0 || records(log, "shops") > rows);
                    return FileSink.into(directory.resolve("out")).open(context);
                };
                try (var one = inProcess(definition.get(), "1", bootstrap);
                        var two = inProcess(definition.get().sink("matches", slow), "2", bootstrap)) {
                    var first = launch(one, isEnding);
                    awaitSource(one, ConnectorState.RUNNING);
                    var second = launch(two, isEnding);
                    awaitSource(two, ConnectorState.STANDBY);
                    awaitTasks(two.app("clean"));
                    awaitTasks(two.app("match"));
                    isOpen.set(true);
                    first.get();
                    second.get();
                }
                assertThat(matches(log)).hasSize(run * ORDERS / 100).doesNotHaveDuplicates();
            }
        }
    }

    private static long records(Splashdam log, String topic) {
        var count = new AtomicLong();
        TopicReader.forEach(log, topic, Serdes.String(), Serdes.String(), (id, value) -> count.incrementAndGet());
        return count.get();
    }

    private static List<String> matches(Splashdam log) {
        List<String> ids = new ArrayList<>();
        TopicReader.forEach(log, "matches", Serdes.String(), Serdes.String(), (id, match) -> ids.add(id));
        return ids;
    }

    private Pipeline inProcess(PipelineBuilder definition, String name, String bootstrap) {
        return definition.set("state.dir", directory.resolve(name)).build(LogConnection.to(bootstrap, Map.of()));
    }

    /** Runs a pipeline in another thread until it has caught up. */
    private static Future<Object> launch(Pipeline pipeline, boolean isEnding) {
        var run = new FutureTask<Object>(() -> {
            if (isEnding) {
                return pipeline.runToEndKeepingWindows();
            }
            pipeline.start();
            return assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        });
        new Thread(run).start();
        return run;
    }

    private static void awaitSource(Pipeline pipeline, ConnectorState state) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> pipeline.status().stream().anyMatch(source -> source.state() == state));
    }

    private static void awaitTasks(KafkaStreams app) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> app.metadataForLocalThreads().stream()
                        .anyMatch(thread -> !thread.activeTasks().isEmpty()));
    }

    /** Returns a source that has a backlog, but delivers nothing until it is opened. */
    private static SourceConnector gated(SourceConnector connector, AtomicBoolean isOpen) {
        return new SourceConnector() {
            @Override
            public SourceConnector once() {
                return gated(connector.once(), isOpen);
            }

            @Override
            public Source open(Map<String, String> committed) throws IOException {
                Source source = connector.open(committed);
                return new Source() {
                    private boolean hasPolled;

                    @Override
                    public void poll(SourceOutput output, long maxBytes) throws IOException {
                        hasPolled = isOpen.get();
                        if (hasPolled) {
                            source.poll(output, maxBytes);
                        }
                    }

                    @Override
                    public boolean hasBacklog() {
                        return !hasPolled || source.hasBacklog();
                    }

                    @Override
                    public boolean isExhausted() {
                        return source.isExhausted();
                    }

                    @Override
                    public void close() throws IOException {
                        source.close();
                    }
                };
            }
        };
    }

    private static void write(Splashdam log, String topic, int step) {
        write(log, topic, 0, step);
    }

    private static void write(Splashdam log, String topic, int first, int step) {
        Broker.of(log).client().createTopicIfAbsent(topic, 1, Map.of("retention.ms", "-1"));
        try (var writer = TopicWriter.of(log, topic, Serdes.String(), Serdes.String())) {
            for (int id = first; id < first + ORDERS; id += step) {
                String event = "{\"at\":\"" + Instant.ofEpochSecond(id) + "\"}" + " ".repeat(1_000);
                var unused = writer.write(String.valueOf(id), event, id * 1_000L);
            }
        }
    }

    private void expectMatches(int count, PipelineBuilder definition) throws Exception {
        expectMatches(count, definition, false);
    }

    private void expectMatches(int count, PipelineBuilder definition, boolean isEnding) throws Exception {
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            if (isEnding) {
                pipeline.runToEnd();
            } else {
                pipeline.start();
                assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            }

            assertThat(pipeline.app("match").droppedRecords()).isEmpty();
            assertThat(pipeline.summary().application("match").written()).isEqualTo(count);
        }
    }

    private void expectAllMatchesWithDirectory(long settleMs, Consumer<StreamsBuilder> topology) throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        append(Files.writeString(inbox.resolve("orders.csv"), "id,at,note\n"), 0, 1);
        append(refunds, 0, 100);
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = Pipeline.builder("books")
                        .source(
                                "orders",
                                DirectoryWatch.of(inbox).withSettleMs(settleMs).as(CsvLines.of("id")))
                        .source("refunds", FileTail.of(refunds).as(CsvLines.of("id")))
                        .application("match", topology)
                        .build(Embedded.on(log))) {
            pipeline.start();
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(inbox.resolve("orders.csv")));
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            assertThat(pipeline.summary().application("match").written()).isEqualTo(ORDERS / 100);
        }
    }

    private static void match(StreamsBuilder builder) {
        match(builder, Consumed.of(Event.class).withEventTime(Event::at));
    }

    private static void match(StreamsBuilder builder, Consumed<String, Event> events) {
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        builder.withTypes(Event.class).stream("orders", events)
                .join(builder.stream("refunds", events), (order, refund) -> refund, window)
                .to("matches");
    }

    private static void append(Path file, int first, int step) throws IOException {
        var lines = new StringBuilder();
        for (int id = first; id < first + ORDERS; id += step) {
            lines.append(id + "," + Instant.ofEpochSecond(id) + "," + "x".repeat(200) + "\n");
        }
        Files.writeString(file, lines, StandardOpenOption.APPEND);
    }
}
