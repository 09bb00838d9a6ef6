package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.pipeline.connector.Source;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In SQLite each value has its own type, independent of the column. Both must be preserved. */
class SqliteTypesTest {
    @TempDir
    Path directory;

    private String url() {
        return "jdbc:sqlite:" + directory.resolve("types.db");
    }

    @Test
    void everyValueComesBackEqualAndOfTheSameType() throws Exception {
        try (Connection connection = DriverManager.getConnection(url())) {
            new RoundTrip()
                    .type("INTEGER", "-9223372036854775808", "'text'", "1.5", "''")
                    .type("REAL", "0.1 + 0.2", "9e999", "-9e999", "1e-300", "5", "'text'")
                    .type("TEXT", "'a'", "''", "12", "'\\x41'", "'true'", "'1.10'")
                    .type("BLOB", "x'00ff'", "x''", "'text'", "5", "1.5", "'5'")
                    .type("\"\"", "x'01'", "'5'", "5", "1.0")
                    .type("NUMERIC", "12345678901234567890", "0.1", "'text'", "9007199254740993")
                    .type("DECIMAL(10, 2)", "1.10", "1")
                    .type("BOOLEAN", "TRUE", "FALSE", "'yes'")
                    .type("DATETIME", "'2026-01-01 00:00:00'", "1767225600", "2461041.5")
                    .type("VARCHAR(3)", "'longer'")
                    .check(
                            Database.at(url(), "", ""),
                            connection,
                            "a.COLUMN IS NOT b.COLUMN OR typeof(a.COLUMN) <> typeof(b.COLUMN)");
        }
    }

    @Test
    void aNumberThatWouldLoseDigitsIsRejected() throws Exception {
        try (Connection connection = DriverManager.getConnection(url())) {
            Tables.execute(connection, "CREATE TABLE numbers (n NUMERIC, cents DECIMAL(10, 2), r REAL, t TEXT)");

            var rejected = Delivery.deliver(
                    JdbcSink.into(Database.at(url(), "", ""), "numbers"),
                    "{\"n\":18446744073709551615}",
                    "{\"cents\":\"12345678901234567890.12\"}",
                    "{\"n\":0.30000000000000004,\"cents\":3.33333333333333333333,\"r\":18446744073709551615,\"t\":18446744073709551615}");

            assertThat(rejected).containsOnlyKeys(0L, 1L);
            assertThat(Tables.rows(connection, "SELECT t FROM numbers")).containsExactly("18446744073709551615");
        }
    }

    @Test
    void aValueThatCouldBeTakenForAnotherIsRejectedAndTheOthersAreRead() throws Exception {
        try (Connection connection = DriverManager.getConnection(url())) {
            Tables.execute(
                    connection,
                    "CREATE TABLE odd (id INTEGER, t TEXT, b BLOB)",
                    "INSERT INTO odd VALUES (1, x'01', NULL), (2, NULL, '\\x01'), (3, 'a', x'01')");
            CollectingOutput read = new CollectingOutput();
            try (Source source = TestSource.of(JdbcSource.of(Database.at(url(), "", ""), "odd", "id"))
                    .once()
                    .open(read)) {
                source.poll(read, 1 << 20);
            }
            assertThat(read.values).containsExactly("{\"id\":3,\"t\":\"a\",\"b\":\"\\\\x01\"}");
            assertThat(read.rejected)
                    .hasSize(2)
                    .allMatch(line -> line.startsWith("odd id ") && line.contains("the column "));
        }
    }
}
