package io.splashdam.tests.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.tests.program.FirstPipeline.Run;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the documented first pipeline through its {@code main}, with the class path of the one dependency. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class FirstPipelineIT {
    private static final Path README = Path.of("../../README.md");
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final List<String> ROWS =
            List.of("2026-03-02|Bergen|500", "2026-03-02|Oslo|2000", "2026-03-03|Oslo|300");

    private static String archiveOption;

    private FirstPipeline program;

    @BeforeAll
    static void archiveClasses(@TempDir Path directory) throws Exception {
        archiveOption = FirstPipeline.archiveClasses(directory);
    }

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        program = new FirstPipeline(directory, archiveOption);
    }

    @AfterEach
    void stop() {
        program.close();
    }

    @Test
    void printsOnlyWhatThePagesShowAndContinuesItsSums() throws Exception {
        String source = FirstPipeline.blocks(FirstPipeline.PAGE, "java").get(0);
        assertThat(FirstPipeline.blocks(README, "java").get(0)).isEqualTo(source);
        assertThat(source.substring(source.indexOf("public class")).lines()).hasSizeLessThanOrEqualTo(30);

        Run first = program.run();

        assertThat(first.exitCode()).as(first.err()).isZero();
        String printed = first.out() + first.err() + String.join("\n", program.rows()) + "\n";
        for (Path page : List.of(README, FirstPipeline.PAGE)) {
            String shown = FirstPipeline.blocks(page, "console").get(0).replaceAll("(?m)^\\$ .*\n", "");
            assertThat(printed).isEqualTo(shown);
        }

        program.appendOrder("s3,2026-03-03T08:00:00Z,40");
        assertThat(program.run("-o", "json").out()).hasLineCount(1).contains("\"read\":1,\"written\":1");
        assertThat(program.rows()).containsExactly(ROWS.get(0), ROWS.get(1), "2026-03-03|Oslo|340");
    }

    @Test
    void slowSourceAndSlowFunctionWriteEachSumOnce() throws Exception {
        // Each poll and each order takes longer than the commit interval.
        program.compile(source -> source.replace("order.cents()", "slowly(order.cents())")
                .replaceFirst("\\.source\\(\"orders\".*", ".source(\"orders\", context -> Revenue::pollOrder)")
                .replace("static void daily", """
                static long orders;
                static long slowly(long value) {
                    java.util.concurrent.locks.LockSupport.parkNanos(120_000_000);
                    return value;
                }
                static boolean pollOrder(io.splashdam.pipeline.connector.SourceOutput output, long maxBytes) {
                    byte[] order = "{\\"placed\\":\\"2026-03-02T09:15:00Z\\",\\"cents\\":5}".getBytes();
                    output.offer("", io.splashdam.pipeline.connector.SourceRecord.of("s1".getBytes(), order), () -> "");
                    return slowly(++orders) < 4;
                }
                static void daily"""));

        Run run = program.run();

        assertThat(run.out()).as(run.err()).contains("7 read, 1 written");
        assertThat(program.rows()).containsExactly("2026-03-02|Oslo|20");
    }

    @Test
    void badValueIsOneLineAndAHandlerSkipsIt() throws Exception {
        program.compile(
                source -> source.replace(".main(", ".set(\"deserialization.exception.handler\", \"fail\").main("));
        program.appendOrder("s1,2026-03-03T08:00:00Z,3x");
        String remedy = "deserialization.exception.handler=continue";

        Run failed = program.run();
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.out() + failed.err())
                .hasLineCount(1)
                .containsOnlyOnce("3x")
                .contains("Revenue.java:22", "or skip this record with --skip 'orders.csv line 6'");

        Run skipped = program.run("--set", remedy);
        assertThat(skipped.exitCode()).isZero();
        assertThat(skipped.err()).contains("WARN", "3x");
        assertThat(program.rows()).isEqualTo(ROWS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mirror", "feed"})
    void badValueNamesTheRecalculationThatReadsTheCorrectedFile(String kind) throws Exception {
        program.compile(source ->
                source.replace("mirror(\"orders.csv", kind + "(\"orders.csv").replace(".recalculateOnChange()", ""));
        program.appendOrder("s1,2026-03-03T08:00:00Z,n/a");

        assertThat(program.run().err().strip())
                .containsOnlyOnce("cannot be read")
                .doesNotContain("JSON")
                .endsWith(
                        "\"n/a\" is not a valid long. Correct the file or its format (withNullTexts) and use this"
                                + " program's `recalculate --reread orders`, or skip this record with --skip 'orders.csv line 6'");

        program.correctOrders("n/a", "40");
        Run corrected = program.run("recalculate", "--reread", "orders");
        assertThat(corrected.exitCode()).as(corrected.err()).isZero();
        assertThat(corrected.out()).contains("source.orders has read").doesNotContain("nothing new");
        assertThat(program.rows()).containsExactly(ROWS.get(0), ROWS.get(1), "2026-03-03|Oslo|340");
    }

    @Test
    void runSkipsOneLineOrOneCauseAndRemembersItAfterAnEdit() throws Exception {
        program.appendOrder("s1,2026-03-03T08:00:00Z,1,too many fields");
        for (int minute = 10; minute < 50; minute++) {
            program.appendOrder("s1,2026-03-03T08:" + minute + ":00Z,NA");
        }
        program.appendOrder("s1,2026-03-03T09:00:00Z,40");
        List<String> rows = List.of(ROWS.get(0), ROWS.get(1), "2026-03-03|Oslo|340");

        assertThat(program.run().err()).contains("--skip 'orders.csv line 6'");
        assertThat(program.run("--skip", "orders.csv line 6").err()).contains("NA", "--skip 'orders.csv line 7'");
        assertThat(program.run("--skip", "orders.csv line 1").exitCode()).isEqualTo(1);
        Run skipping = program.run("--skip", "NA");
        assertThat(skipping.exitCode()).as(skipping.err()).isZero();
        assertThat(skipping.out()).contains("40 set aside as late or bad").doesNotContain("cause=");
        assertThat(skipping.err()).contains("They are in topic revenue-dead-letters");
        assertThat(program.rows()).isEqualTo(rows);
        assertThat(program.run("plan").out()).contains("41 records may be skipped", "source.orders: orders.csv line 6");

        program.correctOrders(",500\n", ",500\ns2,2026-03-02T12:00:00Z,50\n");
        program.correctOrders("08:10:00Z,NA", "08:10:00Z,2");
        Run edited = program.run();
        assertThat(edited.exitCode()).as(edited.err()).isZero();
        assertThat(program.rows()).containsExactly("2026-03-02|Bergen|550", ROWS.get(1), "2026-03-03|Oslo|342");

        program.appendOrder("s1,2026-03-04T08:00:00Z,NA");
        assertThat(program.run().exitCode())
                .as("a new line needs a new decision")
                .isEqualTo(1);
    }

    @Test
    void tableFollowsEditsOfTheFileAndOfTheFormula() throws Exception {
        program.appendOrder("s1,2026-03-03T08:00:00Z,3x");
        assertThat(program.run().exitCode()).isEqualTo(1);
        program.correctOrders("3x", "30");
        assertThat(program.run().exitCode()).isZero();
        assertThat(program.rows()).containsExactly(ROWS.get(0), ROWS.get(1), "2026-03-03|Oslo|330");

        program.correctOrders(",500", ",550");
        assertThat(program.run().out()).contains("orders.csv was edited");
        assertThat(program.rows()).containsExactly("2026-03-02|Bergen|550", ROWS.get(1), "2026-03-03|Oslo|330");

        program.compile(source -> source.replace("order.cents()", "2 * order.cents()"));
        assertThat(program.run().out()).startsWith("recalculated app.daily, sink.revenue-sink\n");
        assertThat(program.rows())
                .containsExactly("2026-03-02|Bergen|1100", "2026-03-02|Oslo|4000", "2026-03-03|Oslo|660");
    }

    @Test
    void correctedLineOfAFeedNeedsOneCommand() throws Exception {
        program.compile(source -> source.replace("mirror(\"orders", "feed(\"orders"));
        assertThat(program.run().exitCode()).isZero();
        program.correctOrders(",500", ",550");

        Run refused = program.run();
        assertThat(refused.exitCode()).isEqualTo(5);
        assertThat(refused.err())
                .contains("550", "this program's `recalculate --reread orders`", "this program's `accept`");

        assertThat(program.run("recalculate", "--reread", "orders").exitCode()).isZero();
        assertThat(program.rows()).containsExactly("2026-03-02|Bergen|550", ROWS.get(1), ROWS.get(2));
    }

    @Test
    void exceptionIsPrintedOnceWithTheLinesOfTheProgram() throws Exception {
        program.compile(source -> source.replace(
                        "Shop(String city) {}", "Shop(String city) { long zip() { return Long.parseLong(city); } }")
                .replace("order.cents()", "shop.zip()"));

        Run failed = program.run();

        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.err())
                .hasLineCount(3)
                .containsOnlyOnce("NumberFormatException")
                .contains("at Revenue$Shop.zip(Revenue.java:11)");
    }

    @Test
    void serviceFollowsItsFileAndLetsShutdownHooksFinish() throws Exception {
        program.compile(source -> source.replace(
                "var database",
                "Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println(\"hook\"))); var database"));
        Process service = program.start("serve", "--listen", "0", "--console", "127.0.0.1:0");
        await().atMost(SOON).until(() -> program.out().contains(" ms="));
        assertThat(program.out()).startsWith("running application.id=revenue kafka=");
        try (var page = URI.create(program.out().replaceAll("(?s).*console=(\\S+).*", "$1/"))
                .toURL()
                .openStream()) {
            assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8)).contains("<script");
        }
        program.appendOrder("s2,2026-03-03T08:00:00Z,70");
        await().atMost(SOON).ignoreExceptions().until(() -> program.rows().contains("2026-03-03|Bergen|70"));

        service.destroy();

        Run stopped = program.finish(service);
        assertThat(stopped.exitCode()).isZero();
        assertThat(stopped.out()).contains("source.orders: 5 read").endsWith("hook\n");
    }

    @Test
    void serviceOutlastsABadRecordWhichOneCommandSkips() throws Exception {
        program.compile(source -> source.replaceFirst("\\.source\\(\"orders\".*", ".topic(\"orders\", 4)"));
        Process service = program.start("serve", "--listen", "0", "--console", "127.0.0.1:0");
        await().atMost(SOON).until(() -> program.out().contains(" ms="));
        String console = program.out().replaceAll("(?s).*console=(\\S+).*", "$1");
        Map<String, Object> client =
                Map.of("bootstrap.servers", program.out().replaceAll("(?s).*kafka=(\\S+).*", "$1"));

        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "hello")).get();
            await().atMost(SOON).until(() -> program.err().contains("app.daily is paused"));
            assertThat(program.err()).hasLineCount(1).contains("offset 0", "this program's `resume --skip`");
            producer.send(new ProducerRecord<>("orders", "s2", "{\"placed\":\"2026-03-03T08:00:00Z\",\"cents\":70}"))
                    .get();
        }
        Run skip = program.run("resume", "--skip", "--console", console);

        assertThat(skip.exitCode()).as(skip.err()).isZero();
        assertThat(skip.out()).contains("app.daily continues, and moves topic orders", "to topic revenue-dead-letters");
        await().atMost(SOON).ignoreExceptions().until(() -> program.rows().equals(List.of("2026-03-03|Bergen|70")));
        service.destroy();
        assertThat(service.waitFor()).isZero();
    }

    @Test
    void consoleOfAWebhookRequiresItsTokenOfCommands() throws Exception {
        program.compile(
                source -> source.replace(
                        ".main(",
                        ".source(\"hook\", \"orders\", io.splashdam.connect.http.HttpSource.of(\"shop\").withToken(\"hunter2\")).main("));
        Process service = program.start("serve", "--console", "127.0.0.1:0");
        await().atMost(SOON).until(() -> program.out().contains(" ms="));
        String console = program.out().replaceAll("(?s).*console=(\\S+).*", "$1");

        assertThat(program.run("resume", "--list", "--console", console).err()).contains("or --token if");
        assertThat(program.run("resume", "--list", "--console", console, "--token", "wrong")
                        .err())
                .contains("This port receives webhooks");
        assertThat(program.run("resume", "--list", "--console", console, "--token", "hunter2")
                        .err())
                .contains("knows no paused part");
        service.destroy();
        assertThat(service.waitFor()).isZero();
    }

    @Test
    void codeAfterMainRunsOnlyAfterACompleteRun() throws Exception {
        program.compile(source -> source.replace(".main(args);", ".main(args); System.out.println(\"afterwards\");"));

        assertThat(program.run("--help").out()).contains("Revenue serve").doesNotContain("afterwards");
        assertThat(program.run("--embedded", "other", "recalculate").exitCode()).isEqualTo(2);
        Run unreachable = program.run("--bootstrap", "127.0.0.1:1");
        assertThat(unreachable.exitCode()).isEqualTo(4);
        assertThat(unreachable.out() + unreachable.err()).hasLineCount(1);
        try (Splashdam cluster = Splashdam.inMemory()) {
            assertThat(program.run("--bootstrap", cluster.listen(0)).out()).endsWith("afterwards\n");
        }
        assertThat(program.rows()).isEqualTo(ROWS);
    }

    @Test
    void runThatASignalStopsDoesNotEndWell() throws Exception {
        // This source never reaches its end.
        program.compile(source -> source.replace(".main(", """
                .source("slow", context -> (output, maxBytes) -> true).main("""));
        Process run = program.start("--listen", "0");
        await().atMost(SOON).until(() -> program.out().startsWith("running"));

        run.destroy();

        Run stopped = program.finish(run);
        assertThat(stopped.exitCode()).isEqualTo(1);
        assertThat(stopped.err()).contains("stopped before the end");
    }

    @Test
    void backfillCountsUnsortedInputAndKeepsTheLastWindow() throws Exception {
        program.compile(source -> source.replace(
                        "Consumed.of(Order.class)", "Consumed.of(Order.class).withEventTime(Order::placed)")
                .replace(".aggregate(", ".windowedBy(CalendarWindows.days(zone).withGrace(Duration.ZERO)).aggregate(")
                .replace("key.day(), key.city()", "key.key().day(), key.key().city()"));
        program.appendOrder("s2,2026-01-05T08:00:00Z,70");
        assertThat(program.run("--backfill").exitCode()).isZero();

        program.appendOrder("s3,2026-03-03T08:00:00Z,40");
        assertThat(program.run().exitCode()).isZero();

        assertThat(program.rows())
                .containsExactly("2026-01-05|Bergen|70", ROWS.get(0), ROWS.get(1), "2026-03-03|Oslo|340");
    }

    @Test
    void stateIsSavedRescaledAndRecalculatedWithoutAFile() throws Exception {
        assertThat(program.run().exitCode()).isZero();
        assertThat(program.run("savepoint", "saved").out()).contains("revenue-daily-sums-changelog");
        assertThat(program.run("rescale", "--tasks", "2", "--execute").exitCode())
                .isZero();
        assertThat(program.run("plan").out()).contains("its stores have 2", "kept");

        program.compile(source -> source.replace("order.cents()", "2 * order.cents()"));
        assertThat(program.run("recalculate").exitCode()).isZero();
        assertThat(program.run().exitCode()).isZero();

        assertThat(program.rows())
                .containsExactly("2026-03-02|Bergen|1000", "2026-03-02|Oslo|4000", "2026-03-03|Oslo|600");
    }

    @Test
    void copyOfTheProgramDoesNotWriteTheTopicsOfTheOriginal() throws Exception {
        program.compile(source ->
                source.replace("builder(\"revenue\")", "builder(\"copy\")").replace("revenue.db", "copy.db"));
        assertThat(program.run().exitCode()).isZero();

        program.compile(source -> source);
        assertThat(program.run().exitCode()).isZero();

        assertThat(program.rows()).isEqualTo(ROWS);
    }

    @Test
    void malformedLineIsOneLineAndAKeyOfTheSourceInJavaSkipsIt() throws Exception {
        program.appendOrder("s1,too,many,columns");
        String remedy = "source.orders.errors.tolerance=all";

        assertThat(program.run().err())
                .hasLineCount(1)
                .contains("Remove the cause, or skip this record with --skip 'orders.csv line 6'");
        assertThat(program.run("--set", "source.order.errors.tolerance=all").err())
                .contains("expected one of [source.shops, source.orders");

        assertThat(program.run("--set", remedy).out()).contains("1 rejected");
        assertThat(program.rows()).isEqualTo(ROWS);
    }

    @Test
    void eachFailedPartIsReportedOnce() throws Exception {
        program.compile(
                source -> source.replace("var database", "var both = new java.util.concurrent.Phaser(2); var database")
                        .replace(".main(", """
                .sink("one", "revenue", context -> {
                    both.arriveAndAwaitAdvance();
                    throw new RuntimeException("outer");
                })
                .sink("two", "revenue", context -> {
                    both.arriveAndAwaitAdvance();
                    throw new NoClassDefFoundError("a/B");
                }).main("""));

        Run failed = program.run();

        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.err()).containsOnlyOnce("outer").containsOnlyOnce("NoClassDefFoundError: a/B");
    }

    @Test
    void missingJarIsNamedByItsError() throws Exception {
        program.compile(source -> source.replace(
                ".toStream()", ".toStream().peek((key, sum) -> { throw new NoClassDefFoundError(\"a/B\"); })"));

        assertThat(program.run().err())
                .containsOnlyOnce("NoClassDefFoundError: a/B")
                .contains("Revenue.java:25");
    }
}
