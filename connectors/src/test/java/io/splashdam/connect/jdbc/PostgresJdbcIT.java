package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresJdbcIT extends JdbcContract {
    private static Postgres postgres;

    @BeforeAll
    static void startServer() throws Exception {
        postgres = Postgres.start();
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    Database database() {
        return postgres.database();
    }

    @Override
    Connection connect() throws SQLException {
        return postgres.connect();
    }

    /** The cases are the issues 667, 1092, 1528 and 675 of https://github.com/confluentinc/kafka-connect-jdbc. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            links | CREATE TABLE links (a INT, b INT, PRIMARY KEY (a, b))
            parts | CREATE TABLE parts (a INT PRIMARY KEY, b INT) PARTITION BY LIST (a); CREATE TABLE rest PARTITION OF parts DEFAULT
            Sales.Items | CREATE SCHEMA sales
            a_name_that_has_more_than_the_sixty_three_bytes_which_the_database_keeps | SELECT 1
            """)
    void unusualTablesAreWrittenAndRead(String table, String definition) throws Exception {
        try (Connection connection = connect()) {
            Tables.execute(connection, definition);
            JdbcSink sink = JdbcSink.into(database(), table);
            String row = "{\"a\":1,\"b\":2}";
            assertThat(Delivery.deliver(
                            definition.contains("TABLE")
                                    ? sink
                                    : sink.upserting("a").creatingTable(),
                            row,
                            row))
                    .isEmpty();
            assertThat(Delivery.read(JdbcTableSource.of(database(), table), new CollectingOutput()))
                    .hasSize(2)
                    .endsWith(row);
        }
    }

    @Test
    void aCopyKeepsItsIdentities() throws Exception {
        try (Connection connection = connect()) {
            Tables.execute(
                    connection,
                    "CREATE TABLE original (id INT GENERATED ALWAYS AS IDENTITY (START 7) PRIMARY KEY, n INT)",
                    "CREATE TABLE replica (LIKE original INCLUDING ALL)");
            CollectingOutput read = new CollectingOutput();
            for (String change : List.of(
                    "INSERT INTO original (n) VALUES (1), (2); DELETE FROM original WHERE n = 1",
                    "UPDATE original SET n = 5")) {
                Tables.execute(connection, change);
                Delivery.copy(JdbcTableSource.of(database(), "original"), read, JdbcSink.into(database(), "replica"));
                assertThat(Tables.rows(connection, "TABLE replica"))
                        .isEqualTo(Tables.rows(connection, "TABLE original"));
            }
        }
    }

    @Test
    void aRowThatIsReplacedDuringAReadingNeverPrecedesItsDeletion() throws Exception {
        try (Connection connection = connect()) {
            Tables.execute(connection, "INSERT INTO prices (item) VALUES ('a'), ('b'), ('c')");
            JdbcTableSource table = JdbcTableSource.of(database(), "prices");
            CollectingOutput read = new CollectingOutput();
            Delivery.read(table, read);
            Tables.execute(connection, "UPDATE prices SET item = item || 2 WHERE item < 'c'");
            try (Polled source = TestSource.of(table).once().open(read)) {
                source.poll(read, 1);
                Tables.execute(connection, "UPDATE prices SET item = 'c2' WHERE item = 'c'");
                while (!source.isExhausted()) {
                    source.poll(read, 1);
                }
            }
            assertThat(read.keys).containsExactly("a", "b", "c", "a", "b", "a2", "b2");
        }
    }

    @Test
    void aRowThatCommitsAfterALaterOneIsNotMissed() throws Exception {
        try (Connection slow = connect();
                Connection quick = connect();
                Connection next = connect()) {
            Tables.execute(
                    quick, "DROP TABLE IF EXISTS overlapping", "CREATE TABLE overlapping (id SERIAL PRIMARY KEY)");
            String insert = "INSERT INTO overlapping DEFAULT VALUES";
            CollectingOutput read = new CollectingOutput();
            try (Polled source = TestSource.of(JdbcSource.of(database(), "overlapping", "id"))
                    .once()
                    .open(read)) {
                Tables.execute(slow, "BEGIN", insert);
                Tables.execute(quick, insert);
                source.poll(read, 1000);
                assertThat(read.keys).isEmpty();
                assertThat(source.isExhausted()).isFalse();
                Tables.execute(next, "BEGIN", insert);
                Tables.execute(slow, "COMMIT");

                source.poll(read, 1000);
            }
            assertThat(read.keys).containsExactly("1", "2");
        }
    }

    @Test
    void theFirstSnapshotWaitsForAnOpenInsertButNotForLaterOnes() throws Exception {
        try (Connection first = connect();
                Connection second = connect()) {
            String insert = "INSERT INTO busy DEFAULT VALUES";
            Tables.execute(first, "DROP TABLE IF EXISTS busy", "CREATE TABLE busy (id SERIAL PRIMARY KEY)", insert);
            Tables.execute(first, "BEGIN", insert);
            CollectingOutput read = new CollectingOutput();
            try (Polled source =
                    TestSource.of(JdbcSource.of(database(), "busy", "id")).open(read)) {
                assertThat(source.poll(read, 1000)).as("the snapshot is open").isTrue();

                Tables.execute(second, "BEGIN", insert);
                Tables.execute(first, "COMMIT");
                assertThat(source.poll(read, 1000)).isFalse();
                assertThat(read.keys).containsExactly("1");
                assertThat(source.poll(read, 1000)).isFalse();
            }
        }
    }

    /**
     * A column without a time zone contains the local time of the program that writes it, whose time zone may differ
     * from that of the connector.
     */
    @Test
    void theTimeZoneOfTheRowsDecidesWhichAreReadYet() throws Exception {
        JdbcSource source = JdbcSource.of(database(), "orders", "id").withTimestamp("changed", Duration.ofMinutes(30));
        for (String zone : List.of("Asia/Tokyo", "America/New_York")) {
            try (Connection writer = connect()) {
                Tables.execute(
                        writer,
                        "DROP TABLE IF EXISTS orders",
                        "CREATE TABLE orders (id INT, changed TIMESTAMP)",
                        "SET TIME ZONE '" + zone + "'",
                        "INSERT INTO orders VALUES (1, LOCALTIMESTAMP - INTERVAL '1 hour'), (2, LOCALTIMESTAMP)");
            }
            CollectingOutput read = new CollectingOutput();
            try (Polled open = TestSource.of(source.inTimeZone(ZoneId.of(zone))).open(Map.of())) {
                open.poll(read, 1000);
            }
            assertThat(read.keys).as(zone).containsExactly("1");
        }
    }

    /**
     * If a column has no default, an absent field is the same as NULL. The sink uses this to send more rows in a batch.
     */
    @Test
    void everyKindOfDefaultAppliesToAnAbsentField() throws Exception {
        try (Connection connection = connect()) {
            Tables.execute(
                    connection,
                    "DROP TABLE IF EXISTS defaults CASCADE",
                    "DROP DOMAIN IF EXISTS five",
                    "CREATE DOMAIN five AS INT DEFAULT 5",
                    "CREATE TABLE defaults (a INT, b SERIAL, c INT GENERATED BY DEFAULT AS IDENTITY, d five, e INT"
                            + " DEFAULT 7, f INT)",
                    "CREATE VIEW seen AS SELECT * FROM defaults");
            for (String table : List.of("defaults", "seen")) {
                JdbcSink sink = JdbcSink.into(database(), table, List.of("a", "b", "c", "d", "e", "f"));
                assertThat(Delivery.deliver(sink, "{\"a\":1}", "{\"f\":2}", "{\"a\":1,\"f\":2}"))
                        .isEmpty();
                assertThat(Tables.rows(connection, "SELECT * FROM defaults ORDER BY b"))
                        .containsExactly("1 1 1 5 7 null", "null 2 2 5 7 2", "1 3 3 5 7 2");
                Tables.execute(connection, "TRUNCATE defaults RESTART IDENTITY", "DELETE FROM splashdam_offsets");
            }
        }
    }

    @Test
    void anEmptyTextIsNullWhereTheTypeHasNone() throws Exception {
        try (Connection connection = connect()) {
            Tables.execute(
                    connection,
                    "DROP TABLE IF EXISTS cells",
                    "CREATE TABLE cells (a INT, b NUMERIC, c DATE, d TIMESTAMPTZ, e BOOLEAN, f UUID, g MONEY, h TEXT,"
                            + " i JSONB)");
            JdbcSink sink = JdbcSink.into(database(), "cells", List.of("a", "b", "c", "d", "e", "f", "g", "h", "i"));
            assertThat(
                            Delivery.deliver(
                                    sink,
                                    "{\"a\":\"\",\"b\":\"\",\"c\":\"\",\"d\":\"\",\"e\":\"\",\"f\":\"\",\"g\":\"\",\"h\":\"\",\"i\":\"\"}"))
                    .isEmpty();
            assertThat(Tables.rows(connection, "SELECT num_nulls(a, b, c, d, e, f, g, i), h = '' FROM cells"))
                    .containsExactly("8 t");
        }
    }

    @Test
    void aServerThatGoesDownAndComesBackLosesAndDoublesNothing(@TempDir Path temp) throws Exception {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 3000; i++) {
            lines.append("{\"item\":\"i")
                    .append(i)
                    .append("\",\"price\":")
                    .append(i)
                    .append("}\n");
        }
        Path input = Files.writeString(temp.resolve("input"), lines);
        ConnectSettings settings = ConnectSettings.parse(
                Map.of("commit.max.bytes", "3000", "commit.interval.ms", "5", "errors.retry.delay.max.ms", "200"));
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
            runner.sink(
                    "out", List.of("rows"), JdbcSink.into(database(), "prices", List.of("item", "price")), settings);
            runner.source("in", "rows", LogFiles.of(input).as(new JsonLines(null)), settings);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> runner.status("out").records() > 100);
            postgres.stop("immediate");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> runner.status("out").state() == ConnectorState.RETRYING);
            assertThat(runner.status("out").error())
                    .startsWith(postgres.url() + ": ")
                    .doesNotContain("\n");
            postgres.begin();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(count()).isEqualTo(List.of("3000 3000")));
            assertThat(runner.status("out").state()).isEqualTo(ConnectorState.RUNNING);
        }
    }

    private static List<String> count() throws SQLException, IOException {
        try (Connection connection = postgres.connect()) {
            return Tables.rows(connection, "SELECT count(*), count(DISTINCT item) FROM prices");
        }
    }
}
