package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills a process in which two sinks write to one file of a database. Rows and offsets must agree afterwards. */
class KilledDatabaseIT {
    private static final int ROUNDS = Integer.getInteger("kill.rounds", Soak.size(500, 2));
    private static final int BATCH = 5;
    private static final List<String> TABLES = List.of("a", "b");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private static volatile boolean isStopping;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "h2"})
    @Tag("scaled")
    void transactionsAreCompleteAndNothingIsLeftBehind(String product) throws Exception {
        String url = createTables(product);
        for (int round = 0; round < ROUNDS; round++) {
            writeUntil(url, ProcessHandle::destroyForcibly);
        }

        assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite"})
    void sinksFinishTheirWritesAfterSigterm(String product) throws Exception {
        String output = writeUntil(createTables(product), ProcessHandle::destroy);

        assertThat(output).contains("a has closed", "b has closed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2"})
    @Tag("soak")
    void sinksFinishTheirWritesAfterSigtermOnH2(String product) throws Exception {
        sinksFinishTheirWritesAfterSigterm(product);
    }

    private String createTables(String product) throws SQLException {
        String url = "jdbc:" + product + ":" + directory.resolve("db");
        try (Connection connection = DriverManager.getConnection(url, "", "");
                Statement sql = connection.createStatement()) {
            sql.executeUpdate("CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE b (id INT PRIMARY KEY)");
        }
        return url;
    }

    private String writeUntil(String url, Consumer<ProcessHandle> signal) throws Exception {
        Path output = directory.resolve("output");
        String temporary = "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp"));
        Process child = new ProcessBuilder(JavaCommand.of(temporary, KilledDatabaseIT.class, url))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(
                            () -> assertThat(Files.readString(output)).contains("a has written", "b has written"));
            if (url.startsWith("jdbc:sqlite:")) {
                // Only SQLite lets another process read meanwhile.
                expectRowsUpToOffsets(url);
            }
            signal.accept(child.toHandle());
            child.onExit().get(2, TimeUnit.MINUTES);
        } finally {
            child.destroyForcibly();
        }
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> expectNoLockedRow(url), "a row is locked");
        expectRowsUpToOffsets(url);
        assertThat(Files.readString(output)).doesNotContain("Exception", "WARNING");
        return Files.readString(output);
    }

    private static void expectNoLockedRow(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "", "");
                Statement sql = connection.createStatement()) {
            assertThat(sql.executeUpdate("UPDATE splashdam_offsets SET epoch = epoch + 1 WHERE part >= 0"))
                    .isEqualTo(TABLES.size());
        }
    }

    private static void expectRowsUpToOffsets(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "", "");
                Statement sql = connection.createStatement()) {
            for (String table : TABLES) {
                ResultSet row = sql.executeQuery("SELECT next_offset, (SELECT COUNT(id) FROM " + table + ")"
                        + " FROM splashdam_offsets WHERE part = 0 AND connector = '" + table + "'");
                row.next();
                assertThat(row.getLong(2)).as("rows of " + table).isPositive().isEqualTo(row.getLong(1));
            }
        }
    }

    /** Writes until it is killed. After SIGTERM, each sink writes 50 more batches. */
    public static void main(String[] args) {
        for (String table : TABLES) {
            JdbcSink connector = JdbcSink.into(Database.at(args[0], "", ""), table);
            var closed = CompletableFuture.runAsync(() -> write(connector), task -> new Thread(task).start());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                isStopping = true;
                closed.join();
                System.out.println(table + " has closed");
            }));
        }
    }

    private static void write(JdbcSink connector) {
        var context = new SinkConnector.Context(connector.table(), List.of(PARTITION), Map.of(), Map.of());
        try (Sink sink = connector.open(context)) {
            long start = sink.positions().orElseThrow().getOrDefault(PARTITION, 0L);
            int batchesLeft = 50;
            for (long at = start; !isStopping || batchesLeft-- > 0; at += BATCH) {
                sink.write(
                        LongStream.range(at, at + BATCH)
                                .mapToObj(KilledDatabaseIT::record)
                                .toList(),
                        Map.of(PARTITION, at + BATCH));
                if (at == start + 50 * BATCH) {
                    System.out.println(connector.table() + " has written");
                }
            }
        } catch (IOException | RejectedRecords e) {
            throw new IllegalStateException(e);
        }
    }

    private static SinkRecord record(long id) {
        return new SinkRecord(PARTITION, id, 0, null, ("{\"id\":" + id + "}").getBytes(UTF_8), List.of());
    }
}
