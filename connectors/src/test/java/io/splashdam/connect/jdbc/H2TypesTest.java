package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Copies values of every H2 type to another table and compares them, or expects that the type is rejected. */
class H2TypesTest {
    private static final String URL = "jdbc:h2:mem:types;DB_CLOSE_DELAY=-1";

    @Test
    void everyTypeComesBackEqual() throws Exception {
        try (Connection connection = DriverManager.getConnection(URL, "sa", "")) {
            new RoundTrip()
                    .type("TINYINT", "-128")
                    .type("SMALLINT", "32767")
                    .type("INT", "-2147483648")
                    .type("BIGINT", "9223372036854775807")
                    .type("NUMERIC(30, 10)", "12345678901234567890.0123456789", "1.10")
                    .type("DECFLOAT(40)", "1E+50", "'NaN'", "'-Infinity'", "1.234567890123456789012345678901234567")
                    .type("REAL", "'NaN'", "'Infinity'", "1.1")
                    .type("DOUBLE PRECISION", "'NaN'", "'-Infinity'", "1E300", "0.30000000000000004")
                    .type("BOOLEAN", "TRUE", "FALSE")
                    .type("CHAR(5)", "'ab'", "''")
                    .type("VARCHAR(20)", "''", "'\\x41'", "'true'")
                    .type("VARCHAR_IGNORECASE(9)", "'Ab'")
                    .type("CLOB", "'text'", "REPEAT('é', 9000)")
                    .type("BINARY(3)", "X'0102ff'")
                    .type("VARBINARY(9)", "X''", "X'00'", "X'5c7834'")
                    .type("BLOB", "X'00ff'")
                    .type("DATE", "'1500-02-28'", "'-0044-03-15'", "'1582-10-10'", "'12000-01-01'")
                    .type("TIME(9)", "'10:11:12.123456789'")
                    .type("TIME(9) WITH TIME ZONE", "'10:11:12.1+02:00'")
                    .type(
                            "TIMESTAMP(9)",
                            "'1500-01-01 00:00:00.123456789'",
                            "'-0044-03-15 00:00:00'",
                            "'2026-03-08 02:30:00'",
                            "'12000-01-01 00:00:00'")
                    .type(
                            "TIMESTAMP(9) WITH TIME ZONE",
                            "'1500-01-01 00:00:00+01:02:03'",
                            "'2026-11-01 06:30:00+00:00'",
                            "'12000-01-01 00:00:00+05:30'")
                    .type("INTERVAL YEAR TO MONTH", "INTERVAL '-1-2' YEAR TO MONTH")
                    .type("INTERVAL DAY TO SECOND(9)", "INTERVAL '1 02:03:04.000000005' DAY TO SECOND")
                    .type("UUID", "'c0ffee00-0000-0000-0000-000000000000'")
                    .type("ENUM('x', 'y z')", "'x'", "'y z'")
                    .type("JSON", "JSON '{\"a\":1.10}'", "JSON 'null'", "JSON '\"text\"'")
                    .type("GEOMETRY", "'POINT (1.5 2)'", "'SRID=4326;POLYGON ((0 0, 1 0, 1 1, 0 0))'")
                    .check(Database.at(URL, "sa", ""), connection, "a.COLUMN IS DISTINCT FROM b.COLUMN");
        }
    }

    @Test
    void aTypeWithoutATextIsRefusedWithItsColumn() throws Exception {
        Database database = Database.at(URL, "sa", "");
        try (Connection connection = DriverManager.getConnection(URL, "sa", "")) {
            for (String type : List.of("INT ARRAY", "ROW(A INT)", "JAVA_OBJECT")) {
                Tables.execute(connection, "DROP TABLE IF EXISTS bad", "CREATE TABLE bad (id INT, c " + type + ")");
                assertThatThrownBy(() -> TestSource.of(JdbcSource.of(database, "bad", "id"))
                                .open(Map.of()))
                        .hasMessageContaining("of the column C cannot be converted to JSON and back");
                assertThatThrownBy(() -> Delivery.open(JdbcSink.into(database, "bad", List.of("id", "c"))))
                        .hasMessageContaining("of the column C cannot be converted to JSON and back");
                Delivery.open(JdbcSink.into(database, "bad", List.of("id"))).close();
            }
        }
    }
}
