package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a chain of two applications, a table and a sink through the public API. */
@Timeout(60)
class JavaPipelineIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final List<String> HOURS = List.of("Bern 0 30", "Oslo 0 30", "Bern 1 30", "Oslo 1 30");

    @TempDir
    Path temp;

    private Splashdam splashdam;

    record Order(String shop, long minute) {}

    record Shop(String id, String city) {}

    static class Cities {
        static Topology topology() {
            StreamsBuilder builder = new StreamsBuilder();
            var shops = builder.globalTable(
                    "shops", Consumed.with(TEXT, JsonSerde.of(Shop.class)), Materialized.as("shops"));
            builder.stream(
                            "orders",
                            Consumed.with(TEXT, JsonSerde.of(Order.class))
                                    .withTimestampExtractor(
                                            (record, before) -> ((Order) record.value()).minute() * 60_000))
                    .join(shops, (key, order) -> order.shop(), (order, shop) -> shop.city())
                    .selectKey((key, city) -> city)
                    .to("by-city");
            return builder.build();
        }
    }

    private static void hours(StreamsBuilder builder) {
        KGroupedStream<String, String> cities =
                builder.<String, String>stream("by-city").groupByKey();
        cities.count(Materialized.as("totals"));
        cities.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream()
                .map((key, count) ->
                        KeyValue.pair("", key.key() + " " + key.window().start() / 3_600_000 + " " + count))
                .to("hours");
    }

    private PipelineBuilder sales() {
        return complete(Pipeline.builder("sales")
                .source("orders", LogFiles.of(temp.resolve("orders.csv")).as(CsvLines.of("shop")))
                .topic("orders", 4)
                .application("locate", Cities.topology()));
    }

    private PipelineBuilder complete(PipelineBuilder builder) {
        return builder.source("shops", LogFiles.of(temp.resolve("shops.csv")).as(CsvLines.of("id")))
                .application("hours", JavaPipelineIT::hours)
                .sink("hours", FileSink.into(temp.resolve("out")))
                .set("default.key.serde", TEXT)
                .set("default.value.serde", Serdes.StringSerde.class);
    }

    @BeforeEach
    void open() throws IOException {
        Files.writeString(temp.resolve("shops.csv"), "id,city\n0,Bern\n1,Oslo\n");
        Files.writeString(temp.resolve("orders.csv"), "shop,minute\n");
        appendOrders(0, 90);
        splashdam = Splashdam.open(temp.resolve("data"), Map.of("group.initial.rebalance.delay.ms", "0"));
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false})
    void plansRunsQueriesAndResets(boolean isRemote) throws Exception {
        appendOrders(90, 120);
        LogConnection log = isRemote ? LogConnection.to(splashdam.listen(0), Map.of()) : Embedded.on(splashdam);
        PipelineBuilder sales = isRemote ? sales().set("state.dir", temp.resolve("state")) : sales();
        try (Pipeline pipeline = sales.build(log)) {
            PipelinePlan plan = pipeline.plan();
            assertThat(plan.refusal()).isNull();
            assertThat(plan.states())
                    .isNotEmpty()
                    .allMatch(state -> state.outcome().equals("new"));
            assertThat(splashdam.client().partitionCount("orders")).isNegative();

            assertThat(pipeline.run(new RunOptions().closeWindows()).toString()).startsWith("""
                    source.orders: 120 read
                    source.shops: 2 read
                    app.locate: 120 read, 120 written
                    app.hours: 120 read, 4 written
                    sink.hours-sink: 4 written
                    """);

            assertThat(written()).containsExactlyInAnyOrderElementsOf(HOURS);
            assertThat(pipeline.app("locate").store("shops").get("1")).isEqualTo(new Shop("1", "Oslo"));
            assertThat(pipeline.app("hours").store("totals").get("Bern")).isEqualTo(60L);
            assertFails(() -> pipeline.recalculate(new RecalculateOptions().all()), Reason.CONFLICT, "is running");
        }
        try (Pipeline pipeline = sales.build(log)) {
            assertThat(pipeline.plan().states())
                    .allMatch(state -> state.outcome().equals("kept"));

            assertThat(pipeline.recalculate(new RecalculateOptions().all()).parts())
                    .contains("app.locate", "app.hours", "sink.hours-sink");

            assertThat(pipeline.run(new RunOptions().closeWindows())
                            .application("hours")
                            .read())
                    .isEqualTo(120);
            assertThat(written()).containsExactlyInAnyOrderElementsOf(HOURS);
            assertThat(pipeline.app("hours").store("totals").get("Bern")).isEqualTo(60L);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true})
    @Tag("soak")
    void plansRunsQueriesAndResetsOverTcp(boolean isRemote) throws Exception {
        plansRunsQueriesAndResets(isRemote);
    }

    @ParameterizedTest
    @CsvSource({"false, 3, 0", "false, 4, 0", "true, 4, 30"})
    void oldOrdersJoinTheSameRowsInTheFirstRunAndAfterARecalculation(
            boolean hasTimes, int partitions, int beforeTheMove) throws Exception {
        record Site(String city, long minute) {}
        Files.writeString(temp.resolve("shops.csv"), "id,city,minute\n0,Bern,0\n1,Oslo,0\n0,Rome,60\n");
        var sites = hasTimes
                ? Consumed.of(Site.class).withEventTime(site -> Instant.ofEpochSecond(60 * site.minute()))
                : Consumed.of(Site.class);
        var orders = Consumed.of(Order.class).withEventTime(order -> Instant.ofEpochSecond(60 * order.minute()));
        PipelineBuilder sales = Pipeline.builder("sales")
                .source("orders", LogFiles.of(temp.resolve("orders.csv")).as(CsvLines.of("shop")))
                .source("shops", LogFiles.of(temp.resolve("shops.csv")).as(CsvLines.of("id")))
                .topic("orders", 4)
                .topic("shops", partitions)
                .application(
                        "locate",
                        builder -> builder.withTypes().stream("orders", orders)
                                .join(builder.table("shops", sites), (order, site) -> site.city())
                                .to("cities"));

        for (int run = 0; run < 2; run++) {
            try (Pipeline pipeline = sales.build(Embedded.on(splashdam))) {
                pipeline.recalculate(new RecalculateOptions().all());
                pipeline.run(new RunOptions().closeWindows());
            }
            List<String> cities = new ArrayList<>();
            TopicReader.forEach(splashdam, "cities", TEXT, TEXT, (shop, city) -> cities.add(city));
            assertThat(cities).hasSize(90).filteredOn("Bern"::equals).hasSize(beforeTheMove);
        }
    }

    @Test
    @Tag("soak")
    void eachOfTwoInstancesReturnsWithTheCompleteResults() throws Exception {
        appendOrders(90, 120);
        try (Splashdam broker = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "1000"))) {
            String bootstrap = broker.listen(0);
            PipelineBuilder sales = sales().set("consumer.heartbeat.interval.ms", 100);
            try (Pipeline one = sales.set("state.dir", temp.resolve("1")).build(LogConnection.to(bootstrap, Map.of()));
                    Pipeline two =
                            sales.set("state.dir", temp.resolve("2")).build(LogConnection.to(bootstrap, Map.of()))) {
                FutureTask<List<String>> other = new FutureTask<>(() -> {
                    two.run(new RunOptions().closeWindows());
                    return written();
                });
                new Thread(other).start();

                one.run(new RunOptions().closeWindows());

                assertThat(written()).containsExactlyInAnyOrderElementsOf(HOURS);
                assertThat(other.get()).containsExactlyInAnyOrderElementsOf(HOURS);
                assertThat(List.of(one, two))
                        .anyMatch(each -> each.app("hours").state().hasCompletedShutdown());
            }
        }
    }

    @Test
    void recordsThatFollowAnEndNameItsRemedyFirst() throws Exception {
        try (Pipeline pipeline = sales().build(Embedded.on(splashdam))) {
            pipeline.run(new RunOptions().closeWindows());
        }
        appendOrders(90, 120);

        try (Pipeline pipeline = sales().build(Embedded.on(splashdam))) {
            assertThatThrownBy(() -> pipeline.run(new RunOptions().closeWindows()))
                    .hasMessageContaining(
                            "). An earlier run has closed their windows. Unless it used RunOptions.closeWindows() or endInput(),")
                    .hasMessageContaining("To calculate the results again, use `pipeline.recalculate()`");
            assertThat(pipeline.app("hours").droppedRecords().toString())
                    .contains("closed by an earlier run. To count them, use")
                    .doesNotContain("closeWindows");
        }
    }

    @Test
    void aSecondSinkOfATopicGetsAName() throws Exception {
        FileSink copy = FileSink.into(temp.resolve("copy"));
        assertThatThrownBy(() -> sales().sink("hours", copy)).hasMessageContaining("sink(NAME, \"hours\", …)");

        try (Pipeline pipeline = sales().sink("copy", "hours", copy).build(Embedded.on(splashdam))) {
            assertThat(pipeline.run(new RunOptions().closeWindows()).toString())
                    .contains("sink.hours-sink: 4 written", "sink.copy: 4 written");
        }
    }

    @Test
    void aSecondSourceOfATopicGetsAName() throws Exception {
        Files.writeString(temp.resolve("shops.csv"), "id,city\n0,Bern\n");
        var north = LogFiles.of(Files.writeString(temp.resolve("north.csv"), "id,city\n1,Oslo\n"))
                .as(CsvLines.of("id"));
        appendOrders(90, 120);
        assertThatThrownBy(() -> sales().source("shops", north)).hasMessageContaining("source(NAME, \"shops\", …)");

        try (Pipeline pipeline = sales().source("north", "shops", north).build(Embedded.on(splashdam))) {
            assertThat(pipeline.run(new RunOptions().closeWindows()).toString())
                    .contains("source.shops: 1 read", "source.north: 1 read");
        }

        assertThat(written()).containsExactlyInAnyOrderElementsOf(HOURS);
    }

    @Test
    void summaryNamesTheResultsThatWait() throws Exception {
        Pipeline pipeline = sales().build(Embedded.on(splashdam));
        PipelineSummary summary;
        try (pipeline) {
            summary = pipeline.run();
        }

        assertThat(summary.waiting()).singleElement().satisfies(waiting -> {
            assertThat(waiting.application()).isEqualTo("hours");
            assertThat(waiting.count()).isEqualTo(2);
            assertThat(waiting.timeMs()).isEqualTo(7_200_000);
        });
        assertThat(summary.toString())
                .contains("\napp.hours: 2 final results wait in count (JavaPipelineIT.java:")
                .contains(") for a record at 1970-01-01T02:00:00Z or later\n", " 2 waiting\n");
        assertThat(pipeline.summary().waiting()).isEqualTo(summary.waiting());
    }

    @Test
    void aFileContinuesTheWindowsThatAProgramHasKept() throws Exception {
        try (Pipeline pipeline = sales().build(Embedded.on(splashdam))) {
            pipeline.run();
        }
        appendOrders(90, 120);
        Path file = Files.write(
                temp.resolve("sales.properties"),
                List.of(
                        "bootstrap=elsewhere:9092",
                        "app.locate.class=" + Cities.class.getName(),
                        "source.orders.type=log",
                        "source.orders.format=csv",
                        "source.orders.key=shop",
                        "source.orders.topic=orders"));
        PipelineBuilder fromFile = Pipeline.read(file).set("source.orders.path", temp.resolve("orders.csv"));

        try (Pipeline pipeline = complete(fromFile).build(Embedded.on(splashdam))) {
            assertThat(pipeline.run(new RunOptions().closeWindows())
                            .application("locate")
                            .read())
                    .isEqualTo(30);
        }

        assertThat(written()).containsExactlyInAnyOrderElementsOf(HOURS);
    }

    @Test
    void aServiceCatchesUpAndThenPausesOnlyTheFailedPart() throws Exception {
        try (Pipeline pipeline = sales().build(Embedded.on(splashdam))) {
            pipeline.serve();
            appendOrders(90, 120);
            assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();
            assertThat(pipeline.app("hours").store("totals").get("Oslo")).isEqualTo(60L);

            Files.writeString(temp.resolve("orders.csv"), "0,noon\n", StandardOpenOption.APPEND);

            assertFails(() -> pipeline.awaitCaughtUp(TIMEOUT), Reason.FAILED, "app.locate: ");
            assertThat(pipeline.app("hours").state()).isEqualTo(KafkaStreams.State.RUNNING);
        }
    }

    @Test
    void aChangedTopologyIsRefusedUntilItIsRecalculated() throws Exception {
        try (Pipeline pipeline = sales().build(Embedded.on(splashdam))) {
            pipeline.run(new RunOptions().closeWindows());
        }
        Consumer<StreamsBuilder> latest = builder -> builder.stream("by-city", Consumed.with(TEXT, TEXT))
                .groupByKey()
                .reduce(String::concat, Materialized.as("totals"));
        try (Pipeline pipeline =
                Pipeline.builder("sales").application("hours", latest).build(Embedded.on(splashdam))) {
            assertThat(pipeline.plan().refusal()).hasMessageContaining("does not match its state");
            pipeline.recalculate();
            pipeline.run(new RunOptions().closeWindows());
            assertThat(pipeline.app().store("totals").get("Bern")).isEqualTo("Bern".repeat(45));
        }
    }

    @Test
    void unsortedInputFailsARunOnlyWithoutTheWait() throws Exception {
        appendOrders(0, 60);
        Pipeline failed = sales().set("late.records.wait.ms", 0).build(Embedded.on(splashdam));
        try (failed) {
            assertFails(() -> failed.run(new RunOptions().closeWindows()), Reason.INCOMPLETE, "sales-hours");
        }
        assertThat(failed.summary().application("hours").dropped()).isPositive();
        try (Pipeline pipeline = sales().build(Embedded.on(splashdam))) {
            pipeline.recalculate();
            assertThat(pipeline.run(new RunOptions().closeWindows())
                            .application("hours")
                            .dropped())
                    .isZero();
        }
    }

    @RepeatedTest(2)
    void aChainIsTestedInMemory() throws Exception {
        try (Splashdam memory = Splashdam.inMemory();
                Pipeline pipeline = sales().withoutConnectors().build(Embedded.on(memory))) {
            pipeline.serve();
            try (var shops = TopicWriter.of(memory, "shops", TEXT, JsonSerde.of(Shop.class))) {
                shops.write("7", new Shop("7", "Riga"), 0);
            }
            assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();
            try (var orders = TopicWriter.of(memory, "orders", TEXT, JsonSerde.of(Order.class))) {
                orders.write("7", new Order("7", 61), 0);
            }

            pipeline.run(new RunOptions().closeWindows());

            assertThat(TopicReader.latest(memory, "hours", TEXT, TEXT)).containsValue("Riga 1 1");
        }
    }

    @Test
    void theLastWindowsWaitForAnotherPipeline() throws Exception {
        Consumer<StreamsBuilder> delay = builder -> builder.stream("early", Consumed.with(TEXT, TEXT))
                .delay(Duration.ofSeconds(2), Held.with(TEXT, TEXT))
                .to("by-city", Produced.with(TEXT, TEXT));
        PipelineBuilder first = Pipeline.builder("first").topic("early", 1).application("delay", delay);
        try (Pipeline writer = first.build(Embedded.on(splashdam));
                Pipeline reader =
                        complete(Pipeline.builder("sales")).withoutConnectors().build(Embedded.on(splashdam))) {
            writer.serve();
            reader.serve();
            try (var early = TopicWriter.of(splashdam, "early", TEXT, TEXT)) {
                early.write("Riga", "Riga").join();
            }
            reader.run(new RunOptions().closeWindows());
        }
        assertThat(TopicReader.latest(splashdam, "hours", TEXT, TEXT)).hasSize(1);
    }

    @Test
    void mistakesAreNamed() throws IOException {
        LogConnection log = Embedded.on(splashdam);
        assertFails(() -> sales().topic("ordres", 2).build(log), Reason.INVALID, "topic.ordres.partitions");
        assertFails(() -> sales().set("app.huors.backfill", true).build(log), Reason.INVALID, "no application huors");
        assertFails(() -> sales().application("hours", Cities.topology()), Reason.INVALID, "unique name");
        Files.delete(temp.resolve("shops.csv"));
        try (Pipeline pipeline = sales().build(log)) {
            assertFails(() -> pipeline.app("huors"), Reason.NOT_FOUND, "sales-hours");
            assertFails(() -> pipeline.run(new RunOptions().closeWindows()), Reason.FAILED, "shops.csv");
            assertThat(pipeline.status("orders").records()).isZero();
        }
    }

    private static void assertFails(ThrowingCallable call, Reason reason, String text) {
        assertThatThrownBy(call)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        PipelineException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private void appendOrders(int from, int to) throws IOException {
        var lines = IntStream.range(from, to).mapToObj(minute -> minute % 2 + "," + minute);
        Files.write(temp.resolve("orders.csv"), lines.toList(), StandardOpenOption.APPEND);
    }

    private List<String> written() throws IOException {
        List<String> lines = new ArrayList<>();
        try (var files = Files.newDirectoryStream(temp.resolve("out"), "*.txt")) {
            for (Path file : files) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }
}
