package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads a table with a column per type as JSON, and writes the records to a table with the same definition. Source and
 * sink run in different time zones.
 */
final class RoundTrip {
    /** @param values SQL expressions */
    record Type(String definition, List<String> values) {}

    final List<Type> types = new ArrayList<>();

    RoundTrip type(String definition, String... values) {
        types.add(new Type(definition, List.of(values)));
        return this;
    }

    /**
     * Asserts that the values in both tables are equal.
     *
     * @param isDifferent a condition on {@code a.COLUMN} and {@code b.COLUMN}; COLUMN is replaced by the name of each
     *     column
     */
    void check(Database database, Connection connection, String isDifferent) throws Exception {
        create(connection);
        TimeZone before = TimeZone.getDefault();
        try {
            TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
            CollectingOutput read = new CollectingOutput();
            try (Polled source = TestSource.of(
                            JdbcSource.of(database, "types_in", "id").withDelay(Duration.ZERO))
                    .once()
                    .open(read)) {
                while (!source.isExhausted()) {
                    source.poll(read, 1 << 20);
                }
            }
            assertThat(read.rejected).isEmpty();
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            List<String> columns = new ArrayList<>(List.of("id"));
            columns.addAll(names());
            assertThat(Delivery.deliver(
                            JdbcSink.into(database, "types_out", columns), read.values.toArray(String[]::new)))
                    .as(String.join("\n", read.values))
                    .isEmpty();
        } finally {
            TimeZone.setDefault(before);
        }
        compare(connection, isDifferent);
        checkChanges(database, connection, isDifferent);
    }

    /** Copies the whole table, and then follows updates and deletions. */
    private void checkChanges(Database database, Connection connection, String isDifferent) throws Exception {
        Tables.execute(connection, "DELETE FROM types_out");
        CollectingOutput read = new CollectingOutput();
        for (String change : List.of(
                "SELECT 1",
                "DELETE FROM types_in WHERE id = 0",
                "UPDATE types_in SET id = id - 1 WHERE id = 1",
                "UPDATE types_in SET c0 = NULL")) {
            Tables.execute(connection, change);
            Delivery.copy(
                    JdbcTableSource.of(database, "types_in"),
                    read,
                    JdbcSink.into(database, "types_out").upserting("id"));
            compare(connection, isDifferent);
        }
    }

    private void create(Connection connection) throws SQLException {
        String columns = IntStream.range(0, types.size())
                .mapToObj(i -> "c" + i + " " + types.get(i).definition())
                .collect(Collectors.joining(", "));
        for (String table : List.of("types_in", "types_out")) {
            Tables.execute(
                    connection,
                    "DROP TABLE IF EXISTS " + table,
                    "CREATE TABLE " + table + " (id INT PRIMARY KEY, " + columns + ")");
        }
        int rows = types.stream().mapToInt(type -> type.values().size()).max().orElse(0) + 1; // the last has only NULL
        for (int row = 0; row < rows; row++) {
            int at = row;
            String values = types.stream()
                    .map(type -> at < type.values().size() ? type.values().get(at) : "NULL")
                    .collect(Collectors.joining(", "));
            Tables.execute(connection, "INSERT INTO types_in VALUES (" + row + ", " + values + ")");
        }
    }

    private List<String> names() {
        return IntStream.range(0, types.size()).mapToObj(i -> "c" + i).toList();
    }

    private void compare(Connection connection, String isDifferent) throws SQLException {
        assertThat(Tables.rows(connection, "SELECT COUNT(*) FROM types_out"))
                .isEqualTo(Tables.rows(connection, "SELECT COUNT(*) FROM types_in"));
        List<String> different = new ArrayList<>();
        for (int i = 0; i < types.size(); i++) {
            String column = "c" + i;
            String definition = types.get(i).definition();
            Tables.rows(
                            connection,
                            "SELECT a." + column + ", 'became', b." + column
                                    + " FROM types_in a JOIN types_out b ON a.id = b.id WHERE "
                                    + isDifferent.replace("COLUMN", column))
                    .forEach(row -> different.add(definition + ": " + row));
        }
        assertThat(different).isEmpty();
    }
}
