package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.RejectedRecords;
import io.splashdam.connect.Sink;
import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.SinkRecord;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process in which two sinks write to one file of H2. Rows and offsets must agree afterwards. */
class KilledH2IT {
    private static final int ROUNDS = Integer.getInteger("h2.rounds", Soak.size(1_000, 4));
    private static final int BATCH = 5;
    private static final List<String> TABLES = List.of("a", "b");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private static volatile boolean isStopping;

    private String url;
    private Path output;

    @BeforeEach
    void createTables(@TempDir Path directory) throws SQLException {
        url = "jdbc:h2:" + directory.resolve("db");
        output = directory.resolve("output");
        try (Connection connection = DriverManager.getConnection(url, "", "");
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE b (id INT PRIMARY KEY)");
        }
    }

    @Test
    @Tag("scaled")
    void transactionsAreCompleteAndNoRowStaysLocked() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            writeUntil(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void sinksFinishTheirWritesAfterSigterm() throws Exception {
        writeUntil(ProcessHandle::destroy);

        assertThat(Files.readString(output)).contains("a has closed", "b has closed");
    }

    private void writeUntil(Consumer<ProcessHandle> signal) throws Exception {
        // H2 saves often, so that each round saves something.
        Process child = new ProcessBuilder(JavaCommand.of(KilledH2IT.class, url + ";WRITE_DELAY=10"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(
                            () -> assertThat(Files.readString(output)).contains("a has written", "b has written"));
            signal.accept(child.toHandle());
            child.onExit().get(2, TimeUnit.MINUTES);
        } finally {
            child.destroyForcibly();
        }
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> expectWholeTransactions(url), "a row is locked");
    }

    @Test
    void noThreadSavesTheFileWithoutTheLock() throws Exception {
        Database database = Database.at(url, "", "");
        Set<Thread> earlier = savingThreads();
        try (Connection connection = database.connect();
                Statement sql = connection.createStatement()) {
            sql.execute("INSERT INTO a VALUES (1)");
            connection.commit();
            await().until(() -> !earlier.containsAll(savingThreads()));

            H2StoreLock.of(database, connection);

            await().until(() -> earlier.containsAll(savingThreads()));
        }
    }

    private static Set<Thread> savingThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("H2-save"))
                .collect(Collectors.toSet());
    }

    @Test
    void aFileWhoseLockCannotBeFoundIsRefused() throws SQLException {
        try (Connection withoutLock = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            assertThatThrownBy(() -> H2StoreLock.of(Database.at("jdbc:h2:./shop", "", ""), withoutLock))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("jdbc:h2:./shop", "use a database server");
        }
    }

    private static void expectWholeTransactions(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "", "");
                Statement sql = connection.createStatement()) {
            assertThat(sql.executeUpdate("UPDATE splashdam_offsets SET epoch = epoch + 1"))
                    .isEqualTo(TABLES.size());
            for (String table : TABLES) {
                ResultSet row = sql.executeQuery("SELECT next_offset, (SELECT COUNT(id) FROM " + table + ")"
                        + " FROM splashdam_offsets WHERE connector = '" + table + "'");
                row.next();
                assertThat(row.getLong(2)).as("rows of " + table).isPositive().isEqualTo(row.getLong(1));
            }
        }
    }

    /** Writes until it is killed. After SIGTERM, each sink writes 200 more batches. */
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
            long start = sink.positions().getOrDefault(PARTITION, 0L);
            int batchesLeft = 200;
            for (long at = start; !isStopping || batchesLeft-- > 0; at += BATCH) {
                sink.write(
                        LongStream.range(at, at + BATCH)
                                .mapToObj(KilledH2IT::record)
                                .toList(),
                        Map.of(PARTITION, at + BATCH));
                if (at == start + 200 * BATCH) {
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
