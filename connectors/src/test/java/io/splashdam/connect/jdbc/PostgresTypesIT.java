package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Copies values of every PostgreSQL type to another table and compares them. */
class PostgresTypesIT {
    @Test
    void everyTypeComesBackEqual() throws Exception {
        try (Connection connection = Postgres.shared().connect()) {
            Tables.execute(connection, "DROP SCHEMA public CASCADE", "CREATE SCHEMA public", PostgresTypes.DEFINITIONS);
            RoundTrip types = PostgresTypes.roundTrip();
            for (String extension : List.of("citext", "hstore")) {
                String isThere = "SELECT name FROM pg_available_extensions WHERE name = '" + extension + "'";
                if (!Tables.rows(connection, isThere).isEmpty()) {
                    Tables.execute(connection, "CREATE EXTENSION " + extension);
                    types.type(extension, extension.equals("citext") ? "'Ab'" : "'a=>1, b=>NULL, \"c d\"=>\"\"'", "''");
                }
            }
            types.check(Postgres.shared().database(), connection, "a.COLUMN::text IS DISTINCT FROM b.COLUMN::text");
        }
    }

    @Test
    void valuesOfJsonArriveWithTheirMeaningOrAreRefused() throws Exception {
        try (Connection connection = Postgres.shared().connect()) {
            Tables.execute(
                    connection,
                    "DROP TABLE IF EXISTS forms, splashdam_offsets",
                    "CREATE TABLE forms (id INT, tags TEXT[], grid INT[], docs JSONB[], day DATE, span INTERVAL, clock TIME,"
                            + " data BYTEA, flag BIT(1), bits VARBIT, number NUMERIC, spot POINT, area BOX, local TIMESTAMP)");

            var rejected = Delivery.deliver(
                    JdbcSink.into(Postgres.shared().database(), "forms"),
                    "{\"id\":0,\"tags\":[\"a,\\\"b\\\\\",null,\"NULL\",\"\"],\"grid\":[[1,2],[3,4]],\"docs\":[{\"a\":1},[2]]}",
                    "{\"id\":1,\"day\":\"-0043-03-15\",\"span\":\"PT1H30M\",\"flag\":true,\"number\":\"NEGATIVE_INFINITY\"}",
                    "{\"id\":2,\"day\":\"+12000-01-01\",\"spot\":{\"x\":1.5,\"y\":-2}}",
                    "{\"id\":3,\"span\":5400000000}",
                    "{\"id\":4,\"clock\":1234}",
                    "{\"id\":5,\"data\":\"AP8=\"}",
                    "{\"id\":6,\"bits\":\"\\\\x05\"}",
                    "{\"id\":7,\"area\":{\"wkb\":\"\\\\x0103000000\"}}",
                    "{\"id\":8,\"spot\":{\"lat\":1}}",
                    "{\"id\":9,\"grid\":[[1],2]}",
                    "{\"id\":10,\"day\":\"2027-01-02T23:30:00-05:00\"}",
                    "{\"id\":11,\"local\":\"2027-01-02T10:00:00+09:00\"}",
                    "{\"id\":12,\"day\":\"2027-01-02T00:00:00Z\",\"local\":\"2027-01-02T10:00:00+00:00\"}");

            assertThat(
                            Tables.rows(
                                    connection,
                                    "SELECT concat_ws(' ', tags, grid, docs, day, span, flag, number, spot) FROM forms ORDER BY id"))
                    .containsExactly(
                            "{\"a,\\\"b\\\\\",NULL,\"NULL\",\"\"} {{1,2},{3,4}} {\"{\\\"a\\\": 1}\",[2]}",
                            "0044-03-15 BC 01:30:00 1 -Infinity",
                            "12000-01-01 (1.5,-2)",
                            "2027-01-02");
            assertThat(rejected).containsOnlyKeys(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L);
            assertThat(rejected.get(3L)).contains("column span", "5400000000", "interval.handling.mode=string");
            assertThat(rejected.get(5L)).contains("column data", "AP8=", "Base64");
        }
    }

    @Test
    void theDatabaseDoesNotChooseTheOrderOfDayAndMonth() throws Exception {
        try (Connection connection = Postgres.shared().connect()) {
            Tables.execute(
                    connection, "DROP TABLE IF EXISTS days, splashdam_offsets", "CREATE TABLE days (day TIMESTAMP)");

            var rejected = Delivery.deliver(
                    JdbcSink.into(Postgres.shared().database(), "days"),
                    "{\"day\":\"02.03.2026\"}",
                    "{\"day\":\"25/03/2026 9:05\"}",
                    "{\"day\":\"03/04/2026\"}",
                    "{\"day\":\"03/04/26 10:00\"}");

            assertThat(Tables.rows(connection, "SELECT day::text FROM days ORDER BY 1"))
                    .containsExactly("2026-03-02 00:00:00", "2026-03-25 09:05:00");
            assertThat(rejected.values()).hasSize(2).allMatch(reason -> reason.contains("@JsonFormat"));
        }
    }
}
