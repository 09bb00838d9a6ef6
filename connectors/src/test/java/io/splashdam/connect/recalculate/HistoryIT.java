package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.splashdam.broker.process.Soak;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.connect.recalculate.ShopFiles.Line;
import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets files and tables forget, and checks that the log remembers (docs/internals/design/recalculation.md). */
@Timeout(180)
class HistoryIT extends ShopFixture {

    private static final Shop SHOP = Shop.FIRST.withPartitions(4);

    @Test
    void rollingExportKeepsItsFirstDay() throws Exception {
        exportDays(0, 3);
        run(fed(SHOP).recalculateOnChange());

        roll(3);
        PipelineSummary summary = run(fed(SHOP).recalculateOnChange());

        assertThat(summary.application("daily").read()).isEqualTo(2);
        expectFresh(SHOP);
        run(fed(SHOP.withFactor(2)).recalculateOnChange());
        expectFresh(SHOP.withFactor(2));
    }

    @Test
    void emptyExportDeletesNothing() throws Exception {
        exportDays(0, 3);
        run(fed(SHOP).recalculateOnChange());

        input.deleted.addAll(input.files.put("export", new ArrayList<>()));
        input.write("export");
        run(fed(SHOP).recalculateOnChange());

        expectFresh(SHOP);
    }

    @Test
    void emptyOrShrunkMirrorNeedsAPermission() throws Exception {
        input.addMany("first", 200);
        input.addMany("second", 200);
        run(program(SHOP));

        input.delete("second");
        assertThat(failure(program(SHOP))).hasMessageContainingAll("200 would be lost", ".allow(\"source.orders\")");
        expectFresh(SHOP);
        recalculate(program(SHOP), new RecalculateOptions().allow("source.orders"));

        input.deleted.clear();
        expectFresh(SHOP);
        input.deleted.addAll(input.files.put("first", new ArrayList<>()));
        input.write("first");
        assertThat(failure(program(SHOP).recalculateOnChange()))
                .hasMessageContaining("it has 0 records instead of 200");
        expectFresh(SHOP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shops.csv", "orders/day.csv"})
    void mirrorThatIsCutWithinALineNeedsAPermission(String name) throws Exception {
        input.add("day", "s2", 0, 500);
        input.add("day", "s3", 1, 700);
        run(program(SHOP));
        String whole = Files.readString(input.directory.resolve(name));

        Files.writeString(input.directory.resolve(name), whole.substring(0, whole.length() - 3));
        assertThat(failure(program(SHOP))).hasMessageContainingAll(".csv has become shorter", "within a line");
        expectFresh(SHOP);

        Files.writeString(input.directory.resolve(name), whole);
        run(program(SHOP));
        expectFresh(SHOP);
    }

    @Test
    void mirrorThatNeverEndsItsLastLineMayShrink() throws Exception {
        input.add("day", "s2", 0, 500);
        input.add("day", "s3", 1, 700);
        Files.writeString(input.directory.resolve("shops.csv"), "id,city\ns2,Bergen\ns3,Oslo");
        run(program(SHOP));

        input.cities.remove("s3");
        Files.writeString(input.directory.resolve("shops.csv"), "id,city\ns2,Bergen");
        run(program(SHOP));

        expectFresh(SHOP);
    }

    @Test
    void exportWithNewNamesAndACorrectionCountsOnce() throws Exception {
        exportDays(0, 3);
        run(program(SHOP).recalculateOnChange());

        input.rename("export", "part-7f3a");
        input.correct("part-7f3a", 2, 999);

        assertThat(run(program(SHOP).recalculateOnChange()).toString()).contains("1 record gone, 1 new");
        expectFresh(SHOP);
    }

    @Test
    void changedAndDeletedRowsOfADatabaseLeaveThePastAlone() throws Exception {
        execute(
                "CREATE TABLE shops (id TEXT PRIMARY KEY, city TEXT)",
                "INSERT INTO shops VALUES ('s1', 'Oslo'), ('s2', 'Bergen')");
        exportDays(0, 1);
        run(withDatabaseOfShops(SHOP));

        execute("UPDATE shops SET city = 'Bodo' WHERE id = 's1'", "DELETE FROM shops WHERE id = 's2'");
        exportDays(1, 2);
        PipelineSummary summary = run(withDatabaseOfShops(SHOP));

        assertThat(revenue()).containsExactly("Bergen,200", "Bodo,101", "Oslo,100");
        assertThat(summary.toString())
                .contains("source.shops: its new and changed rows apply from now on", "reread(\"shops\")");
        try (Pipeline service = build(withDatabaseOfShops(SHOP))) {
            service.serve();
            assertThat(service.summary().recalculation().parts()).isEmpty();
        }
        run(withDatabaseOfShops(SHOP.withFactor(2)));
        assertThat(revenue()).containsExactly("Bergen,400", "Bodo,202", "Oslo,200");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void renamedColumnOfADatabaseStopsTheApplication(boolean isLarge) throws Exception {
        execute("CREATE TABLE towns (id INTEGER PRIMARY KEY, city TEXT)", "INSERT INTO towns VALUES (1, NULL)");
        Database origin = Database.at("jdbc:sqlite:" + input.directory.resolve("shop.db"));
        PipelineBuilder program = Pipeline.builder("shop")
                .set("state.dir", input.directory.resolve("state"))
                .source("towns", isLarge ? JdbcSource.of(origin, "towns", "id") : JdbcTableSource.of(origin, "towns"))
                .application(
                        "cities",
                        builder -> builder.withTypes(Shop.class).stream("towns", Consumed.of(Shop.Branch.class))
                                .mapValues(branch -> "in " + branch.city())
                                .to("cities"));
        run(program);

        execute("ALTER TABLE towns RENAME COLUMN city TO town", "INSERT INTO towns VALUES (2, 'Oslo')");

        assertThat(failure(program))
                .hasMessageContainingAll("a row was read while its table had no column for", "city", "town");
    }

    @Test
    void rowsThatAreReadAgainApplyToAllEventsAndDeletedRowsStay() throws Exception {
        execute(
                "CREATE TABLE shops (id TEXT PRIMARY KEY, city TEXT)",
                "INSERT INTO shops VALUES ('s1', 'Olso'), ('s2', 'Bergen')");
        exportDays(0, 1);
        run(withDatabaseOfShops(SHOP));
        execute("UPDATE shops SET city = 'Oslo' WHERE id = 's1'", "DELETE FROM shops WHERE id = 's2'");
        exportDays(1, 2);
        run(withDatabaseOfShops(SHOP));

        assertThatThrownBy(() -> recalculate(withDatabaseOfShops(SHOP), new RecalculateOptions().reread("shops")))
                .hasMessageContainingAll("1 earlier version of its rows", ".reread(\"shops\").allow(\"source.shops\")");
        recalculate(
                withDatabaseOfShops(SHOP),
                new RecalculateOptions().reread("shops").allow("source.shops"));

        assertThat(revenue()).containsExactly("Bergen,200", "Oslo,100", "Oslo,101");
    }

    @Test
    void adviceToRereadChangedRowsEndsWhenItIsFollowed() throws Exception {
        exportDays(0, 1);
        run(fed(SHOP));
        Path shops = input.directory.resolve("shops.csv");
        Files.writeString(shops, Files.readString(shops).replace("s1,Oslo", "s1,Bodo"));
        assertThat(run(fed(SHOP)).toString()).contains("rows apply from now on");

        PipelineSummary summary =
                recalculate(fed(SHOP), new RecalculateOptions().reread("shops").allow("source.shops"));

        assertThat(summary.toString()).contains("source.shops: 3 read").doesNotContain("from now on");
    }

    /** With the time of the wall clock, the rows would let a replay read all later orders partition by partition. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsOfAMirrorThatIsReadAgainKeepTheTimeOfAFirstSnapshot(boolean hasProducer) throws Exception {
        exportDays(0, 1);
        run(program(SHOP));
        if (hasProducer) {
            try (var writer = TopicWriter.of(splashdam, "shops", Serdes.String(), Serdes.String())) {
                var _ = writer.write("s7", "{\"city\":\"Bodo\"}", 0);
            }
        }

        input.cities.put("s2", "Bodo");
        input.writeShops();
        run(program(SHOP));

        expectFresh(SHOP);
        try (LogClient logClient = Embedded.on(splashdam).unwrap(LogClient.class)) {
            assertThat(SourceOffsets.newestRowMs(logClient, "shop", List.of("shops")))
                    .isZero();
        }
    }

    @Test
    void newShopWithoutOrdersRecalculatesNothing() throws Exception {
        exportDays(0, 3);
        run(program(SHOP).recalculateOnChange());

        input.cities.put("s4", "Bodo");
        input.writeShops();

        assertThat(run(program(SHOP).recalculateOnChange()).recalculation().parts())
                .isEmpty();
        input.add("export", "s9", 80, 100);
        assertThat(run(program(SHOP).recalculateOnChange()).recalculation().parts())
                .isEmpty();
        assertThat(run(program(SHOP).recalculateOnChange()).recalculation().parts())
                .isEmpty();
        input.cities.put("s9", "Tromso");
        input.writeShops();
        assertThat(run(program(SHOP)).recalculation().parts()).contains("app.daily");
        expectFresh(SHOP);
    }

    @Test
    void newShopAfterAnArchivedFileIsNoObstacle() throws Exception {
        input.add("old", "s1", 0, 100);
        input.add("new", "s2", 30, 100);
        run(fed(SHOP).recalculateOnChange());

        input.delete("old");
        input.cities.put("s4", "Bodo");
        input.writeShops();

        assertThat(run(fed(SHOP).recalculateOnChange()).recalculation().parts()).isEmpty();
        expectFresh(SHOP);
    }

    @Test
    void columnOfAMirrorThatNothingReadsMayChange() throws Exception {
        exportDays(0, 3);
        Files.writeString(input.directory.resolve("shops.csv"), "id,city,phone\ns1,Oslo,1\ns2,Bergen,2\n");
        run(program(SHOP));

        Files.writeString(input.directory.resolve("shops.csv"), "id,city,phone\ns1,Oslo,3\ns2,Bergen,2\n");

        assertThat(run(program(SHOP).recalculateOnChange()).recalculation().parts())
                .isEmpty();
    }

    @Test
    void correctedFileKeepsTheOrdersOfAProducer() throws Exception {
        exportDays(0, 3);
        run(program(SHOP).recalculateOnChange());
        produce(1000);
        run(program(SHOP).recalculateOnChange());

        input.correct("export", 1, 999);
        PipelineSummary summary = run(program(SHOP).recalculateOnChange());

        expectFresh(SHOP);
        assertThat(summary.toString()).contains("topic orders keeps 1000 records that this input does not contain");
        run(program(SHOP.withFactor(2)).recalculateOnChange());
        expectFresh(SHOP.withFactor(2));
    }

    @Test
    void producerOnAClusterLosesNothingWhileItsTopicIsRewritten() throws Exception {
        String bootstrap = splashdam.listen(0);
        exportDays(0, 3);
        run(program(SHOP));
        produce(10);
        input.correct("export", 1, 999);

        var isDone = new AtomicBoolean();
        CompletableFuture<Void> producer = CompletableFuture.runAsync(() -> {
            while (!isDone.get()) {
                produce(1);
            }
        });
        try (Pipeline pipeline = program(SHOP).build(LogConnection.to(bootstrap, Map.of()))) {
            pipeline.recalculate();
        } finally {
            isDone.set(true);
            producer.join();
        }

        try (Pipeline pipeline = program(SHOP).build(LogConnection.to(bootstrap, Map.of()))) {
            pipeline.run();
        }
        expectFresh(SHOP);
    }

    @Test
    void rewriteOfATopicCanBeKilledBeforeEachStep() throws Exception {
        // If the copies of so many records were counted too, the mirror would seem to have shrunk.
        input.addMany("earlier", 101);
        exportDays(0, 3);
        run(program(SHOP));
        produce(10);

        boolean isKilled = true;
        for (int changes = 0; isKilled; changes += 2) {
            input.correct("export", 1, 1000 + changes);
            try (Pipeline pipeline = program(SHOP).build(DyingLog.after(changes, Embedded.on(splashdam)))) {
                pipeline.recalculate();
                isKilled = false;
                assertThat(changes).isGreaterThan(10);
            } catch (DyingLog.Killed e) {
                assertThat(changes).isLessThan(100);
            }
            run(program(SHOP));
            expectFresh(SHOP);
        }
    }

    @Test
    void sinksAndDeadLettersOfARewrittenTopicAreComplete() throws Exception {
        execute("CREATE TABLE theirs (id PRIMARY KEY, cents)");
        var orders = DataFiles.mirror(input.directory.resolve("orders")).as(CsvLines.of("shop"));
        PipelineBuilder copying = Pipeline.builder("copy")
                .source("orders", orders)
                .set("source.orders.errors.tolerance", "all")
                .set("source.orders.errors.dead.letter.queue.topic.name", "bad")
                .sink(
                        "own",
                        "orders",
                        JdbcSink.into(database(), "own", List.of("id", "cents")).creatingTable())
                .sink(
                        "theirs",
                        "orders",
                        JdbcSink.into(database(), "theirs", List.of("id", "cents"))
                                .upserting("id"));
        exportDays(0, 1);
        input.add("export", "s1", 2, "too,many");
        run(copying);
        produce(1);
        run(copying);

        input.correct("export", 1, 999);
        run(copying);

        assertThat(input.rows("own", "cents")).containsExactly("100", "7", "999");
        assertThat(input.rows("theirs", "cents")).containsExactly("100", "7", "999");
        List<String> letters = new ArrayList<>();
        TopicReader.forEach(splashdam, "bad", Serdes.String(), Serdes.String(), (key, line) -> letters.add(line));
        assertThat(letters).singleElement().asString().contains("too,many");

        execute("DELETE FROM theirs");
        input.correct("export", 1, 998);
        run(copying);
        assertThat(input.rows("theirs", "cents")).containsExactly("100", "7", "998");
    }

    @Test
    void correctedOrderLeavesTheRowsOfAllOthersAlone() throws Exception {
        var orders = DataFiles.mirror(input.directory.resolve("orders")).as(CsvLines.of("shop"));
        var shops = DataFiles.feed(input.directory.resolve("shops.csv")).as(CsvLines.of("id"));
        exportDays(0, 1);
        run(SHOP.pipeline(input.directory, shops, orders));
        input.cities.put("s1", "Bodo");
        input.writeShops();
        exportDays(1, 2);
        run(SHOP.pipeline(input.directory, shops, orders));

        input.correct("export", 3, 999);
        run(SHOP.pipeline(input.directory, shops, orders));

        assertThat(revenue()).containsExactly("Bergen,200", "Bergen,999", "Bodo,101", "Oslo,100");
    }

    @Test
    void correctedOrdersAndFurtherColumnsKeepTheirRowsAndNewOrdersGetTheNewOnes() throws Exception {
        twoNightsOfSales();

        input.correct("export", 1, 999);
        execute("UPDATE shops SET city = 'Alta' WHERE id = 's1'", "INSERT INTO shops VALUES ('s4', 'Moss')");
        input.add("export", "s1", 48, 5);
        input.add("export", "s4", 49, 6);
        run(sales(false));
        List<String> expected = List.of("Alta,5", "Bergen,999", "Bodo,3", "Moss,6", "Oslo,1", "Tromso,4");
        assertThat(input.rows("sales", "city, cents")).isEqualTo(expected);

        Path export = input.directory.resolve("orders/export.csv");
        Files.write(
                export,
                Files.readAllLines(export).stream().map(line -> "note," + line).toList());
        assertThat(run(sales(false)).toString()).contains("0 records gone, 0 new");
        assertThat(input.rows("sales", "city, cents")).isEqualTo(expected);
    }

    @Test
    void lookupTableThatIsEmptyForANightKeepsItsRows() throws Exception {
        twoNightsOfSales();
        execute("DELETE FROM shops");
        input.add("export", "s1", 48, 5);

        run(sales(false));

        assertThat(input.rows("sales", "city, cents")).contains("Bodo,5");
    }

    @Test
    void backdatedOrderFindsItsNewShopWhileOnlyALaterApplicationReplays() throws Exception {
        Shop split = SHOP.withSplit(true);
        exportDays(0, 3);
        run(fed(split).recalculateOnChange());

        input.cities.put("s4", "Bodo");
        input.writeShops();
        input.add("export", "s4", 1, 900);
        run(fed(split.withWindowHours(12)).recalculateOnChange());

        expectFresh(split.withWindowHours(12));
    }

    @Test
    void runOnAClusterLeavesNoClientBehind() throws Exception {
        Supplier<List<String>> clients = () -> Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("kafka-"))
                .toList();
        List<String> others = clients.get();
        exportDays(0, 1);

        try (Pipeline pipeline = program(SHOP).build(LogConnection.to(splashdam.listen(0), Map.of()))) {
            pipeline.run(new RunOptions().closeWindows());
        }

        await().untilAsserted(() -> assertThat(clients.get()).isSubsetOf(others));
    }

    @Test
    void ordersThatGetEventTimesKeepTheirRows() throws Exception {
        twoNightsOfSales();

        run(sales(true));

        assertThat(input.rows("sales", "city, cents")).containsExactly("Bergen,2", "Bodo,3", "Oslo,1", "Tromso,4");
    }

    private void twoNightsOfSales() throws Exception {
        execute(
                "CREATE TABLE shops (id TEXT PRIMARY KEY, city TEXT)",
                "INSERT INTO shops VALUES ('s1', 'Oslo'), ('s2', 'Bergen')");
        input.add("export", "s1", 0, 1);
        input.add("export", "s2", 1, 2);
        run(sales(false));
        execute(
                "UPDATE shops SET city = 'Bodo' WHERE id = 's1'",
                "DELETE FROM shops WHERE id = 's2'",
                "INSERT INTO shops VALUES ('s3', 'Tromso')");
        input.add("export", "s1", 24, 3);
        input.add("export", "s3", 25, 4);
        run(sales(false));
    }

    private PipelineBuilder sales(boolean hasEventTimes) {
        return Pipeline.builder("sales")
                .source("shops", JdbcTableSource.of(database(), "shops"))
                .source(
                        "orders",
                        DataFiles.mirror(input.directory.resolve("orders")).as(CsvLines.of("shop")))
                .application("join", builder -> {
                    Consumed<String, Shop.Order> orders = Consumed.of(Shop.Order.class);
                    builder.withTypes(Shop.class).stream(
                                    "orders", hasEventTimes ? orders.withEventTime(Shop.Order::placed) : orders)
                            .join(
                                    builder.table("shops", Consumed.of(Shop.Branch.class)),
                                    (order, shop) -> new Shop.Sale(order.id(), shop.city(), order.cents()))
                            .to("sales");
                })
                .sink("sales", JdbcSink.into(database(), "sales").creatingTable(), Shop.Sale.class)
                .recalculateOnChange();
    }

    @Test
    void feedThatIsReadAgainKeepsArchivedAndForgottenRecords() throws Exception {
        input.add("archived", "s1", 0, 50);
        exportDays(0, 3);
        run(fed(SHOP));
        input.delete("archived");

        roll(3);
        input.correct("export", 2, 999);

        assertThat(failure(fed(SHOP).recalculateOnChange()))
                .hasMessageContainingAll("999", ".reread(\"orders\")", "accept()");
        recalculate(fed(SHOP), new RecalculateOptions().reread("orders"));
        expectFresh(SHOP);
        roll(4);
        run(fed(SHOP));
        expectFresh(SHOP);
    }

    @Test
    void formulaBehindATableThatForgetsIsCorrectedFromTheLog() throws Exception {
        execute("CREATE TABLE orders (id INTEGER PRIMARY KEY, cents INT)");
        for (int day = 0; day < 6; day++) {
            execute(
                    "DELETE FROM orders",
                    "INSERT INTO orders VALUES (%d, 100), (%d, 100)".formatted(2 * day, 2 * day + 1));
            run(taxes(10));
        }

        run(taxes(25));

        assertThat(input.rows("taxes", "cents")).hasSize(12).containsOnly("25");
        execute("UPDATE orders SET cents = 200 WHERE id = 11");
        recalculate(taxes(25), new RecalculateOptions().reread("orders").allow("source.orders"));
        assertThat(input.rows("taxes", "cents")).hasSize(12).containsOnlyOnce("50");
    }

    @Test
    void feedThatIsReadAgainDoesNotLoseTheResultsOfExpiredRecordsUnasked() throws Exception {
        input.add("archived", "s1", 0, 50);
        run(fed(SHOP));
        input.delete("archived");
        ShopFiles.expire(splashdam, "orders");
        exportDays(1, 2);
        run(fed(SHOP));

        assertThatThrownBy(() -> recalculate(fed(SHOP), new RecalculateOptions().reread("orders")))
                .hasMessageContainingAll("topic.orders", "the new results would lack");
        expectFresh(SHOP);
    }

    @Test
    void changedRowsOfAGlobalTableDoNotReachThePastUnasked() throws Exception {
        IntFunction<PipelineBuilder> times = factor -> Pipeline.builder("shop")
                .set("state.dir", input.directory.resolve("state").toString())
                .source("shops", JdbcTableSource.of(database(), "shops"))
                .source(
                        "orders",
                        DataFiles.feed(input.directory.resolve("orders")).as(CsvLines.of("shop")))
                .application("sales", builder -> {
                    var shops = builder.withTypes(Shop.class).globalTable("shops", Consumed.of(Shop.Branch.class));
                    builder.stream("orders", Consumed.of(Shop.Order.class))
                            .join(
                                    shops,
                                    (shop, order) -> shop,
                                    (order, shop) -> new Shop.Sale(order.id(), shop.city(), factor * order.cents()))
                            .to("sales");
                })
                .sink("sales", JdbcSink.into(database(), "sales").creatingTable(), Shop.Sale.class)
                .recalculateOnChange();
        execute(
                "CREATE TABLE shops (id TEXT PRIMARY KEY, city TEXT)",
                "INSERT INTO shops VALUES ('s1', 'Oslo'), ('s2', 'Bergen')");
        exportDays(0, 1);
        run(times.apply(1));
        run(times.apply(2));
        execute("UPDATE shops SET city = 'Bodo' WHERE id = 's1'", "DELETE FROM shops WHERE id = 's2'");
        run(times.apply(2));

        assertThat(failure(times.apply(3))).hasMessageContainingAll("topic.shops", "2 of its rows have changed");
        assertThat(input.rows("sales", "city, cents")).containsExactly("Bergen,400", "Oslo,200");
    }

    @Test
    void renamedSourceContinues() throws Exception {
        Function<String, PipelineBuilder> named = name -> Pipeline.builder("copy")
                .source(
                        name,
                        "orders",
                        DataFiles.feed(input.directory.resolve("orders")).as(CsvLines.of("shop")))
                .sink("orders", JdbcSink.into(database(), "copies").creatingTable());
        exportDays(0, 1);
        run(named.apply("files"));

        exportDays(1, 2);
        run(named.apply("exports"));
        exportDays(2, 3);
        run(named.apply("files"));

        assertThat(input.rows("copies", "id")).hasSize(6).doesNotHaveDuplicates();
    }

    @Test
    void renamedTopicOfAFeedDoesNotCostItsHistoryUnasked() throws Exception {
        Function<String, PipelineBuilder> through = topic -> Pipeline.builder("copy")
                .source(topic, DataFiles.feed(input.directory.resolve("orders")).as(CsvLines.of("shop")))
                .application(
                        "copy",
                        builder -> builder.withTypes().stream(topic, Consumed.of(String.class))
                                .to("copies"))
                .sink("copies", JdbcSink.into(database(), "copies").creatingTable())
                .recalculateOnChange();
        exportDays(0, 3);
        run(through.apply("orders"));
        roll(3);

        assertThat(failure(through.apply("sales")))
                .hasMessageContainingAll(
                        "give it the topic orders again",
                        "nothing reads it any longer",
                        "new RecalculateOptions().allow(\"topic.orders\"))");
        assertThat(assertThrows(
                        PipelineException.class, () -> recalculate(through.apply("sales"), new RecalculateOptions())))
                .hasMessageContaining("topic.orders: nothing reads it any longer");
        assertThat(input.rows("copies", "id")).hasSize(6);

        recalculate(through.apply("sales"), new RecalculateOptions().allow("topic.orders"));
        assertThat(input.rows("copies", "id"))
                .containsExactlyInAnyOrderElementsOf(input.files.values().stream()
                        .flatMap(List::stream)
                        .map(ShopFiles.Line::id)
                        .toList());
    }

    @Test
    @Tag("scaled")
    void eachNightReadsOnlyItsOwnInput() throws Exception {
        exportDays(0, 3);
        run(fed(SHOP).recalculateOnChange());
        List<String> expected = new ArrayList<>(revenue());

        int nights = Soak.size(100);
        for (int day = 3; day < nights + 3; day++) {
            input.cities.put("s2", "City" + day);
            input.writeShops();
            roll(day);
            PipelineSummary summary = run(fed(SHOP).recalculateOnChange());

            assertThat(summary.application("daily").read()).isEqualTo(3);
            assertThat(summary.recalculation().parts()).isEmpty();
            assertThat(summary.differences()).extracting(Difference::kind).containsOnly(Difference.Kind.CHANGED);
            expected.addAll(List.of("Oslo," + (100 + day), "City" + day + "," + (200 + day)));
        }

        assertThat(revenue()).containsExactlyInAnyOrderElementsOf(expected);
        recalculate(fed(SHOP), new RecalculateOptions().all());
        assertThat(revenue()).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** Appends two orders for each day. */
    private void exportDays(int from, int end) throws IOException {
        for (int day = from; day < end; day++) {
            input.add("export", "s1", 24L * day, 100 + day);
            input.add("export", "s2", 24L * day + 1, 200 + day);
        }
    }

    /** Lets the export forget its first day, and adds another one. */
    private void roll(int newDay) throws IOException {
        List<Line> firstDay = input.files.get("export").subList(0, 2);
        input.deleted.addAll(firstDay);
        firstDay.clear();
        exportDays(newDay, newDay + 1);
    }

    private void produce(int count) {
        try (var writer = TopicWriter.of(splashdam, "orders", Serdes.String(), Serdes.String())) {
            for (int i = 0; i < count; i++) {
                var order = new Line("p", "s1", ShopFiles.OPENING.plus(Duration.ofHours(50)), "7");
                String json = "{\"id\":\"p\",\"placed\":\"" + order.placed() + "\",\"cents\":7}";
                var _ = writer.write("s1", json, System.currentTimeMillis());
                input.deleted.add(order);
            }
        }
    }

    private PipelineBuilder withDatabaseOfShops(Shop shop) {
        var orders = DataFiles.feed(input.directory.resolve("orders")).as(CsvLines.of("shop"));
        return shop.pipeline(input.directory, JdbcTableSource.of(database(), "shops"), orders)
                .recalculateOnChange();
    }

    record Amount(long cents) {}

    private PipelineBuilder taxes(int percent) {
        return Pipeline.builder("taxes")
                .source("orders", JdbcSource.of(database(), "orders", "id"))
                .application(
                        "tax",
                        builder -> builder.withTypes(Amount.class).stream("orders", Consumed.of(Amount.class))
                                .mapValues(order -> new Amount(order.cents() * percent / 100))
                                .to("taxes"))
                .sink("taxes", JdbcSink.into(database(), "taxes").creatingTable(), Amount.class)
                .recalculateOnChange();
    }

    private List<String> revenue() throws SQLException {
        return input.rows("revenue", "city, cents");
    }

    private Database database() {
        return Database.at("jdbc:sqlite:" + input.directory.resolve("shop.db"));
    }

    private void execute(String... statements) throws SQLException {
        try (Connection database = input.connect()) {
            for (String sql : statements) {
                database.createStatement().execute(sql);
            }
        }
    }
}
