package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.kstream.Consumed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Includes a sink that is defined in Java in a benchmark, after the real pipeline has written its table. */
@ParameterizedClass
@MethodSource("products")
@Tag("scaled")
class BenchmarkOnDatabaseIT {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @Parameter
    String product;

    @TempDir
    Path directory;

    private String url;
    private List<String> before;

    record Order(int id, Instant placed) {}

    /** Takes the directory, the URL, and then the command. */
    public static void main(String[] arguments) {
        program(Path.of(arguments[0]), arguments[1]).main(Arrays.copyOfRange(arguments, 2, arguments.length));
    }

    private static PipelineBuilder program(Path directory, String url) {
        return Pipeline.builder("shop")
                .set("embedded", directory.resolve("data").toString())
                .set("state.dir", directory.resolve("state").toString())
                .source(
                        "orders",
                        DataFiles.feed(directory.resolve("orders.csv")).as(CsvLines.of("id")))
                .application(
                        "copy",
                        builder -> builder.withTypes(BenchmarkOnDatabaseIT.class).stream(
                                        "orders", Consumed.of(Order.class))
                                .to("sales"))
                .sink(
                        "sales",
                        JdbcSink.into(Database.at(url), "sales").upserting("id").creatingTable(),
                        Order.class);
    }

    static List<String> products() {
        return Soak.isOn() ? List.of("postgresql", "sqlite") : List.of("sqlite");
    }

    @BeforeEach
    void runRealPipeline() throws Exception {
        url = "jdbc:sqlite:" + directory.resolve("shop.db");
        if (product.equals("postgresql")) {
            String schema = "s" + UUID.randomUUID().toString().replace("-", "");
            url = Postgres.shared().url() + "?user=splashdam&currentSchema=" + schema;
            try (Connection connection = DriverManager.getConnection(url)) {
                Tables.execute(connection, "CREATE SCHEMA " + schema);
            }
        }
        Files.writeString(directory.resolve("orders.csv"), "id,placed\n1,2026-03-02T09:15:00Z\n");
        execute(List.of("run"));
        before = content();
    }

    @Test
    void aBenchmarkChangesNothingAndARecalculationWorksAfterIt() throws Exception {
        execute(benchmark(1));

        assertThat(output.toString(UTF_8)).contains("sink.sales-sink: 80 records, 0 rejected");
        assertThat(content()).isEqualTo(before);
        expectRecalculation();
    }

    @Test
    void aStoppedBenchmarkLeavesNothing() throws Exception {
        endLongBenchmark(ProcessHandle::destroy);

        assertThat(content()).isEqualTo(before);
    }

    @Test
    void aKilledBenchmarkAllowsARecalculationAndTheNextBenchmarkRemovesItsRemains() throws Exception {
        endLongBenchmark(ProcessHandle::destroyForcibly);
        assertThat(content()).containsAll(before).hasSizeGreaterThan(before.size());

        expectRecalculation();
        execute(benchmark(1));

        assertThat(content()).noneMatch(each -> each.matches(".*splashdam[-_]perf.*"));
    }

    private void expectRecalculation() throws SQLException {
        execute(List.of("recalculate", "--all"));
        assertThat(query("SELECT id FROM sales")).containsExactly("1");
    }

    private void endLongBenchmark(Consumer<ProcessHandle> signal) throws Exception {
        List<String> command = JavaCommand.of(BenchmarkOnDatabaseIT.class, directory, url);
        command.addAll(benchmark(600));
        Path printed = directory.resolve("output");
        Process child = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(printed).content(UTF_8).contains("records have passed"));
            signal.accept(child.toHandle());
            child.onExit().get(2, TimeUnit.MINUTES);
        } finally {
            child.destroyForcibly();
        }
    }

    private List<String> benchmark(int seconds) {
        return List.of(
                "perf",
                "--sample=orders=" + directory.resolve("orders.csv"),
                "--unique=orders=id",
                "--dir=" + directory,
                "--include-sink=sales-sink",
                "--rate=40",
                "--seconds=" + seconds);
    }

    private void execute(List<String> arguments) {
        var printer = new PrintStream(output, true, UTF_8);
        int code = program(directory, url).execute(printer, printer, arguments.toArray(String[]::new));
        assertThat(code).as("%s", output).isZero();
    }

    /** Returns the objects of the database, the rows of the real tables, and the directories of benchmarks. */
    private List<String> content() throws IOException, SQLException {
        List<String> all = new ArrayList<>(
                query(
                        product.equals("sqlite")
                                ? "SELECT name FROM sqlite_master ORDER BY 1"
                                : "SELECT relname FROM pg_class WHERE relnamespace = CAST(current_schema() AS regnamespace) ORDER BY 1"));
        all.addAll(query("SELECT * FROM sales ORDER BY 1"));
        all.addAll(query("SELECT * FROM splashdam_offsets ORDER BY 1, 2, 3"));
        try (Stream<Path> files = Files.list(directory)) {
            files.map(Path::toString)
                    .filter(name -> name.contains("splashdam-perf-"))
                    .forEach(all::add);
        }
        return all;
    }

    private List<String> query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            return Tables.rows(connection, sql);
        }
    }
}
