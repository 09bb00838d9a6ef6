package io.splashdam.connect.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs one program on two logs, which share a table or a folder. */
@Timeout(120)
class SecondLogIT {
    record Order(String id, long cents) {}

    enum Kind {
        SQLITE,
        POSTGRES,
        FOLDER
    }

    @TempDir
    Path temp;

    private final String table = "t" + UUID.randomUUID().toString().replace("-", "");
    private Database database;
    private SinkConnector sink;
    private SinkConnector secondSink;
    private String sinkName = "out";
    private String printed = "";

    /** The machine whose file all machines read, or null if each has its own. */
    private String input;

    @ParameterizedTest
    @EnumSource
    void onlyTheCommandLineGivesATargetToAnotherLog(Kind kind) throws Exception {
        use(kind);
        orders("server", "a,100", "b,200");
        orders("laptop", "a,1");
        assertThat(execute("server", 1)).isZero();

        for (String command : List.of("", "plan", "recalculate --all --allow sink.out", "serve")) {
            assertThat(execute("laptop", 2, command)).as(printed).isEqualTo(5);
            assertThat(printed).contains(sink.system(), "another log", "recalculate --take-over sink.out");
        }
        assertThat(results()).containsExactly("a,100", "b,200");

        assertThat(execute("laptop", 2, "recalculate --take-over sink.out"))
                .as(printed)
                .isZero();
        assertThat(results()).containsExactly("a,2");
        orders("laptop", "c,3");
        assertThat(execute("laptop", 2)).as(printed).isZero();
        assertThat(execute("server", 1)).as(printed).isEqualTo(5);
        assertThat(results()).containsExactly("a,2", "c,6");

        assertThat(execute("server", 1, "recalculate --take-over sink.out"))
                .as(printed)
                .isZero();
        assertThat(results()).containsExactly("a,100", "b,200");
    }

    @ParameterizedTest
    @EnumSource
    void aCopyOfTheDataDirectoryWritesToTheTargetOnlyWhenItIsAccepted(Kind kind) throws Exception {
        use(kind);
        orders("server", "a,100", "b,200");
        assertThat(execute("server", 1)).isZero();
        copy("server", "laptop");
        orders("laptop", "c,300");

        for (String command : List.of("", "plan", "recalculate --all --allow sink.out", "serve")) {
            assertThat(execute("laptop", 2, command)).as(printed).isEqualTo(5);
            assertThat(printed).contains(sink.system(), "has been copied", "accept");
        }
        assertThat(results()).containsExactly("a,100", "b,200");
        assertThat(execute("server", 1)).as(printed).isZero();

        assertThat(execute("laptop", 1, "accept")).as(printed).isZero();
        assertThat(execute("laptop", 1)).as(printed).isZero();
        assertThat(execute("server", 1)).as(printed).isEqualTo(5);
        assertThat(results()).containsExactly("a,100", "b,200", "c,300");
    }

    @Test
    void aCopyWithATargetOfItsOwnRunsButIsStillRefusedAtTheOriginalOne() throws Exception {
        use(Kind.SQLITE);
        orders("server", "a,100");
        assertThat(execute("server", 1)).isZero();
        copy("server", "laptop");
        SinkConnector production = sink;

        sink = JdbcSink.into(Database.at("jdbc:sqlite:" + temp.resolve("trial.db")), table)
                .upserting("id")
                .creatingTable();
        assertThat(execute("laptop", 2)).as(printed).isZero();
        sink = production;

        assertThat(execute("laptop", 3)).as(printed).isEqualTo(5);
        assertThat(results()).containsExactly("a,100");
    }

    @Test
    void aCopyThatHasRunReplacesTheResultsInsteadOfContinuingThem() throws Exception {
        use(Kind.SQLITE);
        orders("server", "a,1");
        assertThat(execute("server", 1)).isZero();
        copy("server", "laptop");
        orders("server", "b,2");
        assertThat(execute("server", 1)).isZero();
        orders("server", "c,3", "d,4", "e,5");
        SinkConnector production = sink;
        sink = FileSink.into(temp.resolve("trial"));
        assertThat(execute("laptop", 1)).as(printed).isZero();
        sink = production;

        assertThat(execute("laptop", 1, "accept")).as(printed).isZero();
        assertThat(execute("laptop", 1)).as(printed).isEqualTo(5);
        assertThat(printed).contains("--take-over sink.out");

        assertThat(execute("laptop", 1, "recalculate --take-over sink.out"))
                .as(printed)
                .isZero();
        assertThat(results()).containsExactly("a,1", "b,2", "c,3", "d,4", "e,5");
    }

    @Test
    void aRefusedAcceptLeavesAllTargetsToTheOriginal() throws Exception {
        use(Kind.SQLITE);
        secondSink = FileSink.into(temp.resolve("files"));
        orders("server", "a,100");
        assertThat(execute("server", 1)).as(printed).isZero();
        copy("server", "laptop");

        try (Splashdam log = Splashdam.open(temp.resolve("server-data"));
                Pipeline service = program("server", 1).build(Embedded.on(log))) {
            service.serve();
            assertThat(service.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
            assertThat(execute("laptop", 1, "accept")).as(printed).isEqualTo(5);
        }
        assertThat(execute("server", 1)).as(printed).isZero();
    }

    @Test
    void anOlderCopyThatIsPutBackAsks() throws Exception {
        use(Kind.SQLITE);
        orders("server", "a,100");
        assertThat(execute("server", 1)).isZero();
        copy("server", "older");
        orders("server", "a,2100");
        assertThat(execute("server", 1)).isZero();
        Files.move(temp.resolve("server-data"), temp.resolve("lost"));
        Files.move(temp.resolve("older-data"), temp.resolve("server-data"));

        assertThat(execute("server", 1)).as(printed).isEqualTo(5);
        assertThat(results()).containsExactly("a,2100");
    }

    @Test
    void aRenamedDataDirectoryIsNoCopy() throws Exception {
        use(Kind.SQLITE);
        orders("server", "a,100");
        assertThat(execute("server", 1)).isZero();
        Files.move(temp.resolve("server-data"), temp.resolve("other-data"));
        input = "server";
        orders("server", "b,200");

        assertThat(execute("other", 1)).as(printed).isZero();
        assertThat(results()).containsExactly("a,100", "b,200");
    }

    @Test
    void aCopySendsNoRequestUntilItIsAccepted() throws Exception {
        List<String> bodies = new CopyOnWriteArrayList<>();
        HttpServer receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        receiver.start();
        try {
            sink = HttpSink.single(
                    URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + "/"));
            orders("server", "a,100");
            assertThat(execute("server", 1)).as(printed).isZero();
            copy("server", "laptop");
            SinkConnector production = sink;
            // The receiver has a second name, which stands for the address of a trial.
            sink = HttpSink.single(
                    URI.create("http://localhost:" + receiver.getAddress().getPort() + "/"));
            assertThat(execute("laptop", 1)).as(printed).isZero();
            sink = production;
            orders("laptop", "b,200");

            assertThat(execute("laptop", 1)).as(printed).isEqualTo(5);
            assertThat(printed).contains("sink.out", "accept");
            assertThat(bodies).hasSize(1);

            assertThat(execute("laptop", 1, "accept")).as(printed).isZero();
            assertThat(execute("laptop", 1)).as(printed).isZero();
            assertThat(bodies).hasSize(2).last().asString().contains("200").doesNotContain("100");
        } finally {
            receiver.stop(0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SQLITE", "POSTGRES"})
    void anEmptiedTableIsWrittenAgain(Kind kind) throws Exception {
        use(kind);
        orders("server", "a,100", "b,200");
        assertThat(execute("server", 1)).isZero();
        sql("DELETE FROM " + table);
        orders("server", "c,300");

        assertThat(execute("server", 1)).as(printed).isZero();
        assertThat(results()).containsExactly("a,100", "b,200", "c,300");
    }

    @Test
    void anEmptiedTableWithoutAKeyGetsOnlyNewRecords() throws Exception {
        use(Kind.SQLITE);
        sink = JdbcSink.into(database, table).creatingTable();
        orders("server", "a,100");
        assertThat(execute("server", 1)).isZero();
        sql("DELETE FROM " + table);
        orders("server", "b,200");

        assertThat(execute("server", 1)).as(printed).isZero();
        assertThat(results()).containsExactly("b,200");
    }

    /** Copies a data directory. Both machines read the same file from then on. */
    private void copy(String from, String to) throws IOException {
        Path original = temp.resolve(from + "-data");
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        temp.resolve(to + "-data").resolve(original.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        input = from;
    }

    private Path inputOf(String machine) {
        return temp.resolve((input == null ? machine : input) + ".csv");
    }

    @ParameterizedTest
    @EnumSource
    void aNewLogStartsWithAnEmptyTarget(Kind kind) throws Exception {
        use(kind);
        orders("first", "a,100");
        orders("second", "b,1");
        assertThat(execute("first", 1)).isZero();

        if (kind == Kind.FOLDER) {
            for (Path file : files()) {
                Files.delete(file);
            }
        } else {
            sql((kind == Kind.SQLITE ? "DROP TABLE " : "DELETE FROM ") + table);
        }

        assertThat(execute("second", 1)).as(printed).isZero();
        assertThat(execute("second", 1)).as(printed).isZero();
        assertThat(execute("first", 1)).as(printed).isEqualTo(5);
        assertThat(results()).containsExactly("b,1");
    }

    @Test
    void aTableOfTheUserIsProtectedAlsoFromARenamedSink() throws Exception {
        use(Kind.SQLITE);
        sql("CREATE TABLE " + table + " (id TEXT PRIMARY KEY, cents INTEGER)");
        sql("INSERT INTO " + table + " VALUES ('z', 9)");
        sink = JdbcSink.into(database, table);
        orders("server", "a,100");
        orders("laptop", "a,1");
        assertThat(execute("server", 1)).isZero();

        sinkName = "renamed";
        assertThat(execute("laptop", 1)).as(printed).isEqualTo(5);
        assertThat(results()).containsExactly("a,100", "z,9");

        assertThat(execute("laptop", 1, "recalculate --take-over sink.typo")).isEqualTo(3);
        assertThat(execute("laptop", 1, "recalculate --take-over sink.renamed"))
                .as(printed)
                .isZero();
        assertThat(results()).containsExactly("a,1", "z,9");
    }

    @Test
    void aRunningServiceEndsWhenItsTableIsTakenOver() throws Exception {
        use(Kind.POSTGRES);
        orders("server", "a,100");
        orders("laptop", "a,1");
        try (Splashdam log = Splashdam.inMemory();
                Pipeline service = program("server", 1).build(Embedded.on(log))) {
            service.serve();
            assertThat(service.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();

            assertThat(execute("laptop", 1, "recalculate --take-over sink.out"))
                    .as(printed)
                    .isZero();
            orders("server", "b,200");

            assertThatThrownBy(service::awaitTermination)
                    .hasMessageContaining("another log")
                    .isInstanceOfSatisfying(
                            PipelineException.class,
                            e -> assertThat(e.reason()).isEqualTo(PipelineException.Reason.CONFLICT));
        }
        assertThat(results()).containsExactly("a,1");
    }

    @ParameterizedTest
    @EnumSource(names = {"SQLITE", "POSTGRES"})
    void aColumnOfTheUserKeepsItsValues(Kind kind) throws Exception {
        use(kind);
        orders("server", "a,100", "b,200");
        assertThat(execute("server", 1)).isZero();
        sql("ALTER TABLE " + table + " ADD COLUMN note TEXT");
        sql("UPDATE " + table + " SET note = 'checked' WHERE id = 'a'");
        sql("INSERT INTO " + table + " VALUES ('gone', 1, NULL)");
        orders("server", "c,300");

        assertThat(execute("server", 2)).as(printed).isZero();

        assertThat(rows("SELECT id || ',' || cents || ',' || COALESCE(note, '') FROM " + table))
                .containsExactly("a,200,checked", "b,400,", "c,600,");

        sink = JdbcSink.into(database, table).upserting("id", "cents").creatingTable();
        assertThat(execute("server", 2)).as(printed).isEqualTo(5);
        assertThat(printed).contains("column note");
    }

    @Test
    void instancesThatStartAtOnceAgreeOnTheId() {
        try (Splashdam log = Splashdam.inMemory()) {
            for (int round = 0; round < 20; round++) {
                var owner = new TargetOwner(new PipelineRecords(Embedded.on(log).unwrap(LogClient.class), "p" + round));
                List<CompletableFuture<String>> ids = Stream.generate(() ->
                                CompletableFuture.supplyAsync(owner::createLogId, task -> new Thread(task).start()))
                        .limit(4)
                        .toList();

                assertThat(ids.stream().map(CompletableFuture::join).toList())
                        .containsOnly(owner.logId().orElseThrow());
            }
        }
    }

    private void use(Kind kind) throws Exception {
        if (kind == Kind.FOLDER) {
            sink = FileSink.into(temp.resolve("out")).as(FileSink.Format.CSV);
            return;
        }
        database = kind == Kind.SQLITE
                ? Database.at("jdbc:sqlite:" + temp.resolve("shop.db"))
                : Postgres.shared().database();
        sink = JdbcSink.into(database, table).upserting("id").creatingTable();
    }

    private void orders(String machine, String... lines) throws IOException {
        Path file = inputOf(machine);
        String text = (Files.exists(file) ? "" : "id,cents\n") + String.join("\n", lines) + "\n";
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private PipelineBuilder program(String machine, int factor) {
        PipelineBuilder program = Pipeline.builder(table)
                .set("console", "off")
                .set("state.dir", temp.resolve(machine + "-state").toString())
                .source("orders", DataFiles.feed(inputOf(machine)).as(CsvLines.of("id")))
                .application(
                        "app",
                        builder -> builder.withTypes(Order.class).stream("orders", Consumed.of(Order.class))
                                .mapValues(order -> new Order(order.id(), factor * order.cents()))
                                .to("results"))
                .sink(sinkName, "results", sink, Order.class)
                .recalculateOnChange("sink.out");
        return secondSink == null ? program : program.sink("second", "results", secondSink, Order.class);
    }

    private int execute(String machine, int factor) {
        return execute(machine, factor, "");
    }

    private int execute(String machine, int factor, String command) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        String[] arguments = (command + " --embedded " + temp.resolve(machine + "-data"))
                .strip()
                .split(" ");
        int code = program(machine, factor).execute(out, out, arguments);
        printed = bytes.toString(UTF_8);
        return code;
    }

    private List<String> results() throws IOException, SQLException {
        if (sink instanceof JdbcSink) {
            return rows("SELECT id || ',' || cents FROM " + table);
        }
        List<String> lines = new ArrayList<>();
        for (Path file : files()) {
            Files.readAllLines(file).stream().skip(1).forEach(lines::add);
        }
        return lines.stream().sorted().toList();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(temp.resolve("out"))) {
            return all.filter(file -> file.toString().endsWith(".csv")).toList();
        }
    }

    private List<String> rows(String query) throws IOException, SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = connect();
                ResultSet found = connection.createStatement().executeQuery(query + " ORDER BY 1")) {
            while (found.next()) {
                rows.add(found.getString(1));
            }
        }
        return rows;
    }

    private void sql(String statement) throws IOException, SQLException {
        try (Connection connection = connect()) {
            connection.createStatement().execute(statement);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(database.url(), "splashdam", "");
    }
}
