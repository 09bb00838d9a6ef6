package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a record from changing the row of another key that the database treats as equal, such as {@code north} and
 * {@code North} (docs/internals/design/databases.md). It needs no query if the key compares texts exactly. Owned by the
 * thread of the connector's task.
 */
final class SimilarKeys {
    /** SQLite allows 1,000 nested conditions, and a database may test each row that it finds against all of them. */
    private static final int MAX_ROWS = 200;

    private final Connection connection;

    private final DatabaseTable table;

    private final SinkLayout layout;

    /** The columns of the key that compare texts inexactly, by their indexes. */
    private final Map<Integer, Comparison> inexact = new TreeMap<>();

    /** Changes rows. */
    interface Write {
        void run() throws SQLException;
    }

    /**
     * Holds the conditions for a column, each with one parameter.
     *
     * @param exactDefinition what the column needs to tell all texts apart
     */
    private record Comparison(String isEqual, String isOtherText, String exactDefinition) {}

    SimilarKeys(Connection connection, DatabaseTable table, SinkLayout layout) throws SQLException {
        this.connection = connection;
        this.table = table;
        this.layout = layout;
        for (int key : layout.keys()) {
            Comparison comparison = comparison(layout.columns().get(key).column());
            if (comparison != null) {
                inexact.put(key, comparison);
            }
        }
    }

    /** Returns null if the column tells all texts apart. */
    private @Nullable Comparison comparison(DatabaseColumn column) throws SQLException {
        String name = column.quoted();
        if (table.inexactTextColumns(connection).contains(column.name())) {
            // A column of the type CHAR does not store the spaces at the end of a text.
            String text = column.typeName().equals("char") ? "RTRIM(?)" : "?";
            return new Comparison(
                    name + " = ?",
                    bytesInMysql(name) + " <> " + bytesInMysql(text),
                    "the collation utf8mb4_0900_bin (in MariaDB: utf8mb4_nopad_bin)");
        }
        if (table.columnsWithoutCase(connection).contains(column.name())) {
            return new Comparison(name + " = ? COLLATE NOCASE", name + " <> ? COLLATE BINARY", "the collation BINARY");
        }
        return table.dialect() == Dialect.POSTGRESQL && column.typeName().equals("citext")
                ? new Comparison(name + " = ?", "CAST(" + name + " AS text) <> ?", "the type text")
                : null;
    }

    private static String bytesInMysql(String text) {
        return "CAST(CONVERT(" + text + " USING utf8mb4) AS BINARY)";
    }

    /**
     * Applies changes that have the same statement, and fails if one of them meets the row of another key. The caller then rolls back.
     * A write leaves the key of an existing row as it is, so the check after it also finds similar keys among the changes.
     */
    void guard(List<RowChange> changes, Write write) throws SQLException {
        if (changes.get(0).record().value() == null) {
            expectNone(changes);
            write.run();
        } else {
            write.run();
            expectNone(changes);
        }
    }

    private void expectNone(List<RowChange> changes) throws SQLException {
        if (inexact.isEmpty()) {
            return;
        }
        List<RowChange> keyed = changes.stream()
                .filter(change -> layout.keys().stream().noneMatch(key -> change.values()[key] == JsonRow.ABSENT))
                .toList();
        for (int from = 0; from < keyed.size(); from += MAX_ROWS) {
            query(keyed.subList(from, Math.min(keyed.size(), from + MAX_ROWS)));
        }
    }

    private void query(List<RowChange> changes) throws SQLException {
        String sql = "SELECT " + inexactNames() + " FROM " + table.sql() + " WHERE "
                + String.join(" OR ", Collections.nCopies(changes.size(), isSimilar()));
        List<Integer> parameters = new ArrayList<>(layout.keys());
        parameters.addAll(inexact.keySet());
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            int position = 1;
            for (RowChange change : changes) {
                for (int index : parameters) {
                    layout.columns().get(index).bind(select, position++, change.values()[index]);
                }
            }
            try (ResultSet row = select.executeQuery()) {
                if (row.next()) {
                    throw refusal(row, changes.get(0));
                }
            }
        }
    }

    private String inexactNames() {
        return inexact.keySet().stream()
                .map(key -> layout.columns().get(key).quoted())
                .collect(Collectors.joining(", "));
    }

    private String isSimilar() {
        List<String> conditions = new ArrayList<>();
        for (int key : layout.keys()) {
            SinkColumn column = layout.columns().get(key);
            Comparison comparison = inexact.get(key);
            conditions.add(comparison == null ? column.quoted() + " = " + column.parameter() : comparison.isEqual());
        }
        conditions.add(
                inexact.values().stream().map(Comparison::isOtherText).collect(Collectors.joining(" OR ", "(", ")")));
        return String.join(" AND ", conditions);
    }

    /** The message is only shown after {@link RejectedRows} has tried the change on its own. */
    private SQLException refusal(ResultSet row, RowChange change) throws SQLException {
        List<String> own = new ArrayList<>();
        List<String> stored = new ArrayList<>();
        for (int key : inexact.keySet()) {
            own.add("'" + change.values()[key] + "'");
            stored.add("'" + row.getString(own.size()) + "'");
        }
        return new SQLException(
                "the key " + String.join(", ", own) + " would change the row of " + String.join(", ", stored)
                        + ", because table " + table.name() + " treats them as equal; to keep both, give "
                        + inexactNames() + " "
                        + inexact.values().iterator().next().exactDefinition()
                        + ", or else convert the keys to the spelling of the table",
                "23000");
    }
}
