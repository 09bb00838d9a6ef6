package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets transactions of PostgreSQL commit in another order than that of their ids and timestamps. */
class LateCommitsIT {
    private static final String JOIN = "(SELECT o.id, o.cents, s.city FROM orders o JOIN shops s USING (shop)) q";

    private static final int TRANSACTIONS = 200;

    private static Postgres postgres;

    private final CollectingOutput read = new CollectingOutput();
    private String url;
    private Connection slow;
    private Connection quick;

    @BeforeAll
    static void startServer() throws Exception {
        postgres = Postgres.start();
        try (Connection connection = postgres.connect()) {
            Tables.execute(connection, "CREATE USER reader");
        }
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    @BeforeEach
    void createTables() throws SQLException {
        url = postgres.newDatabase();
        slow = DriverManager.getConnection(url, "splashdam", "");
        quick = DriverManager.getConnection(url, "splashdam", "");
        Tables.execute(
                quick,
                "CREATE TABLE orders (id SERIAL PRIMARY KEY, cents INT, shop INT DEFAULT 1,"
                        + " changed TIMESTAMPTZ DEFAULT now(), local TIMESTAMP DEFAULT now())",
                "CREATE TABLE shops AS SELECT 1 AS shop, 'Oslo' AS city",
                "CREATE TABLE totals (id INT PRIMARY KEY)",
                "CREATE VIEW seen AS TABLE orders",
                "GRANT SELECT ON orders, shops, seen TO reader");
    }

    @AfterEach
    void disconnect() throws SQLException {
        slow.close();
        quick.close();
    }

    /** The user {@code reader} cannot see when the transactions of other users have begun. */
    @ParameterizedTest
    @CsvSource({"splashdam, changed", "reader, changed", "reader, local"})
    void aTransactionThatWritesOnlyLaterKeepsItsEarlyTimestamp(String user, String column) throws Exception {
        try (Polled source = open(byTime(user, column))) {
            poll(source);
            Tables.execute(slow, "BEGIN");
            Tables.execute(quick, insert(100));
            poll(source);
            Tables.execute(slow, insert(500), "COMMIT");
            poll(source);
        }
        assertThat(cents()).isEqualTo(600);
    }

    @ParameterizedTest
    @ValueSource(strings = {JOIN, "seen"})
    void aQueryWaitsForTheWritersOfItsTables(String table) throws Exception {
        try (Polled source = open(JdbcSource.of(as("reader"), table, "id"))) {
            Tables.execute(slow, "BEGIN", insert(500));
            Tables.execute(quick, insert(100));
            poll(source);
            Tables.execute(slow, "COMMIT");
            poll(source);
        }
        assertThat(cents()).isEqualTo(600);
    }

    @Test
    void anIdMayBeTakenBeforeItsInsert() throws Exception {
        try (Polled source = open(JdbcSource.of(as("reader"), "orders", "id"))) {
            Tables.execute(slow, "BEGIN", "SELECT nextval('orders_id_seq')");
            Tables.execute(quick, insert(100));
            poll(source);
            Tables.execute(slow, "INSERT INTO orders (id, cents) VALUES (lastval(), 500)", "COMMIT");
            poll(source);
        }
        assertThat(cents()).isEqualTo(600);
    }

    @Test
    void theIncrementingColumnMayBeATime() throws Exception {
        try (Polled source = open(JdbcSource.of(as("reader"), "orders", "changed"))) {
            Tables.execute(slow, "BEGIN");
            Tables.execute(quick, insert(100));
            poll(source);
            Tables.execute(slow, insert(500), "COMMIT");
            poll(source);
        }
        assertThat(cents()).isEqualTo(600);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPreparedTransactionIsStillOpen(boolean hasTimestamp) throws Exception {
        String name = "'late " + hasTimestamp + "'";
        try (Polled source =
                open(hasTimestamp ? byTime("splashdam", "changed") : JdbcSource.of(as("reader"), "orders", "id"))) {
            Tables.execute(slow, "BEGIN", insert(500));
            Tables.execute(quick, insert(100));
            poll(source);
            Tables.execute(slow, "PREPARE TRANSACTION " + name);
            poll(source);
            Tables.execute(slow, "COMMIT PREPARED " + name);
            poll(source);
        }
        assertThat(cents()).isEqualTo(600);
    }

    @ParameterizedTest
    @ValueSource(strings = {"splashdam", "reader"})
    void aRunWaitsForItsRowsButNotForLaterTransactions(String user) throws Exception {
        Tables.execute(slow, "BEGIN", insert(500));
        Tables.execute(quick, insert(100));
        try (Polled source = TestSource.of(byTime(user, "changed")).once().open(read)) {
            poll(source);
            assertThat(source.isExhausted()).isFalse();

            Tables.execute(quick, "BEGIN");
            Tables.execute(slow, "COMMIT");
            poll(source);

            assertThat(source.isExhausted()).isTrue();
        }
        assertThat(cents()).isEqualTo(600);
    }

    @Test
    void aRunWithoutNewRowsWaitsForNoTransaction() throws Exception {
        Tables.execute(slow, "BEGIN", insert(500));
        try (Polled source = TestSource.of(byTime("reader", "changed")).once().open(read)) {
            assertThat(source.poll(read, 1000)).isFalse();
        }
    }

    @Test
    void aQueryDoesNotWaitForTheWritersOfOtherTables() throws Exception {
        Tables.execute(slow, "BEGIN", "INSERT INTO totals VALUES (1)");
        Tables.execute(quick, insert(100));
        try (Polled source = open(JdbcSource.of(as("reader"), JOIN, "id"))) {
            poll(source);
        }
        assertThat(cents()).isEqualTo(100);
    }

    /** These transactions may end only after the source has read its rows. */
    @Test
    void otherConnectorsAndOtherDatabasesDelayNoRow() throws Exception {
        ReplacedTable totals =
                ReplacedTable.of(JdbcSink.into(as("splashdam"), "totals").owningTable());
        JdbcTableSource shops = JdbcTableSource.of(as("reader"), "shops").keyedBy("shop");
        try (Connection elsewhere = postgres.connect();
                ReplacingSink replacing = totals.begin();
                Polled scanning = TestSource.of(shops).open(Map.of());
                Polled source = open(byTime("reader", "changed"))) {
            Tables.execute(elsewhere, "BEGIN");
            totals.write(replacing, "{'id':1}");
            assertThat(scanning.poll(new CollectingOutput(), 1)).isTrue();
            Tables.execute(quick, insert(100));

            poll(source);
        }
        assertThat(cents()).isEqualTo(100);
    }

    @Test
    void aStandbyRequiresADelay() throws Exception {
        Tables.execute(quick, insert(100));
        try (Postgres standby = postgres.startStandby()) {
            Database copy = Database.at(url.replace(":" + postgres.port(), ":" + standby.port()), "reader", "");
            JdbcSource source = JdbcSource.of(copy, "orders", "id");

            assertThatThrownBy(() -> open(source)).hasMessageContainingAll("standby", "timestamp.delay.ms");

            try (Polled declared = open(source.withDelay(Duration.ZERO))) {
                poll(declared);
            }
        }
        assertThat(cents()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"query", "splashdam", "reader"})
    void noRowOfBusyWritersIsMissed(String kind) throws Exception {
        JdbcSource connector = kind.equals("query") ? JdbcSource.of(as("reader"), JOIN, "id") : byTime(kind, "changed");
        try (ExecutorService threads = Executors.newFixedThreadPool(6);
                Polled source = open(connector)) {
            List<Future<Void>> writers = IntStream.range(0, 6)
                    .mapToObj(_ -> threads.submit(this::writeRows))
                    .toList();
            while (!writers.stream().allMatch(Future::isDone)) {
                source.poll(read, 1 << 20);
            }
            for (Future<Void> writer : writers) {
                writer.get();
            }
        }
        try (Polled source = TestSource.of(connector).once().open(read)) {
            while (!source.isExhausted()) {
                source.poll(read, 1 << 20);
            }
        }
        assertThat(cents()).isEqualTo(6 * TRANSACTIONS);
    }

    private Void writeRows() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "splashdam", "")) {
            Tables.execute(connection, "SET synchronous_commit = off");
            for (int i = 0; i < TRANSACTIONS; i++) {
                Tables.execute(connection, "BEGIN", insert(1), "COMMIT");
            }
        }
        return null;
    }

    private Database as(String user) {
        return Database.at(url, user, "");
    }

    private JdbcSource byTime(String user, String column) {
        return JdbcSource.of(as(user), "orders", "id").withTimestamp(column);
    }

    private static String insert(int cents) {
        return "INSERT INTO orders (cents) VALUES (" + cents + ")";
    }

    private Polled open(JdbcSource source) throws IOException {
        return TestSource.of(source).open(read);
    }

    private void poll(Polled source) throws IOException {
        for (int i = 0; i < 3; i++) {
            source.poll(read, 1000);
        }
    }

    private int cents() {
        return read.values.stream()
                .mapToInt(row -> Integer.parseInt(row.replaceFirst(".*\"cents\":(\\d+).*", "$1")))
                .sum();
    }
}
