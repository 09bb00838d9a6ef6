package io.splashdam.tests.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.PostgresTypes;
import io.splashdam.connect.jdbc.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Copies a table for each type of PostgreSQL with Debezium and the sink {@code jdbc}: a snapshot, and then inserts, updates and
 * deletes. Each test lists all values that do not arrive with the same text. Debezium has changed those that are not refused.
 */
@Tag("soak")
class DebeziumTypesIT {
    private static final Path SAMPLE = Path.of("../../samples/postgres/orders.properties");

    /** Large values, which PostgreSQL does not log if an update leaves them alone. */
    private static final Map<String, String> LARGE = Map.of(
            "TEXT ", "repeat('x', 9600)",
            "BYTEA ", "decode(repeat('00ff', 4800), 'hex')",
            "JSONB ", "to_jsonb(repeat('x', 9600))",
            "TEXT[] ", "array_fill('abc'::text, ARRAY[2000])",
            "INT[] ", "array_fill(7, ARRAY[3000])",
            "BIGINT[] ", "array_fill(7::bigint, ARRAY[3000])",
            "BYTEA[] ", "array_fill('abc'::bytea, ARRAY[2000])",
            "UUID[] ", "array_fill('c0ffee00-0000-0000-0000-000000000000'::uuid, ARRAY[900])");

    /** What the records of Debezium do not contain, even with the settings of the sample. */
    private static final List<String> NOT_EQUAL = List.of(
            "BIT VARYING:  → refused; 101 → refused",
            "TIME WITH TIME ZONE: 00:00:00-15:59:59 → null; 10:11:12.5+02 → 08:11:12.5+00",
            "INT[][]: [0:1]={1,2} → {1,2}; {{1,2},{3,4}} → {NULL,NULL}",
            "pair[]: {\"(1,\\\"x,\\\"\\\"y\\\")\",NULL} → null",
            "INTERVAL[]: {\"1 day\"} → null");

    private final Map<String, List<String>> types = new LinkedHashMap<>(PostgresTypes.values());

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path temp;

    @Test
    void withTheSettingsOfTheSample() throws Exception {
        List<String> settings = settingsOfTheSample();
        // The source would stop at the first value that it cannot convert, as in the next test.
        settings.add("source.shop.event.converting.failure.handling.mode=warn");

        assertThat(differences(settings)).containsExactlyInAnyOrderElementsOf(NOT_EQUAL);
    }

    @Test
    void theSampleStopsAtAValueThatDebeziumCannotConvert() {
        types.keySet().retainAll(List.of("TIME WITH TIME ZONE"));

        assertThatThrownBy(() -> differences(settingsOfTheSample()))
                .hasMessageFindingMatch("splashdam run: source.shop: .*'public.t0.v' of type timetz");
    }

    @Test
    void withStructuredTimes() throws Exception {
        types.keySet().removeIf(type -> !type.matches("(DATE|TIME|INTERVAL).*"));

        assertThat(differences(List.of("source.shop.time.precision.mode=structured")))
                .containsExactly("TIME: 24:00:00 → null", "INTERVAL[]: {\"1 day\"} → null", "TIME(3): 24:00:00 → null");
    }

    @Test
    void withTheDefaultsOfDebezium() throws Exception {
        assertThat(differences(List.of()))
                .containsAll(NOT_EQUAL)
                .filteredOn(each -> !NOT_EQUAL.contains(each))
                .containsExactly(
                        "NUMERIC: -Infinity → null; 0.00 → 0; 1.10 → 1.1; Infinity → null; NaN → null",
                        "NUMERIC(38, 10): NaN → null",
                        "NAME: n → null",
                        "INTERVAL: -1 days → -24:00:00; 10 mons 3 days -04:05:06.000007 → refused; 178000000 years → refused",
                        "JSONPATH: $.\"a\" → null",
                        "INT4MULTIRANGE: {[1,5),[7,9)} → null; {} → null",
                        "pair: (,\"\") → null; (,) → null; (1,\"a,\"\"b\") → null",
                        "TSQUERY: 'a' & !'b' → null",
                        "REGCLASS: pg_class → null",
                        "PG_LSN: 16/B374D848 → null",
                        "XID8: 5 → null",
                        "NUMERIC[]: {1.10,NULL} → {1.1,NULL}",
                        "TID: (1,2) → null",
                        "PG_SNAPSHOT: 10:20:10,14 → null");
    }

    private static List<String> settingsOfTheSample() throws IOException {
        List<String> settings = new ArrayList<>(Files.readAllLines(SAMPLE));
        settings.removeIf(line -> !line.matches("source\\.shop\\.(replica|include|decimal|interval|event).*"));
        assertThat(settings).hasSize(5);
        return settings;
    }

    private List<String> differences(List<String> settings) throws Exception {
        LARGE.forEach((type, value) -> types.put(type, List.of(value)));
        try (var postgres = Postgres.start();
                var machine = new Machine(temp);
                Connection source = postgres.connect()) {
            Tables.execute(source, "CREATE DATABASE copy");
            try (Connection copy =
                    DriverManager.getConnection(postgres.url().replaceFirst("postgres$", "copy"), "splashdam", "")) {
                create(source);
                create(copy);
                machine.start("connectors --install io.debezium:debezium-connector-postgres:3.7.1.Final")
                        .awaitExit(0);
                machine.write("copy.properties", pipeline(postgres), String.join("\n", settings));
                insert(source, 0);
                String run = "run copy.properties --embedded data";
                String log = machine.start(run).awaitExit(0);
                insert(source, 1);
                insert(source, 2);
                for (int table = 0; table < types.size(); table++) {
                    Tables.execute(
                            source,
                            "UPDATE t" + table + " SET other = 1 WHERE part < 2",
                            "DELETE FROM t" + table + " WHERE part = 2");
                }
                log += machine.start(run).awaitExit(0);
                return compare(source, copy, log);
            }
        }
    }

    private void create(Connection database) throws SQLException {
        Tables.execute(database, PostgresTypes.DEFINITIONS);
        int table = 0;
        for (String type : types.keySet()) {
            Tables.execute(
                    database,
                    "CREATE TABLE t" + table + " (part INT, id INT, other INT, v " + type
                            + ", PRIMARY KEY (part, id))");
            if (LARGE.containsKey(type)) {
                Tables.execute(database, "ALTER TABLE t" + table + " ALTER v SET STORAGE EXTERNAL");
            }
            table++;
        }
    }

    private void insert(Connection database, int part) throws SQLException {
        int table = 0;
        for (List<String> values : types.values()) {
            for (int id = 0; id <= values.size(); id++) {
                String value = id < values.size() ? values.get(id) : "NULL";
                Tables.execute(
                        database, "INSERT INTO t" + table + " VALUES (" + part + ", " + id + ", 0, " + value + ")");
            }
            table++;
        }
    }

    private String pipeline(Postgres postgres) {
        StringBuilder sinks = new StringBuilder();
        List<String> topics = new ArrayList<>();
        for (int table = 0; table < types.size(); table++) {
            topics.add("shop.public.t" + table);
            sinks.append("""
                    sink.NAME.type=jdbc
                    sink.NAME.database=copy
                    sink.NAME.topics=shop.public.NAME
                    sink.NAME.table=NAME
                    sink.NAME.errors.tolerance=all
                    """.replace("NAME", "t" + table));
        }
        return sinks + """
                schemas=127.0.0.1:0
                console=off
                database.copy.url=jdbc:postgresql://127.0.0.1:%1$d/copy
                database.copy.user=splashdam
                source.shop.connector.class=io.debezium.connector.postgresql.PostgresConnector
                source.shop.writes=%2$s
                source.shop.end.quiet.ms=8000
                source.shop.database.hostname=127.0.0.1
                source.shop.database.port=%1$d
                source.shop.database.user=splashdam
                source.shop.database.password=unchecked
                source.shop.database.dbname=postgres
                source.shop.plugin.name=pgoutput
                source.shop.topic.prefix=shop
                source.shop.transforms=row
                source.shop.transforms.row.type=io.debezium.transforms.ExtractNewRecordState
                source.shop.transforms.row.delete.tombstone.handling.mode=tombstone
                source.shop.key.converter=AvroConverter
                source.shop.value.converter=AvroConverter
                """.formatted(postgres.port(), String.join(",", topics));
    }

    private List<String> compare(Connection source, Connection copy, String log) throws SQLException {
        List<String> differences = new ArrayList<>();
        int table = 0;
        for (String type : types.keySet()) {
            Map<String, String> expected = rows(source, table);
            Map<String, String> actual = rows(copy, table);
            assertThat(expected).as(type).containsKeys(actual.keySet().toArray(new String[0]));
            TreeSet<String> found = new TreeSet<>();
            expected.forEach((key, value) -> {
                if (!value.equals(actual.get(key))) {
                    String arrived = actual.getOrDefault(key, "refused");
                    found.add(value.substring(0, Math.min(40, value.length())) + " → "
                            + arrived.substring(0, Math.min(40, arrived.length())));
                }
            });
            if (actual.size() < expected.size()) {
                assertThat(log).as(type).containsPattern("shop.public.t" + table + "-0 .*the column v of the type");
            }
            if (!found.isEmpty()) {
                differences.add(type + ": " + String.join("; ", found));
            }
            table++;
        }
        System.out.println(types.size() - differences.size() + " of " + types.size() + " tables are equal:\n"
                + String.join("\n", differences));
        return differences;
    }

    private static Map<String, String> rows(Connection database, int table) throws SQLException {
        Map<String, String> rows = new TreeMap<>();
        for (String row : Tables.rows(database, "SELECT concat_ws('/', part, id, other), v::text FROM t" + table)) {
            rows.put(row.substring(0, row.indexOf(' ')), row.substring(row.indexOf(' ') + 1));
        }
        return rows;
    }
}
