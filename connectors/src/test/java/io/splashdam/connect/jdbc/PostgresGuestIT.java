package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Programs;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.Sink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses PostgreSQL as others have arranged it: behind a pooler, with sessions of lost machines, and with their tables. */
class PostgresGuestIT {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");

    private final String name = "d" + UUID.randomUUID().toString().replace("-", "");

    private String newDatabase(String suffix) throws Exception {
        try (Connection connection = Postgres.shared().connect()) {
            Tables.execute(connection, "CREATE DATABASE " + name + suffix);
        }
        return url(Postgres.shared().port(), suffix);
    }

    private String url(int port, String suffix) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + name + suffix + "?user=splashdam";
    }

    @Test
    void nothingRemainsInTheSessionsOfAPooler(@TempDir Path temp) throws Exception {
        newDatabase("");
        int port = FreePorts.next();
        Process pooler = startPooler(temp, port);
        Database pooled = Database.at(url(port, ""));
        try (Connection other = await().ignoreExceptions()
                .until(() -> DriverManager.getConnection(pooled.url() + "&prepareThreshold=0"), Objects::nonNull)) {
            Tables.execute(other, "CREATE TABLE items (id INT PRIMARY KEY, data BYTEA)", "SET bytea_output = 'escape'");
            for (int start = 0; start < 2; start++) {
                try (Sink sink = Delivery.open(JdbcSink.into(pooled, "items"))) {
                    for (int batch = 0; batch < 10; batch++) {
                        assertThat(Delivery.deliver(sink, Delivery.records("{\"id\":1,\"data\":\"\\\\x41\"}")))
                                .isEmpty();
                    }
                }
            }
            CollectingOutput read = new CollectingOutput();
            try (Polled source =
                    TestSource.of(JdbcSource.of(pooled, "items", "id")).open(read)) {
                source.poll(read, 1000);
            }

            assertThat(read.values).containsExactly("{\"id\":1,\"data\":\"\\\\x41\"}");
            assertThat(Delivery.read(JdbcTableSource.of(pooled, "items"), new CollectingOutput()))
                    .endsWith(read.values.get(0));
            assertThat(Tables.rows(
                            other,
                            "SELECT current_setting('transaction_isolation'), current_setting('bytea_output'),"
                                    + " (SELECT COUNT(*) FROM pg_prepared_statements)"))
                    .containsExactly("read committed escape 0");
        } finally {
            pooler.destroyForcibly().waitFor();
        }
    }

    /** All clients share one session of the server. */
    private static Process startPooler(Path temp, int port) throws Exception {
        if (!Files.isExecutable(PGBOUNCER)) {
            return Programs.missing("pgbouncer in " + PGBOUNCER);
        }
        Path settings = Files.writeString(
                temp.resolve("pgbouncer.ini"), """
                [databases]
                * = host=127.0.0.1 port=%d user=splashdam
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = 1
                ignore_startup_parameters = extra_float_digits
                """.formatted(Postgres.shared().port(), port));
        List<String> command = new ArrayList<>(List.of(PGBOUNCER.toString(), settings.toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.add(1, "--user=postgres");
        }
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    @Test
    @Tag("scaled")
    void theSuccessorOfAStoppedProcessWrites() throws Exception {
        LostMachine.check(
                newDatabase(""),
                "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'transactionid' AND datname = current_database()");
    }

    @Test
    void theSuccessorOfAnAbandonedReplacementWrites() throws Exception {
        Database database = new Database(newDatabase(""), Map.of(), 4_000);
        try (Connection connection = DriverManager.getConnection(database.url())) {
            Tables.execute(connection, "CREATE TABLE totals (id INT PRIMARY KEY)", "INSERT INTO totals VALUES (1)");
            ReplacedTable table =
                    ReplacedTable.of(JdbcSink.into(database, "totals").owningTable());
            ReplacingSink abandoned = table.begin();
            table.write(abandoned, "{'id':2}");

            table.replace("{'id':3}");

            assertThat(Tables.rows(connection, "TABLE totals")).containsExactly("3");
            assertThatThrownBy(() -> abandoned.publish(Map.of())).isInstanceOf(IOException.class);
            abandoned.close();
        }
    }

    @Test
    void aTableWithComputedColumnsIsCopiedToAnotherDatabase() throws Exception {
        Database from = Database.at(newDatabase("a"));
        Database to = Database.at(newDatabase("b"));
        try (Connection original = DriverManager.getConnection(from.url());
                Connection replica = DriverManager.getConnection(to.url())) {
            for (Connection each : List.of(original, replica)) {
                Tables.execute(
                        each,
                        PostgresTypes.DEFINITIONS,
                        "CREATE TABLE items (sku TEXT PRIMARY KEY, n positive, line BIGSERIAL, number INT GENERATED ALWAYS AS IDENTITY,"
                                + " twice INT GENERATED ALWAYS AS (n * 2) STORED, words TSVECTOR GENERATED ALWAYS AS (to_tsvector('simple', sku)) STORED,"
                                + " moods mood[] DEFAULT '{sad}', doc JSON DEFAULT '{}', at TIMESTAMPTZ NOT NULL DEFAULT now())");
            }
            CollectingOutput read = new CollectingOutput();
            for (String change : List.of(
                    "INSERT INTO items SELECT 's' || i, i FROM generate_series(1, 600) i",
                    "UPDATE items SET n = 7 WHERE n < 5; DELETE FROM items WHERE n > 500")) {
                Tables.execute(original, change);
                Delivery.copy(
                        JdbcTableSource.of(from, "items"),
                        read,
                        JdbcSink.into(to, "items").upserting("sku"));
                assertThat(Tables.rows(replica, "TABLE items ORDER BY sku"))
                        .isEqualTo(Tables.rows(original, "TABLE items ORDER BY sku"));
            }
        }
    }
}
