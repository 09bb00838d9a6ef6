package io.splashdam.connect.internal.jdbc.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a pipeline that writes to PostgreSQL in batches that are large enough for {@code COPY}. The input has repeated keys, deletions
 * and bad rows. After each kill, the table must have the result of the records before its stored offset. The options are
 * {@code -Dkill.rounds=30 -Dkill.seed=N}.
 */
class KilledCopyIT {
    private static final int ROUNDS = Integer.getInteger("kill.rounds", Soak.size(30, 2));
    private static final long SEED = Long.getLong("kill.seed", System.nanoTime());
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int ROWS_PER_ROUND = 12_000;

    /** A batch has about 2,000 records, so some batches have only new rows, and the others have all kinds of changes. */
    private static final int ROWS_BETWEEN_CHANGES = 4_000;

    private static final String BAD = "bad";

    private final Random random = new Random(SEED);
    private final List<Change> changes = new ArrayList<>();

    @TempDir
    Path temp;

    /** A change without a name deletes its row. */
    private record Change(int id, String name) {
        String json() {
            return name == null ? null : "{\"id\":" + id + ",\"name\":\"" + name + "\"}";
        }
    }

    /** Is the program that is killed. */
    public static void main(String[] args) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.open(Path.of(args[0]));
                Pipeline pipeline = pipeline(splashdam, args[1])) {
            pipeline.serve();
            pipeline.awaitTermination();
        }
    }

    private static Pipeline pipeline(Splashdam splashdam, String url) {
        return Pipeline.builder("load")
                .topic("items", 1)
                .sink(
                        "table",
                        "items",
                        JdbcSink.into(Database.at(url, "splashdam", ""), "items")
                                .upserting("id"))
                .set("sink.table.commit.max.bytes", 70_000)
                .set("sink.table.errors.tolerance", "all")
                .set("sink.table.errors.dead.letter.queue.topic.name", "letters")
                .set("console", "off")
                .build(Embedded.on(splashdam));
    }

    @Test
    @Tag("scaled")
    void theTableMatchesItsOffsetAfterEachKill() throws Exception {
        Postgres postgres = Postgres.shared();
        try (Connection connection = postgres.connect()) {
            Tables.execute(
                    connection,
                    "DROP SCHEMA public CASCADE",
                    "CREATE SCHEMA public",
                    "CREATE TABLE items (id INT PRIMARY KEY, name TEXT CHECK (name <> 'bad'),"
                            + " origin TEXT DEFAULT split_part(current_query(), ' ', 1))");
            writeTopic();
            List<String> killedIn = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                // The first kill is in the first batch, which has only new rows.
                int id = round * ROWS_PER_ROUND + random.nextInt(round == 0 ? PostgresCopy.MIN_ROWS : ROWS_PER_ROUND);
                killedIn.add(killAtRow(id, postgres, connection));
                expectRowsBefore(storedOffset(connection), connection);
            }
            finish(postgres, connection);

            assertThat(killedIn).as("seed %d", SEED).startsWith("COPY");
            System.out.printf(
                    "COPY: %d kills, %d of them within COPY, seed %d%n",
                    ROUNDS, Collections.frequency(killedIn, "COPY"), SEED);
        }
    }

    private void writeTopic() {
        for (int id = 0; id < ROUNDS * ROWS_PER_ROUND; id++) {
            changes.add(new Change(id, "new"));
            if (id % ROWS_BETWEEN_CHANGES == ROWS_BETWEEN_CHANGES - 1) {
                addChangesUpTo(id);
            }
        }
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            Broker.of(splashdam).client().createTopic("items", 1, Map.of());
            try (var writer = TopicWriter.of(splashdam, "items", Serdes.String(), Serdes.String())) {
                changes.forEach(change -> writer.write(String.valueOf(change.id), change.json()));
            }
        }
    }

    /** Most of the changed rows are in the same batch. The others may have been committed. */
    private void addChangesUpTo(int lastId) {
        List<String> names = Arrays.asList("first", "second", null, null, BAD);
        Collections.shuffle(names, random);
        for (String name : names) {
            int distance = random.nextInt(random.nextInt(4) == 0 ? lastId : 3);
            changes.add(new Change(lastId - distance, name));
        }
    }

    /**
     * Kills the program while it waits for an open transaction that has inserted the same id.
     *
     * @return the first word of the statement that was waiting
     */
    private String killAtRow(int id, Postgres postgres, Connection connection) throws Exception {
        String waiting = "SELECT split_part(query, ' ', 1) FROM pg_stat_activity WHERE wait_event = 'transactionid'";
        try (Connection obstacle = postgres.connect()) {
            obstacle.setAutoCommit(false);
            Tables.execute(obstacle, "INSERT INTO items VALUES (" + id + ")");
            Process child = start(postgres);
            try {
                return await().atMost(PATIENCE)
                        .alias("seed " + SEED)
                        .failFast("the program has ended", () -> !child.isAlive())
                        .until(() -> Tables.rows(connection, waiting), rows -> !rows.isEmpty())
                        .get(0);
            } catch (ConditionTimeoutException | TerminalFailureException e) {
                throw new AssertionError("the program has printed: " + Files.readString(temp.resolve("child.log")), e);
            } finally {
                child.destroyForcibly().waitFor();
                obstacle.rollback();
            }
        }
    }

    private Process start(Postgres postgres) throws IOException {
        List<String> command = JavaCommand.of(KilledCopyIT.class);
        command.addAll(List.of(temp.resolve("data").toString(), postgres.url()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("child.log").toFile())
                .start();
    }

    private void finish(Postgres postgres, Connection connection) throws Exception {
        Set<String> letters = new HashSet<>();
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                Pipeline pipeline = pipeline(splashdam, postgres.url())) {
            pipeline.run(new RunOptions().closeWindows());
            // A kill can repeat a dead letter.
            TopicReader.forEach(splashdam, "letters", Serdes.String(), Serdes.String(), (id, row) -> letters.add(row));
        }
        expectRowsBefore(changes.size(), connection);
        assertThat(letters)
                .as("seed %d", SEED)
                .isEqualTo(changes.stream()
                        .filter(change -> BAD.equals(change.name))
                        .map(Change::json)
                        .collect(Collectors.toSet()));
        assertThat(Tables.rows(connection, "SELECT DISTINCT origin FROM items ORDER BY 1"))
                .as("seed %d", SEED)
                .containsExactly("COPY", "INSERT");
    }

    private static int storedOffset(Connection connection) throws SQLException {
        String query = "SELECT greatest(max(next_offset), 0) FROM splashdam_offsets WHERE part = 0";
        return Integer.parseInt(Tables.rows(connection, query).get(0));
    }

    private void expectRowsBefore(int offset, Connection connection) throws SQLException {
        Map<Integer, String> rows = new TreeMap<>();
        for (Change change : changes.subList(0, offset)) {
            if (change.name == null) {
                rows.remove(change.id);
            } else if (!change.name.equals(BAD)) {
                rows.put(change.id, change.id + " " + change.name);
            }
        }
        assertThat(Tables.rows(connection, "SELECT id, name FROM items ORDER BY id"))
                .as("rows before offset %d, seed %d", offset, SEED)
                .isEqualTo(List.copyOf(rows.values()));
    }
}
