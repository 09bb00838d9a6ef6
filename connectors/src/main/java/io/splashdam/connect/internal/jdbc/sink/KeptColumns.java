package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the values in the columns that a sink does not write, while a {@link DirectReplacement} replaces all rows
 * (docs/internals/design/databases.md). Owned by the thread of the connector's task.
 *
 * <pre>
 *   old rows ──────────────────────► temporary table ─┐
 *                                                     ├─ joined by key ─► the table
 *   records ─► the emptied table ──► temporary table ─┘
 * </pre>
 */
final class KeptColumns {
    private final SinkSession session;

    private final DatabaseTable table;

    private final List<DatabaseColumn> keys;

    private final Set<String> generated;

    private final Set<String> timesOfChange;

    private final String overriding;

    private final Set<DatabaseColumn> written = new HashSet<>();

    private final String oldRows = TableCatalog.newMarker();

    private final String newRows = TableCatalog.newMarker();

    private boolean hasTables;

    KeptColumns(SinkSession session, SinkTable target) throws SQLException {
        Connection connection = session.connection();
        this.session = session;
        this.table = target.found();
        this.keys = target.keyColumns();
        this.generated = table.generatedColumns(connection);
        this.timesOfChange = table.timesOfChange(connection);
        this.overriding = table.strictIdentities(connection).isEmpty() ? "" : " OVERRIDING SYSTEM VALUE";
    }

    /** Declares columns whose old values must not remain. */
    void addWritten(Collection<DatabaseColumn> columns) {
        written.addAll(columns);
    }

    /** Creates the temporary tables if there may be values to keep. Must precede the transaction of the replacement. */
    void prepare() throws SQLException {
        hasTables = hasValuesToKeep();
        if (hasTables) {
            create(oldRows);
            create(newRows);
        }
        // Behind a pooler, a temporary table of PostgreSQL must not outlast its transaction.
        if (table.dialect() != Dialect.POSTGRESQL) {
            session.commit();
        }
    }

    private boolean hasValuesToKeep() {
        return !keys.isEmpty() && written.containsAll(keys) && !kept().isEmpty();
    }

    private void create(String name) throws SQLException {
        session.execute("CREATE " + (table.dialect() == Dialect.H2 ? "LOCAL " : "") + "TEMPORARY TABLE " + name
                + (table.dialect() == Dialect.POSTGRESQL ? " ON COMMIT DROP" : "") + " AS SELECT * FROM " + table.sql()
                + " WHERE 1 = 0");
        session.execute("CREATE INDEX " + name + "_key ON " + name + " (" + names("", keys) + ")");
    }

    /** Deletes all rows of the table, and saves them first. */
    void removeOldRows() throws SQLException {
        if (hasTables) {
            copyTo(oldRows);
        }
        session.execute("DELETE FROM " + table.sql());
    }

    private void copyTo(String name) throws SQLException {
        session.execute("INSERT INTO " + name + " SELECT * FROM " + table.sql());
    }

    /** Inserts the new rows again. An update could not restore an identity, and a row with a new key may have got an old id. */
    void restore() throws SQLException {
        if (!hasTables || !hasValuesToKeep()) {
            return;
        }
        copyTo(newRows);
        session.execute("DELETE FROM " + table.sql());
        List<DatabaseColumn> own = insertable().filter(written::contains).toList();
        String insert = "INSERT INTO " + table.sql() + " (" + names("", own);
        String isSameRow = keys.stream()
                .map(key -> "o." + key.quoted() + " = n." + key.quoted())
                .collect(Collectors.joining(" AND "));
        session.execute(insert + ", " + names("", kept()) + ")" + overriding + " SELECT " + names("n.", own) + ", "
                + names("o.", kept()) + " FROM " + newRows + " n JOIN " + oldRows + " o ON " + isSameRow);
        session.execute(insert + ")" + overriding + " SELECT " + names("n.", own) + " FROM " + newRows
                + " n WHERE NOT EXISTS (SELECT 1 FROM " + oldRows + " o WHERE " + isSameRow + ")");
    }

    /** An old time of change would hide that the row has new values. */
    private List<DatabaseColumn> kept() {
        return insertable()
                .filter(column -> !written.contains(column) && !timesOfChange.contains(column.name()))
                .toList();
    }

    private Stream<DatabaseColumn> insertable() {
        return table.columns().stream().filter(column -> !generated.contains(column.name()));
    }

    private static String names(String prefix, List<DatabaseColumn> columns) {
        return columns.stream().map(column -> prefix + column.quoted()).collect(Collectors.joining(", "));
    }
}
