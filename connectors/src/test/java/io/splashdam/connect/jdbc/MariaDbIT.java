package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dialect of MySQL on a server of MariaDB, with the drivers of both. */
@Tag("soak")
class MariaDbIT {
    private static final Path SERVER = Path.of("/usr/sbin/mariadbd");
    private static final int PORT = FreePorts.next();
    private static Process server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        if (!Files.isExecutable(SERVER)) {
            Programs.missing("MariaDB server in " + SERVER);
        }
        server = new ProcessBuilder(
                        SERVER.toString(),
                        "--no-defaults",
                        "--datadir=" + directory,
                        "--port=" + PORT,
                        "--bind-address=127.0.0.1",
                        "--socket=" + directory.resolve("socket"),
                        "--skip-grant-tables",
                        "--character-set-server=utf8mb4",
                        "--user=" + System.getProperty("user.name"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> connect("mariadb").isValid(0));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }

    private static Database database(String driver) {
        return Database.at(
                "jdbc:" + driver + "://127.0.0.1:" + PORT + "/" + driver
                        + "_test?createDatabaseIfNotExist=true&sslMode="
                        + (driver.equals("mysql") ? "DISABLED" : "disable"),
                "root",
                "");
    }

    private static Connection connect(String driver) throws SQLException {
        return DriverManager.getConnection(database(driver).url(), "root", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void everyTypeComesBackEqual(String driver) throws Exception {
        try (Connection connection = connect(driver)) {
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
                    .check(database(driver), connection, "NOT a.COLUMN <=> b.COLUMN");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aSinkCreatesItsTable(String driver) throws Exception {
        JdbcSink sink = JdbcSink.into(database(driver), "made")
                .replacingByRecordKey("item")
                .creatingTable();

        var rejected = Delivery.deliver(
                sink, Delivery.keyed("a", "{\"isPaid\":true}", "A", "{\"isPaid\":false}", "b", "{\"isPaid\":true}"));
        rejected.putAll(Delivery.deliver(
                sink,
                Delivery.keyed(
                        "b",
                        null,
                        "a",
                        "{\"price\":5.25,\"at\":\"2027-01-02T03:04:05Z\",\"due\":\"2027-01-02T03:04\"}")));

        assertThat(rejected).isEmpty();
        try (Connection connection = connect(driver)) {
            assertThat(Tables.rows(
                            connection,
                            "SELECT item, is_paid + 0, CAST(price AS DOUBLE), at, HOUR(due) FROM made ORDER BY 1"))
                    .containsExactly("A 0 null null null", "a 1 5.25 2027-01-02T03:04:05Z 3");
        }
    }
}
