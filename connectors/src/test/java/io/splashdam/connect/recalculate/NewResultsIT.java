package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.PipelineSummary.Unsent;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a recalculation sends an HTTP server those results of old input that it has not got before. */
@Timeout(120)
class NewResultsIT {
    private final Splashdam splashdam = Splashdam.inMemory();
    private final LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
    private final Pager pager = new Pager();

    /** Stands for a file that a function reads. Its fingerprint ignores a volatile field. */
    private static volatile long limitOfFile;

    private String keyColumn = "shop";

    @TempDir
    private Path directory;

    record Order(String id, Instant placed, long cents) {}

    @AfterEach
    void close() {
        pager.close();
        splashdam.close();
    }

    @Test
    void aCorrectedAmountRaisesItsAlertOnce() throws Exception {
        PipelineBuilder program = program(orders -> above(1_000, orders).mapValues(Order::id));
        export(2_000, 500, 2_000, 2_000);
        run(program);

        export(500, 2_000, 2_500, 2_000);
        assertThat(run(program).unsent()).containsExactly(new Unsent("sink.pager", 2));
        assertThat(pager.received()).containsExactly("o0", "o1", "o2", "o3");

        export(500, 2_000, 2_500, 3_000);
        run(program);
        assertThat(pager.received()).containsExactly("o0", "o1", "o2", "o3");
    }

    @Test
    void aRecalculationThatWithdrawsNoResultLeavesNoHashes() throws Exception {
        export(2_000, 500);
        run(alerting());
        export(2_500, 2_000);

        run(alerting());

        assertThat(pager.received()).containsExactly("o0", "o1");
        assertThat(log.topics()).noneMatch(topic -> topic.endsWith("-sent"));
    }

    @Test
    void aResultThatVanishesAndReturnsIsNotSentAgain() throws Exception {
        for (long[] cents : new long[][] {{2_000, 500}, {500, 500}, {500, 2_000}, {2_000, 2_000}}) {
            export(cents);
            run(alerting());
        }

        assertThat(pager.received()).containsExactly("o0", "o1");
    }

    @Test
    void theResultsOfAnHttpSinkAreKeptAsLongAsTheInput() throws Exception {
        export(2_000);
        run(alerting());
        assertThat(log.topicSettings("alerts")).containsEntry("retention.ms", "-1");

        try (Pipeline pipeline = alerting().keepInput(Duration.ofDays(90)).build(Embedded.on(splashdam))) {
            assertThat(pipeline.plan().storage().inputs())
                    .hasSize(2)
                    .allMatch(input -> input.keptMs() == 7_776_000_000L);
        }
    }

    @Test
    void resultsOutlastTheLimitOfTheInputUntilTheyAreSent() throws Exception {
        var alerts = new TopicPartition("alerts", 0);
        export(2_000);
        pager.answerWith(503);
        try (var broker = Splashdam.open(directory.resolve("data"), Map.of("log.retention.check.interval.ms", "20"));
                Pipeline service = alerting().keepInput(Duration.ofSeconds(1)).build(Embedded.on(broker))) {
            LogClient onDisk = Embedded.on(broker).unwrap(LogClient.class);
            service.serve();
            await().until(() -> onDisk.endOffset(alerts) > 0);
            await().until(() -> onDisk.beginningOffset(new TopicPartition("orders", 0)) > 0);
            await().during(Duration.ofMillis(300)).until(() -> onDisk.beginningOffset(alerts) == 0);

            pager.answerWith(200);

            await().untilAsserted(() -> assertThat(pager.received()).containsExactly("o0"));
            await().until(() -> onDisk.beginningOffset(alerts) > 0);
        }
    }

    @Test
    void anotherKeyOfTheSourceMakesNoResultNew() throws Exception {
        export(2_000, 2_000);
        run(alerting());
        keyColumn = "id";

        assertThat(run(alerting()).unsent()).containsExactly(new Unsent("sink.pager", 2));
        assertThat(pager.received()).containsExactly("o0", "o1");
    }

    @Test
    void anEditThatIsNotNoticedRaisesNoAlertsForOldInput() throws Exception {
        PipelineBuilder program = program(orders ->
                orders.filter((shop, order) -> order.cents() > limitOfFile).mapValues(Order::id));
        export(2_000, 500);
        limitOfFile = 1_000;
        run(program);
        limitOfFile = 400;

        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().all());
            assertThat(pipeline.run().unsent()).containsExactly(new Unsent("sink.pager", 2));
        }
        assertThat(pager.received()).containsExactly("o0");
    }

    @Test
    @Tag("soak")
    @Timeout(600)
    void aNewResultIsSentOnceAfterAKillBeforeEachStep() throws Exception {
        boolean isKilled = true;
        for (int changes = 0; isKilled; changes++) {
            assertThat(changes).isLessThan(200);
            var round = new NewResultsIT();
            round.directory = Files.createDirectory(directory.resolve("round" + changes));
            try {
                isKilled = round.correctAndKill(changes);
                assertThat(round.pager.received()).as("killed after " + changes).containsExactly("o0", "o1");
            } finally {
                round.close();
            }
        }
    }

    private boolean correctAndKill(int changes) throws Exception {
        export(2_000, 500);
        run(alerting());
        export(500, 2_000);
        boolean isKilled = false;
        try (Pipeline pipeline = alerting().build(DyingLog.after(changes, Embedded.on(splashdam)))) {
            pipeline.run();
        } catch (DyingLog.Killed e) {
            isKilled = true;
            run(alerting());
        }
        export(2_000, 2_000);
        run(alerting());
        return isKilled;
    }

    @Test
    void aRandomFieldMakesNoResultNew() throws Exception {
        PipelineBuilder program =
                program(orders -> above(1_000, orders).mapValues(order -> order.id() + " " + UUID.randomUUID()));
        export(2_000, 500, 2_000);
        run(program);
        export(2_000, 2_000, 2_000);

        run(program);

        assertThat(pager.received()).map(alert -> alert.substring(0, 2)).containsExactly("o0", "o1", "o2");
    }

    @Test
    void aLoweredThresholdRaisesNoAlertsForOldInput() throws Exception {
        export(2_000, 500, 200);
        run(program(orders -> above(1_000, orders).mapValues(Order::id)));

        run(program(orders -> above(400, orders).mapValues(order -> "large " + order.id())));

        assertThat(pager.received()).containsExactly("o0");
    }

    /** The first runs have merged the updates in another way than the replay does. */
    @Test
    void anEarlierUpdateOfASumIsNotSentAfterTheLatestOne() throws Exception {
        PipelineBuilder program = program(orders -> orders.groupByKey()
                .aggregate(() -> 0L, (shop, order, sum) -> sum + order.cents())
                .toStream()
                .mapValues(sum -> "sum " + sum));
        export(1, 2, 4);
        run(program);
        assertThat(pager.received()).containsExactly("sum 7");

        try (Pipeline pipeline = program.set("statestore.cache.max.bytes", 0).build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().all());
            assertThat(pipeline.run().unsent()).containsExactly(new Unsent("sink.pager", 3));
        }

        assertThat(pager.received()).containsExactly("sum 7");
    }

    @Test
    void resultsThatTheTopicHasLostAreNotSentAgain() throws Exception {
        PipelineBuilder program = program(orders -> above(1_000, orders).mapValues(Order::id));
        export(2_000, 2_000);
        run(program);
        log.admin().deleteRecords(Map.of(new TopicPartition("alerts", 0), 1L));
        export(2_000, 2_500);

        run(program);

        assertThat(pager.received()).containsExactly("o0", "o1");
    }

    private PipelineBuilder alerting() {
        return program(orders -> above(1_000, orders).mapValues(Order::id));
    }

    private static KStream<String, Order> above(long cents, KStream<String, Order> orders) {
        return orders.filter((shop, order) -> order.cents() > cents);
    }

    private PipelineBuilder program(Function<KStream<String, Order>, KStream<String, String>> alerts) {
        Path file = directory.resolve("orders.csv");
        return Pipeline.builder("shop")
                .set("state.dir", directory.resolve("state").toString())
                .source("orders", DataFiles.mirror(file).as(CsvLines.of(keyColumn)))
                .topic("orders", 1)
                .topic("alerts", 1)
                .application("watch", builder -> {
                    Consumed<String, Order> orders = Consumed.of(Order.class).withEventTime(Order::placed);
                    alerts.apply(builder.withTypes(Order.class).stream("orders", orders))
                            .to("alerts");
                })
                .sink("pager", "alerts", HttpSink.single(pager.url()))
                .recalculateOnChange();
    }

    private void export(long... cents) throws IOException {
        StringBuilder lines = new StringBuilder("id,shop,placed,cents\n");
        for (int i = 0; i < cents.length; i++) {
            lines.append("o" + i + ",s1,2026-03-02T10:0" + i + ":00Z," + cents[i] + "\n");
        }
        Files.writeString(directory.resolve("orders.csv"), lines);
    }

    private PipelineSummary run(PipelineBuilder program) throws InterruptedException {
        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            return pipeline.run();
        }
    }
}
