package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connectors and other programs share a file of SQLite with default settings. */
class SqliteFileTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @TempDir
    Path directory;

    private String url;
    private Connection other;

    @BeforeEach
    void createTable() throws SQLException {
        url = "jdbc:sqlite:" + directory.resolve("shop.db");
        other = DriverManager.getConnection(url);
        execute("CREATE TABLE items (id INT PRIMARY KEY)");
    }

    @AfterEach
    void close() throws SQLException {
        other.close();
    }

    @Test
    void sinksStartAndWriteAtTheSameTime() throws Exception {
        List<Callable<Integer>> sinks = IntStream.range(0, 4)
                .<Callable<Integer>>mapToObj(number -> () -> {
                    // With different names for the file, the sinks share no lock, as if they were in other processes.
                    String alias = url.replace("shop.db", "./".repeat(number) + "shop.db");
                    for (int i = 0; i < 10; i++) {
                        try (Sink sink = open(Database.at(alias, "", ""), "sink" + number)) {
                            write(sink, number * 10 + i);
                        }
                    }
                    return number;
                })
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        for (Future<Integer> sink : threads.invokeAll(sinks)) {
            sink.get();
        }
        threads.shutdown();

        assertThat(first(other, "SELECT COUNT(*) FROM items")).isEqualTo("40");
    }

    @Test
    void aSourceThatIsReadingDoesNotBlockASink() throws Exception {
        try (Sink sink = open(Database.at(url, "", ""), "sink");
                Connection source = Database.at(url, "", "").client().connectForText()) {
            assertThat(first(source, "SELECT COUNT(*) FROM items")).isEqualTo("0");

            write(sink, 1);

            source.commit();
            assertThat(first(source, "SELECT COUNT(*) FROM items")).isEqualTo("1");
        }
    }

    @Test
    void anIdleSinkHoldsNoLockAndRetriesIfAnotherProgramDoes() throws Exception {
        try (Sink sink = open(new Database(url, Map.of(), 50), "sink")) {
            write(sink, 1);

            execute("BEGIN IMMEDIATE");

            assertThatThrownBy(() -> write(sink, 2))
                    .isInstanceOf(RetriableFailure.class)
                    .hasMessageContaining("database is locked");
        }
        assertThatThrownBy(() -> open(new Database(url, Map.of(), 50), "sink")).isInstanceOf(RetriableFailure.class);
        execute("ROLLBACK");
        assertThat(first(other, "SELECT COUNT(*) FROM items")).isEqualTo("1");
    }

    @Test
    void aSinkCreatesTheDirectoryAndForcesEachCommitToDisk() throws Exception {
        Path file = directory.resolve("new/folder/shop.db");
        try (Connection sink = Database.at("jdbc:sqlite:" + file + "?foreign_keys=true", "", "")
                .client()
                .connect()) {
            assertThat(first(sink, "PRAGMA synchronous")).as("FULL").isEqualTo("2");
        }
        assertThat(file).exists();
    }

    @Test
    void theJournalModeStaysForASourceAndIfTheUserChoosesIt() throws Exception {
        Database.at(url, "", "").client().connectForText().close();
        Database.at(url + "?journal_mode=delete", "", "").client().connect().close();
        new Database(url, Map.of("journal_mode", "delete"), 1_000)
                .client()
                .connect()
                .close();

        assertThat(first(other, "SELECT journal_mode FROM pragma_journal_mode, (SELECT COUNT(*) FROM items)"))
                .isEqualTo("delete");
    }

    private static Sink open(Database database, String name) throws IOException {
        return JdbcSink.into(database, "items")
                .open(new SinkConnector.Context(name, List.of(PARTITION), Map.of(), Map.of("t", "id")));
    }

    private static void write(Sink sink, long id) throws Exception {
        byte[] value = ("{\"id\":" + id + "}").getBytes(UTF_8);
        sink.write(List.of(new SinkRecord(PARTITION, id, 0, null, value, List.of())), Map.of(PARTITION, id + 1));
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = other.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String first(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
