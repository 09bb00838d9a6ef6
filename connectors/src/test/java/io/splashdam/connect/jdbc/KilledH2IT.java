package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.Sink;
import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.SinkRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process in which two sinks write to one file of H2. Rows and offsets must agree afterwards. */
class KilledH2IT {
    private static final int ROUNDS = Integer.getInteger("h2.rounds", Soak.size(500, 2));
    private static final int BATCH = 5;
    private static final int RECORDS_PER_ROUND = 50 * BATCH;
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @Test
    @Tag("scaled")
    void transactionsAreCompleteAndNoRowStaysLocked(@TempDir Path directory) throws Exception {
        String url = "jdbc:h2:" + directory.resolve("db");
        Path output = directory.resolve("output");
        try (Connection connection = DriverManager.getConnection(url, "", "")) {
            connection.createStatement().execute("CREATE TABLE a (id INT); CREATE TABLE b (id INT)");
        }
        for (int round = 1; round <= ROUNDS; round++) {
            Process child = new ProcessBuilder(JavaCommand.of(KilledH2IT.class, url))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(child.waitFor(2, TimeUnit.MINUTES))
                        .as("round %d has ended", round)
                        .isTrue();
            } finally {
                child.destroyForcibly();
            }
            assertThat(child.exitValue()).as(Files.readString(output)).isZero();

            assertThat(number(url, "SELECT COUNT(id) FROM a")).isEqualTo(round * RECORDS_PER_ROUND);
            assertThat(number(url, "SELECT COUNT(id) FROM b"))
                    .isEqualTo(number(
                            url, "SELECT GREATEST(0, next_offset) FROM splashdam_offsets WHERE connector = 'b'"));
        }
    }

    private static int number(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "", "");
                ResultSet rows = connection.createStatement().executeQuery(query)) {
            rows.next();
            return rows.getInt(1);
        }
    }

    /** Ends without closing anything, just after a commit of one sink, and at any step of the other. */
    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        Sink a = open(args[0], "a");
        Sink b = open(args[0], "b");
        new Thread(() -> write(b, Integer.MAX_VALUE)).start();
        write(a, RECORDS_PER_ROUND);
        Runtime.getRuntime().halt(0);
    }

    private static Sink open(String url, String table) throws Exception {
        return JdbcSink.into(Database.at(url, "", ""), table)
                .open(new SinkConnector.Context(table, List.of(PARTITION), Map.of(), Map.of()));
    }

    private static void write(Sink sink, int count) {
        long start = sink.positions().getOrDefault(PARTITION, 0L);
        for (long at = start; at < start + count; at += BATCH) {
            List<SinkRecord> records = LongStream.range(at, at + BATCH)
                    .mapToObj(id ->
                            new SinkRecord(PARTITION, id, 0, null, ("{\"id\":" + id + "}").getBytes(UTF_8), List.of()))
                    .toList();
            try {
                sink.write(records, Map.of(PARTITION, at + BATCH));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
