package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.streams.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the servers of MariaDB and MySQL must pass, with the drivers of both. */
@ParameterizedClass
@ValueSource(strings = {"mariadb", "mysql"})
abstract class MysqlContract {
    @Parameter
    String driver;

    private Database database;
    private Connection connection;

    abstract Mysql server() throws Exception;

    @BeforeEach
    void connect() throws Exception {
        database = Database.at(server().newUrl(driver));
        connection = DriverManager.getConnection(database.url());
    }

    @AfterEach
    void close() throws SQLException {
        if (connection != null) {
            connection.close();
        }
    }

    private void sql(String... statements) throws SQLException {
        Tables.execute(connection, statements);
    }

    private List<String> rows(String query) throws SQLException {
        return Tables.rows(connection, query);
    }

    /** In the values, ' stands for ". */
    private static Map<Long, String> deliver(JdbcSink sink, String... values) throws IOException {
        return Delivery.deliver(
                sink,
                Arrays.stream(values).map(value -> value.replace('\'', '"')).toArray(String[]::new));
    }

    private static void readToEnd(JdbcSource source, CollectingOutput read) throws IOException {
        try (Polled open = TestSource.of(source).once().open(read)) {
            await().pollInSameThread().until(() -> {
                open.poll(read, 1 << 20);
                return open.isExhausted();
            });
        }
    }

    @Test
    void everyTypeComesBackEqual() throws Exception {
        new RoundTrip()
                .type("BIGINT UNSIGNED", "18446744073709551615", "0")
                .type("TINYINT(1)", "0", "1", "2", "-128")
                .type("BIT(1)", "b'1'", "b'0'")
                .type("BIT(12)", "b'101000000001'", "b'0'")
                .type("DECIMAL(65, 30)", "12345678901234567890123456789012345.123456789012345678901234567890")
                .type("DOUBLE", "0.1e0 + 0.2e0", "-1.7976931348623157e308")
                .type("FLOAT", "1.1", "16777215")
                .type("VARCHAR(9)", "'😀 é '", "''")
                .type("BLOB", "x'00ff'", "''")
                .type("DATE", "'0000-00-00'", "'2021-00-00'", "'1500-02-28'", "'1582-10-10'")
                .type("DATETIME(6)", "'0000-00-00'", "'2026-03-08 02:30:00.000001'")
                .type("TIMESTAMP(6) NULL", "'2026-11-01 05:30:00.5'")
                .type("TIME(6)", "'-838:59:59'", "'24:00:00.000001'")
                .type("YEAR", "2027", "0")
                .type("JSON", "'{\"a\": 1.10}'")
                .type("ENUM('a', '1')", "'a'", "'1'")
                .type("SET('a', 'b')", "'a,b'", "''")
                .check(database, connection, "NOT a.COLUMN <=> b.COLUMN");
    }

    @Test
    void aSinkCreatesItsTable() throws Exception {
        JdbcSink sink =
                JdbcSink.into(database, "made").upsertingByRecordKey("item").creatingTable();

        var rejected = Delivery.deliver(
                sink,
                Delivery.keyed(
                        "a",
                        "{\"isPaid\":true}",
                        "A",
                        "{\"isPaid\":false}",
                        "b",
                        "{\"isPaid\":true}",
                        "c",
                        "{\"isPaid\":true}"));
        rejected.putAll(Delivery.deliver(
                sink,
                Delivery.keyed(
                        "b",
                        null,
                        "c",
                        null,
                        "a",
                        "{\"price\":5.25,\"at\":\"2027-01-02T03:04:05Z\",\"due\":\"2027-01-02T03:04\"}")));

        assertThat(rejected).isEmpty();
        assertThat(rows("SELECT item, is_paid + 0, CAST(price AS DOUBLE), HOUR(at), HOUR(due) FROM made ORDER BY 1"))
                .containsExactly("A 0 null null null", "a 1 5.25 3 3");
    }

    @Test
    void aSourceBesideFourWritersReadsAllRows() throws Exception {
        sql("CREATE TABLE orders (id INT AUTO_INCREMENT PRIMARY KEY)");
        Callable<Void> writer = () -> {
            try (Connection own = DriverManager.getConnection(database.url())) {
                own.setAutoCommit(false);
                for (int i = 1; i <= 275; i++) {
                    Tables.execute(
                            own,
                            "INSERT INTO orders VALUES ()",
                            "DO SLEEP(RAND() / 200)",
                            i % 11 == 5 ? "ROLLBACK" : "COMMIT");
                }
            }
            return null;
        };
        JdbcSource source = JdbcSource.of(database, "orders", "id");
        CollectingOutput read = new CollectingOutput();
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (Polled open = TestSource.of(source).open(read)) {
            List<Future<Void>> writers =
                    Stream.generate(() -> threads.submit(writer)).limit(4).toList();
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(10))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> {
                        open.poll(read, 1 << 20);
                        return writers.stream().allMatch(Future::isDone);
                    });
        } finally {
            threads.shutdownNow();
        }
        readToEnd(source, read);

        assertThat(read.keys.size()).isEqualTo(1000);
        assertThat(read.keys).isEqualTo(rows("SELECT id FROM orders ORDER BY id"));
    }

    @Test
    void aSourceWaitsForATransactionThatOutlastsAGap() throws Exception {
        sql(
                "CREATE TABLE orders (id INT PRIMARY KEY)",
                "INSERT INTO orders VALUES (2), (4)",
                "BEGIN",
                "INSERT INTO orders VALUES (3)");
        JdbcSource source = JdbcSource.of(database, "orders", "id");
        CollectingOutput read = new CollectingOutput();
        try (Polled open = TestSource.of(source).open(read)) {
            await().pollInSameThread().until(() -> {
                open.poll(read, 1000);
                return !read.keys.isEmpty();
            });
            open.poll(read, 1000);
        }
        assertThat(read.keys).containsExactly("2");

        sql("COMMIT");
        readToEnd(source, read);
        assertThat(read.keys).containsExactly("2", "3", "4");
    }

    @Test
    void theRowsBehindAGapBelongToTheFirstSnapshot() throws Exception {
        sql("CREATE TABLE orders (id INT PRIMARY KEY)", "INSERT INTO orders VALUES (1), (3), (4)");
        CollectingOutput read = new CollectingOutput();

        try (Polled open =
                TestSource.of(JdbcSource.of(database, "orders", "id")).open(read)) {
            await().pollInSameThread().until(() -> !open.poll(read, 1000));
        }

        assertThat(read.keys).containsExactly("1", "3", "4");
    }

    @Test
    void aRunEndsBesideAWriterThatLeavesGaps() throws Exception {
        sql(
                "CREATE TABLE orders (id INT AUTO_INCREMENT PRIMARY KEY)",
                "SET auto_increment_increment = 2",
                "INSERT INTO orders VALUES (), ()");
        CollectingOutput read = new CollectingOutput();

        try (Polled open =
                TestSource.of(JdbcSource.of(database, "orders", "id")).once().open(read)) {
            await().pollInSameThread().until(() -> {
                open.poll(read, 1000);
                sql("INSERT INTO orders VALUES ()");
                return open.isExhausted();
            });
        }

        assertThat(read.keys).startsWith("1", "3");
    }

    @Test
    void theIdZeroIsWrittenAsItIs() throws Exception {
        sql("CREATE TABLE items (id INT AUTO_INCREMENT PRIMARY KEY, n INT)");

        deliver(JdbcSink.into(database, "items"), "{'id':0,'n':7}", "{'id':1,'n':8}", "{'n':9}");

        assertThat(rows("SELECT n, id > 0 FROM items ORDER BY id")).containsExactly("7 0", "8 1", "9 1");
    }

    @Test
    void aCreatedTableKeepsKeysThatDifferInASpaceAtTheirEnd() throws Exception {
        deliver(
                JdbcSink.into(database, "made").upserting("name").creatingTable(),
                "{'name':'Smith'}",
                "{'name':'Smith '}",
                "{'name':'smith'}");

        assertThat(rows("SELECT COUNT(*) FROM made")).containsExactly("3");
    }

    @Test
    void aNumberWithTwoMeaningsIsRejectedForAnInteger() throws Exception {
        sql("CREATE TABLE items (n BIGINT)");

        assertThat(deliver(JdbcSink.into(database, "items"), "{'n':'12.000'}", "{'n':'17.0'}"))
                .containsOnlyKeys(0L);
    }

    @Test
    void aKeyWithoutAUniqueIndexIsRefused() throws Exception {
        sql("CREATE TABLE prices (item VARCHAR(9), shop INT, KEY (item), UNIQUE (item, shop))");

        assertThatThrownBy(() -> deliver(JdbcSink.into(database, "prices").upserting("item"), "{'item':'a'}"))
                .hasMessageContaining("CREATE UNIQUE INDEX");
    }

    @Test
    void aRowThatBreaksARuleIsRejectedAndChangesNoOtherRow() throws Exception {
        sql("CREATE TABLE users (id INT PRIMARY KEY, mail VARCHAR(3) NOT NULL UNIQUE, kind ENUM('x', 'y'))");

        var rejected = deliver(
                JdbcSink.into(database, "users"),
                "{'id':1,'mail':'a','kind':'x'}",
                "{'id':2,'mail':'a','kind':'y'}",
                "{'id':3,'mail':'b','kind':'x'}",
                "{'id':3,'mail':'a','kind':'y'}",
                "{'id':4,'mail':'too long','kind':'x'}",
                "{'id':5,'mail':'c','kind':'z'}",
                "{'id':3,'kind':'y'}",
                "{'id':6,'kind':'y'}");

        assertThat(rows("SELECT * FROM users ORDER BY id")).containsExactly("1 a x", "3 b y");
        assertThat(rejected).containsOnlyKeys(1L, 3L, 4L, 5L, 7L);
        assertThat(rejected.get(1L)).contains("a row with another key has the same value in a unique index");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "INT AUTO_INCREMENT UNIQUE", "INT AS (n + 1)"})
    void aFurtherColumnLosesNoRowsWithBulkStatements(String further) throws Exception {
        sql("CREATE TABLE items (id INT PRIMARY KEY, n INT, further " + further + ")");
        Database bulk = Database.at(database.url() + "&useBulkStmts=true&rewriteBatchedStatements=true");

        deliver(JdbcSink.into(bulk, "items"), items(100));

        assertThat(rows("SELECT COUNT(*) FROM items")).containsExactly("100");
    }

    private static String[] items(int count) {
        return IntStream.range(0, count)
                .mapToObj(id -> "{'id':" + id + ",'n':1}")
                .toArray(String[]::new);
    }

    @Test
    void aBatchNeedsFewStatements() throws Exception {
        sql("CREATE TABLE items (id INT PRIMARY KEY, n INT, created TIMESTAMP DEFAULT CURRENT_TIMESTAMP)");
        long before = statements();

        deliver(JdbcSink.into(database, "items"), items(2500));

        assertThat(statements() - before).isLessThan(100);
        assertThat(rows("SELECT COUNT(*) FROM items")).containsExactly("2500");
    }

    private long statements() throws SQLException {
        return Long.parseLong(rows("SHOW GLOBAL STATUS LIKE 'Questions'").get(0).replaceAll("\\D", ""));
    }

    @Test
    void aTimestampIsTheSameInstantInPostgres() throws Exception {
        sql(
                "CREATE TABLE moments (id INT PRIMARY KEY, at TIMESTAMP(3))",
                "INSERT INTO moments VALUES (1, '2026-01-01 08:00:00.25')");
        try (Connection target = Postgres.shared().connect()) {
            Tables.execute(
                    target,
                    "DROP TABLE IF EXISTS moments, splashdam_offsets",
                    "CREATE TABLE moments (id INT, at TIMESTAMPTZ)");

            Delivery.copy(
                    JdbcTableSource.of(database, "moments"),
                    new CollectingOutput(),
                    JdbcSink.into(Postgres.shared().database(), "moments"));

            assertThat(Tables.rows(target, "SELECT at AT TIME ZONE 'UTC' FROM moments"))
                    .containsExactly("2026-01-01 00:00:00.25");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TIMESTAMP(6)", "DATETIME(6)"})
    void changedRowsAreReadByTheClockOfTheServer(String type) throws Exception {
        sql(
                "CREATE TABLE orders (id INT, changed " + type + ")",
                "INSERT INTO orders VALUES (1, NOW() - INTERVAL 2 HOUR), (2, NOW() - INTERVAL 1 MINUTE), (3, NOW() + INTERVAL 1 HOUR)");
        JdbcSource source = JdbcSource.of(database, "orders", "id");
        CollectingOutput read = new CollectingOutput();

        assertThatThrownBy(() -> readToEnd(source.withTimestamp("changed"), read))
                .hasMessageContaining("set timestamp.delay.ms");
        readToEnd(source.withTimestamp("changed", Duration.ofHours(1)), read);
        assertThat(read.keys).containsExactly("1");
        readToEnd(source.withTimestamp("changed", Duration.ZERO), read);
        assertThat(read.keys).containsExactly("1", "2");
    }

    @Test
    void anInstantIsWrittenToATimestamp() throws Exception {
        sql("CREATE TABLE moments (id INT PRIMARY KEY, at TIMESTAMP(3) NULL, local DATETIME)");

        var rejected = deliver(
                JdbcSink.into(database, "moments"),
                "{'id':1,'at':'1970-01-01T00:00:01.250Z'}",
                "{'id':2,'at':'1970-01-01T02:00:02+02:00'}",
                "{'id':3,'at':'1970-01-01T08:00:03','local':null}",
                "{'id':4,'local':'2027-01-01T00:00:00+02:00'}");

        assertThat(rows("SELECT UNIX_TIMESTAMP(at) FROM moments ORDER BY id"))
                .containsExactly("1.250", "2.000", "3.000");
        assertThat(rejected).containsOnlyKeys(3L);
    }

    @Test
    void aCreatedTableSortsByTime() throws Exception {
        deliver(
                JdbcSink.into(database, "made").upserting("id").creatingTable(),
                "{'id':1,'at':'2027-01-02T10:00:00Z'}",
                "{'id':2,'at':'2027-01-02T10:00:00.250Z'}");

        assertThat(rows("SELECT id FROM made ORDER BY at")).containsExactly("1", "2");
    }

    @Test
    void aRecalculationReplacesRowsAndTypes() throws Exception {
        ReplacedTable table = ReplacedTable.of(
                JdbcSink.into(database, "totals").upserting("id").creatingTable());
        table.write("{'id':1,'n':'a'}", "{'id':2,'n':'b'}");

        table.onNewTopic().replace("{'id':2,'n':'c'}");
        assertThat(rows("SELECT * FROM totals")).containsExactly("2 c");
        table.onNewTopic().typed("id:long", "n:int").replace("{'id':3,'n':4}");
        assertThat(rows("SELECT * FROM totals")).containsExactly("3 4");
    }

    @Test
    @Tag("scaled")
    void theSuccessorOfAStoppedProcessWrites() throws Exception {
        LostMachine.check(
                database.url(), "SHOW STATUS WHERE Variable_name = 'Innodb_row_lock_current_waits' AND Value > 0");
    }

    @Test
    @Tag("soak")
    void aKilledCopyHasEachRowOnce(@TempDir Path temp) throws Exception {
        KilledCopier.check(database.url(), temp);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(SELECT o.id AS n, l.qty FROM orders o JOIN items l ON l.of_order = o.id) x",
                "(SELECT id AS n FROM orders WHERE is_ready) x"
            })
    void aQueryWaitsForARowThatMeetsItLaterInItsTransaction(String query) throws Exception {
        sql(
                "CREATE TABLE orders (id INT PRIMARY KEY, is_ready BOOLEAN)",
                "CREATE TABLE items (of_order INT, qty INT)",
                "INSERT INTO orders VALUES (1, TRUE), (2, FALSE), (3, FALSE), (4, FALSE), (5, TRUE), (7, TRUE)",
                "INSERT INTO items VALUES (1, 1), (5, 1), (7, 1)",
                "BEGIN",
                "INSERT INTO orders VALUES (6, FALSE)");
        var source = new JdbcSource(database, query, "n", null, null, Duration.ZERO, 3, false);
        CollectingOutput read = new CollectingOutput();
        try (LogCapture log = new LogCapture();
                Polled open = TestSource.of(source).once().open(read)) {
            await().pollInSameThread().pollInterval(Duration.ofMillis(10)).until(() -> {
                open.poll(read, 1000);
                return read.keys.contains("5") && log.text().contains("the open transaction");
            });
            assertThat(log.text()).contains("`id` = 6");
        }
        assertThat(read.keys).containsExactly("1", "5");

        sql("UPDATE orders SET is_ready = TRUE WHERE id = 6", "INSERT INTO items VALUES (6, 1)", "COMMIT");
        readToEnd(source, read);

        assertThat(read.keys).containsExactly("1", "5", "6", "7");
    }

    @Test
    void aQueryWithComputedIdsIsReadWithAWarning() throws Exception {
        sql("CREATE TABLE orders (id INT PRIMARY KEY)", "INSERT INTO orders VALUES (0), (1)");
        CollectingOutput read = new CollectingOutput();
        try (LogCapture log = new LogCapture()) {
            readToEnd(JdbcSource.of(database, "(SELECT id + 1 AS n FROM orders) orders", "n"), read);

            assertThat(log.text()).contains("n is not a column of one table");
        }
        assertThat(read.keys).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"VARCHAR(9)", "CHAR(9) CHARACTER SET latin1"})
    void keysThatTheCollationMergesAreRejectedUntilItIsChanged(String type) throws Exception {
        sql("CREATE TABLE totals (day DATE, city " + type + ", n INT, PRIMARY KEY (day, city))");
        JdbcSink sink = JdbcSink.into(database, "totals").upserting("day", "city");
        String[] values = {
            "{'day':'2027-01-01','city':'Köln','n':1}",
            "{'day':'2027-01-02','city':'KÖLN','n':2}",
            "{'day':'2027-01-01','city':'KÖLN','n':3}",
            "{'day':'2027-01-01','city':'Oslo ','n':4}"
        };

        var rejected = deliver(sink, values);

        assertThat(rejected).containsOnlyKeys(2L);
        assertThat(rejected.get(2L)).contains("'KÖLN' would change the row of 'Köln'", "utf8mb4_nopad_bin");
        assertThat(rows("SELECT n FROM totals ORDER BY 1")).containsExactly("1", "2", "4");
        sql("ALTER TABLE totals MODIFY city VARCHAR(9) COLLATE /*M! utf8mb4_nopad_bin */ /*!80017 utf8mb4_0900_bin */");
        assertThat(deliver(sink, values[2])).isEmpty();
        assertThat(rows("SELECT n FROM totals ORDER BY 1")).containsExactly("1", "2", "3", "4");
    }

    @Test
    void theCheckOfACollationKeepsBatches() throws Exception {
        sql("CREATE TABLE items (id VARCHAR(9) PRIMARY KEY, n INT)");
        long before = statements();

        deliver(JdbcSink.into(database, "items"), items(2500));

        assertThat(statements() - before).isLessThan(100);
        assertThat(rows("SELECT COUNT(*) FROM items")).containsExactly("2500");
    }
}
