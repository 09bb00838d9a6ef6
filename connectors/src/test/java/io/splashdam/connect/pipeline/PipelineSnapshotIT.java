package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The applications of a starting pipeline wait for the sources that they need. */
class PipelineSnapshotIT extends SnapshotFixture {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shortFileDoesNotCloseTheWindowsOfALongOne(boolean isEnding) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", LogFiles.of(orders).as(CsvLines.of("id")))
                .source("refunds", LogFiles.of(refunds).as(CsvLines.of("id")))
                .topic("orders", 3)
                .application("match", SnapshotFixture::match);
        for (int run = 0; run < 2; run++) {
            append(orders, run * ORDERS, 1);
            append(refunds, run * ORDERS, 100);
            try (var log = Splashdam.open(directory.resolve("data"));
                    var pipeline = definition.build(Embedded.on(log))) {
                if (isEnding) {
                    pipeline.run();
                } else {
                    pipeline.serve();
                    assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                }
                assertThat(pipeline.app().droppedRecords()).isEmpty();
                assertThat(pipeline.summary().application("match").written()).isEqualTo(ORDERS / 100);
            }
        }
    }

    /** The directory needs longer than a service waits for a source that reports no snapshot. */
    @Test
    @Tag("soak")
    void serviceWaitsForASlowSource() throws Exception {
        expectAllMatchesWithDirectory(11_000, SnapshotFixture::match);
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
                                DataFiles.feed(inbox)
                                        .movingTo(inbox.resolve("done"))
                                        .withSettleMs(3_000)
                                        .as(CsvLines.of("id")))
                        .source("refunds", LogFiles.of(refunds).as(CsvLines.of("id")))
                        .application("forward", forward)
                        .application("match", SnapshotFixture::match));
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

    /** The refunds are in their topic before the orders, as after an interrupted snapshot. */
    @Test
    void unchangedTableDoesNotLetABacklogOvertakeAFile() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at,note\n");
        append(shops, 0, 100);
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", LogFiles.of(orders).as(CsvLines.of("id")))
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .topic("refunds", 1)
                .application("match", SnapshotFixture::match)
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
    void interruptedSnapshotContinuesBeforeOldEvents() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        append(orders, ORDERS, 100);
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at\n1,2,3,4\n");
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", LogFiles.of(orders).as(CsvLines.of("id")))
                .set("source.orders.once", true)
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("refunds", plain)
                                .join(builder.table("orders", plain), (a, b) -> a)
                                .leftJoin(builder.stream("shops", plain).toTable(), (a, b) -> a)
                                .to("matches"));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            write(log, "refunds", 100);
            CompletableFuture<Void> start = CompletableFuture.runAsync(pipeline::serve);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> pipeline.paused().toString().contains("shops.csv"));
            pipeline.close();
            assertThatThrownBy(start::join).hasMessageContaining("has been closed");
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
            public boolean poll(SourceOutput output, long maxBytes) {
                LockSupport.parkNanos(1_000_000);
                output.add("all", SourceRecord.of(new byte[] {'k'}, new byte[] {'{', '}'}));
                return false;
            }

            @Override
            public void close() {}
        };
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books").source("raw", context -> endless);
        Map.of("left", "right", "right", "left")
                .forEach((own, other) -> definition.application(
                        own,
                        builder -> builder.withTypes(Event.class).stream("raw", plain)
                                .leftJoin(builder.globalTable(other, plain), (id, a) -> id, (a, b) -> a)
                                .to(own)));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();

            assertThat(pipeline.summary().application("left").written()).isPositive();
        }
    }

    @Test
    void serviceGivesOldEventsTheRowsOfTheirTime() throws Exception {
        String lines = "id,at\ntea,2020-01-01T00:00:00Z\ntea,2020-01-02T00:00:00Z\n";
        var file = LogFiles.of(Files.writeString(directory.resolve("events.csv"), lines))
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

    /** The applications have run for the shops. The prices are read next, and the orders a second later. */
    @Test
    void pricesWaitForTheOrdersThatAnotherApplicationForwards() throws Exception {
        String lines = "id,at\ntea,2020-01-01T00:00:00Z\ntea,2020-01-02T00:00:00Z\n";
        var file = LogFiles.of(Files.writeString(directory.resolve("events.csv"), lines))
                .as(CsvLines.of("id"));
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        Files.writeString(inbox.resolve("orders.csv"), lines);
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);

        expectMatches(
                2,
                Pipeline.builder("books")
                        .source("shops", file)
                        .source("prices", file)
                        .source(
                                "raw",
                                DataFiles.feed(inbox)
                                        .movingTo(inbox.resolve("done"))
                                        .withSettleMs(1_000)
                                        .as(CsvLines.of("id")))
                        .application(
                                "forward",
                                builder -> builder.withTypes(Event.class).stream("raw", old)
                                        .to("orders"))
                        .application(
                                "match",
                                builder -> builder.withTypes(Event.class).stream("orders", plain)
                                        .join(builder.table("shops", plain), (order, shop) -> order)
                                        .join(
                                                builder.table("prices", old),
                                                (order, price) -> order.equals(price) ? order : null)
                                        .filter((id, order) -> order != null)
                                        .to("matches")));
    }

    /** A join with a versioned table waits for the end of a snapshot, as windows do. */
    @Test
    void interruptedSnapshotOfEventsDoesNotKeepAVersionedTableWaiting() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "id,at,note\n");
        append(orders, 0, 100);
        append(shops, 0, 100);
        var mayEnd = new AtomicBoolean();
        var plain = Consumed.of(Event.class);
        var versions = Stores.persistentVersionedKeyValueStore("shops", Duration.ofDays(1));
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", unfinished(LogFiles.of(orders).as(CsvLines.of("id")), mayEnd))
                .source("shops", LogFiles.of(shops).as(CsvLines.of("id")))
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("orders", plain)
                                .join(builder.table("shops", plain, Materialized.as(versions)), (a, b) -> a)
                                .to("matches"));
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            awaitCopied(pipeline, "orders");
        }
        append(shops, ORDERS, 100);
        mayEnd.set(true);

        expectMatches(ORDERS / 100, definition);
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
                        .source("orders", LogFiles.of(orders).as(CsvLines.of("id")))
                        .application("match", SnapshotFixture::match));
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

    private void expectAllMatchesWithDirectory(long settleMs, Consumer<StreamsBuilder> topology) throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        Path refunds = Files.writeString(directory.resolve("refunds.csv"), "id,at,note\n");
        append(Files.writeString(inbox.resolve("orders.csv"), "id,at,note\n"), 0, 1);
        append(refunds, 0, 100);
        try (var log = Splashdam.open(directory.resolve("data"));
                var pipeline = Pipeline.builder("books")
                        .source(
                                "orders",
                                DataFiles.feed(inbox)
                                        .movingTo(inbox.resolve("done"))
                                        .withSettleMs(settleMs)
                                        .as(CsvLines.of("id")))
                        .source("refunds", LogFiles.of(refunds).as(CsvLines.of("id")))
                        .application("match", topology)
                        .build(Embedded.on(log))) {
            pipeline.serve();
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(inbox.resolve("orders.csv")));
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            assertThat(pipeline.summary().application("match").written()).isEqualTo(ORDERS / 100);
        }
    }
}
