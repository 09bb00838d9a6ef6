package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.shell.Json;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Materialized;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs the command {@code perf} of a program whose source would move its files, and whose sink would write a table. */
class BenchmarkIT {
    private static final String HEADER = "id,shop,placed\n";
    private static final AtomicLong FIRST_CALL_NS = new AtomicLong();
    private static final AtomicLong LAST_CALL_NS = new AtomicLong();

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    record Shop(String city) {}

    record Order(int id, Instant placed) {}

    record Sale(int id, String city) {}

    @BeforeEach
    void writeInput() throws IOException {
        Files.writeString(directory.resolve("shops.csv"), "id,city\ns1,Oslo\n");
        Files.createDirectory(directory.resolve("inbox"));
        Files.writeString(
                directory.resolve("inbox/a.csv"), HEADER + "1,s1,2026-03-02T09:15:00Z\n2,s9,2026-03-02T10:00:00Z\n");
    }

    @Test
    void aBenchmarkPassesAllStepsAndLeavesNoTrace() throws IOException {
        List<Path> before = files();

        JsonNode result = perf("--rate", "200", "--seconds", "1");

        assertThat(files()).isEqualTo(before);
        assertThat(err.toString(UTF_8)).contains("your functions do run", "sink.sales-sink discards its records");
        assertThat(result.at("/totals/steps"))
                .filteredOn(step -> step.get("name").asString().equals("join"))
                .singleElement()
                .satisfies(join -> {
                    // The warm-up has as many records as one second.
                    assertThat(join.get("in").asLong()).isEqualTo(400);
                    assertThat(join.get("out").asLong()).isEqualTo(200);
                });
    }

    /** The refunds belong to the last tenth of the orders, and the table has event times. */
    @Test
    @Tag("soak")
    void partnersOfAJoinMeetAndALookupTableIsReadOnce() throws IOException {
        Instant start = Instant.parse("2026-03-02T09:00:00.001Z");
        IntFunction<String> line = id -> id + "," + start.plusSeconds(id) + "\n";
        Path orders = Files.writeString(
                directory.resolve("orders.csv"),
                "id,placed\n" + IntStream.range(0, 200).mapToObj(line).collect(Collectors.joining()));
        Path refunds = Files.writeString(
                directory.resolve("refunds.csv"),
                "id,placed\n" + IntStream.range(180, 200).mapToObj(line).collect(Collectors.joining()));
        Path shops = Files.writeString(directory.resolve("timed.csv"), "id,placed\n" + line.apply(0));
        var met = new AtomicLong();
        var rows = new AtomicLong();
        Consumed<String, Order> timed = Consumed.of(Order.class)
                .withTimestampExtractor(
                        (record, before) -> ((Order) record.value()).placed().toEpochMilli());
        PipelineBuilder program = Pipeline.builder("shop").application("join", builder -> {
            builder.withTypes(BenchmarkIT.class);
            var table = builder.table("shops", timed, Materialized.as("shops"));
            table.toStream().foreach((id, shop) -> rows.incrementAndGet());
            builder.stream("orders", timed)
                    .leftJoin(table, (order, shop) -> order)
                    .join(
                            builder.stream("refunds", timed),
                            (order, refund) -> order,
                            JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(20), Duration.ofMinutes(1)))
                    .foreach((id, order) -> met.incrementAndGet());
        });

        run(
                program,
                "--rate=220",
                "--seconds=1",
                "--sample=orders=" + orders,
                "--sample=refunds=" + refunds,
                "--sample=shops=" + shops,
                "--key=orders=id",
                "--key=refunds=id",
                "--key=shops=id",
                "--unique=orders=id",
                "--unique=refunds=id");

        // The warm-up is the first of two passes.
        assertThat(met).hasValue(40);
        assertThat(rows).hasValue(1);
    }

    private void run(PipelineBuilder program, String... options) {
        var printed = new PrintStream(out, true, UTF_8);
        String[] args = Stream.concat(Stream.of("perf", "--dir=" + directory), Stream.of(options))
                .toArray(String[]::new);
        assertThat(program.execute(printed, printed, args)).as("%s", out).isZero();
    }

    @Test
    void aFunctionThatCannotKeepUpIsNamedWithItsLine() throws IOException {
        JsonNode result = perf("--rate", "1500", "--seconds", "2");

        assertThat(result.get("limit").asString()).isEqualTo("app.join");
        assertThat(result.at("/busiest_step/step").asString()).matches("mapValues \\(BenchmarkIT.java:\\d+\\)");
    }

    @Test
    void theVerdictNamesARemedyForAFunctionThatWaits() {
        String sample = "--sample=orders=" + directory.resolve("inbox/a.csv");

        assertThat(execute("perf", sample, "--dir=" + directory, "--rate=1500", "--seconds=1"))
                .isZero();

        assertThat(out.toString(UTF_8)).contains("The limit is app.join", "num.stream.threads", "mapAsync");
    }

    @Test
    void theVerdictNamesTheLookupTopicThatLimitsTheTasks() {
        PipelineBuilder program = Pipeline.builder("shop")
                .topic("orders", 8)
                .source(
                        "orders",
                        DataFiles.feed(directory.resolve("inbox/a.csv")).as(CsvLines.of("id")))
                .source("shops", DataFiles.feed(directory.resolve("shops.csv")).as(CsvLines.of("id")))
                .topic("shops", 1)
                .application(
                        "join",
                        builder -> builder.withTypes(BenchmarkIT.class).stream("orders", Consumed.of(Order.class))
                                .selectKey((id, order) -> "s1")
                                .join(builder.table("shops", Consumed.of(Shop.class)), (order, shop) -> order)
                                .mapValues(BenchmarkIT::takeOneMillisecond));
        var printed = new PrintStream(out, true, UTF_8);

        int code = program.execute(
                printed,
                printed,
                "perf",
                "--dir=" + directory,
                "--rate=1500",
                "--seconds=1",
                "--sample=orders=" + directory.resolve("inbox/a.csv"));

        assertThat(code).as("%s", out).isZero();
        assertThat(out.toString(UTF_8)).contains("a partition for each thread: topic shops has 1.");
    }

    @Test
    void anIncludedSinkCreatesNoRealDatabaseAndTheReportHasAPlot() throws IOException {
        Path report = directory.resolve("benchmark.html");

        JsonNode result =
                perf("--rate", "40", "--seconds", "1", "--include-sink", "sales-sink", "--report", report.toString());

        assertThat(recordsOf("sales-sink", result)).isEqualTo(40);
        assertThat(directory.resolve("shop.db")).doesNotExist();
        assertThat(report).content(UTF_8).contains("<svg", "Latency against rate");
    }

    @Test
    void anIncludedSinkOfFilesLeavesTheRealDirectoryAlone() throws IOException {
        Path lake = Files.createDirectory(directory.resolve("lake"));
        Files.createFile(lake.resolve(".lock-shop-lake"));
        Path open = Files.writeString(lake.resolve("sales-0-00000000000000000000.tmp"), "real\n");
        List<Path> before = files();

        JsonNode result = perf(
                "--rate=40",
                "--seconds=1",
                "--include-sink=lake",
                "--set=sink.lake.type=file",
                "--set=sink.lake.topics=sales",
                "--set=sink.lake.directory=" + lake);

        assertThat(recordsOf("lake", result)).isEqualTo(40);
        assertThat(files()).isEqualTo(before);
        assertThat(open).hasContent("real");
    }

    @Test
    void aSinkWithoutAScratchTargetIsAnnouncedBeforeItGetsRecords() throws IOException {
        List<String> shownAtRequests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            shownAtRequests.add(err.toString(UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            perf(
                    "--rate=10",
                    "--seconds=1",
                    "--include-sink=hook",
                    "--set=sink.hook.type=http",
                    "--set=sink.hook.topics=sales",
                    "--set=sink.hook.url=http://localhost:"
                            + server.getAddress().getPort());
        } finally {
            server.stop(0);
        }

        assertThat(shownAtRequests)
                .first()
                .asString()
                .contains("warning: sink.hook", "its real target, http localhost");
    }

    private static long recordsOf(String connector, JsonNode result) {
        for (JsonNode each : result.at("/totals/connectors")) {
            if (each.get("name").asString().equals(connector)) {
                return each.get("records").asLong();
            }
        }
        throw new AssertionError("Expected " + connector + " in " + result);
    }

    @Test
    void aRecordThatFailsEndsTheBenchmarkWithItsCause() throws IOException {
        Path sample = Files.writeString(directory.resolve("bad.csv"), HEADER + "one,s1,2026-03-02T09:15:00Z\n");

        int code = execute("perf", "--sample", "orders=" + sample, "--dir", directory.toString(), "--rate", "40");

        assertThat(code).isEqualTo(1);
        assertThat(err.toString(UTF_8)).contains("cannot be read", "\"one\"");
    }

    @Test
    void aWrongNameIsRefusedWithTheRightOnes() {
        assertThat(execute("perf", "--sample", "order=" + directory.resolve("inbox/a.csv")))
                .isEqualTo(2);
        assertThat(err.toString(UTF_8)).contains("NAME is one of [", "orders", "shops");
    }

    @Test
    @Tag("soak")
    void aSlowFunctionIsTheLimitAndTheRateIsThatOfALongRun() throws IOException {
        JsonNode result = perf();
        int records = 40_000;
        Files.writeString(
                directory.resolve("inbox/a.csv"),
                IntStream.range(0, records)
                        .mapToObj(id -> id + (id % 2 == 0 ? ",s1," : ",s9,")
                                + Instant.ofEpochSecond(1_772_442_900L + id) + "\n")
                        .collect(Collectors.joining("", HEADER, "")));
        FIRST_CALL_NS.set(0);

        assertThat(execute("run")).as("%s", err).isZero();

        double ofLongRun = records * 1e9 / (LAST_CALL_NS.get() - FIRST_CALL_NS.get());
        System.out.printf("reported %s records/s, long run %.0f%n", result.get("steady_rate"), ofLongRun);
        assertThat(result.get("limit").asString()).isEqualTo("app.join");
        assertThat(result.at("/busiest_step/frame").asString()).contains("BenchmarkIT.takeOneMillisecond");
        assertThat(result.get("steady_rate").asDouble()).isCloseTo(ofLongRun, withinPercentage(20));
    }

    private static Order takeOneMillisecond(Order order) {
        FIRST_CALL_NS.compareAndSet(0, System.nanoTime());
        LockSupport.parkNanos(1_000_000);
        LAST_CALL_NS.set(System.nanoTime());
        return order;
    }

    private static void join(StreamsBuilder builder) {
        builder.withTypes(BenchmarkIT.class);
        var shops = builder.table("shops", Consumed.of(Shop.class));
        builder.stream("orders", Consumed.of(Order.class).withEventTime(Order::placed))
                .mapValues(BenchmarkIT::takeOneMillisecond)
                .join(shops, (order, shop) -> new Sale(order.id(), shop.city()))
                .to("sales");
    }

    private PipelineBuilder program() {
        return Pipeline.builder("shop")
                .set("embedded", directory.resolve("data").toString())
                .set("state.dir", directory.resolve("state").toString())
                .set("source.orders.type", "files")
                .set("source.orders.mode", "feed")
                .set("source.orders.move.to", directory.resolve("done").toString())
                .set("source.orders.topic", "orders")
                .set("source.orders.path", directory.resolve("inbox").toString())
                .set("source.orders.format", "csv")
                .set("source.orders.key", "shop")
                .source("shops", DataFiles.feed(directory.resolve("shops.csv")).as(CsvLines.of("id")))
                .application("join", BenchmarkIT::join)
                .sink(
                        "sales",
                        JdbcSink.into(Database.at(url()), "sales")
                                .upserting("id")
                                .creatingTable(),
                        Sale.class);
    }

    private String url() {
        return "jdbc:sqlite:" + directory.resolve("shop.db");
    }

    private JsonNode perf(String... options) throws IOException {
        Stream<String> usual = Stream.of(
                "perf",
                "--sample",
                "orders=" + directory.resolve("inbox/a.csv"),
                "--unique",
                "orders=id",
                "--dir",
                directory.toString(),
                "-o",
                "json");
        assertThat(execute(Stream.concat(usual, Stream.of(options)).toArray(String[]::new)))
                .as("%s", err)
                .isZero();
        return Json.read(out.toString(UTF_8));
    }

    private int execute(String... arguments) {
        return program().execute(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), arguments);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.sorted().toList();
        }
    }
}
