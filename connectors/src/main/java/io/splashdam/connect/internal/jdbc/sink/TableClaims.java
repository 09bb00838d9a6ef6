package io.splashdam.connect.internal.jdbc.sink;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Records which table a sink writes, and which tables it has created (docs/internals/design/databases.md). The entries
 * are rows of the table of offsets, so they require no further privilege. Nothing is committed here. Owned by the
 * thread of its session.
 *
 * <pre>
 *   connector   topic            part   topic_id
 *   shop-out    table prices     -1     the marker of the table that the sink's offsets belong to
 *   shop-out    table prices     -2     the marker with which the sink has created the table
 *   shop-out    table prices     -3     the next replacement has to write into the table itself
 *   shop        table prices     -4     the id of the log from which this pipeline writes the table
 *   shop-out    MARKER price     -5     the marker of a table in which the sink has created this column
 *   shop-out    table prices     -6     the marker of the table, if the sink has left rows in it
 * </pre>
 */
final class TableClaims {
    private static final int WRITES = -1;
    private static final int HAS_CREATED = -2;
    private static final int REFUSED_COPY = -3;
    private static final int LOG = -4;
    private static final int HAS_CREATED_COLUMN = -5;
    private static final int HAS_ROWS = -6;
    private static final String PREFIX = "table ";
    private static final int MAX_NAME_CHARS = 240;

    private final SinkSession session;
    private final String offsetTable;
    private final String id;
    private final String name;

    /** Identifies a table by its name and its {@linkplain TableCatalog#marker marker}. */
    record Identity(String name, String marker) {}

    TableClaims(JdbcSinkOptions sink, String id, SinkSession session) throws SQLException {
        this.session = session;
        this.offsetTable = sink.offsetTable();
        this.id = id;
        this.name = plainName(sink.table(), session);
    }

    /** Returns the same text for the usual spellings of a name, such as {@code Prices} and {@code public."prices"}. */
    private static String plainName(String table, SinkSession session) throws SQLException {
        String plain = table.replaceAll("[\"`]", "").toLowerCase(Locale.ROOT);
        if (plain.contains(".")) {
            String schema = (session.connection().getSchema() + ".").toLowerCase(Locale.ROOT);
            plain = plain.startsWith(schema) ? plain.substring(schema.length()) : plain;
        }
        return plain.substring(0, Math.min(plain.length(), MAX_NAME_CHARS));
    }

    /** Returns the name of the sink's table, as it is recorded. */
    String name() {
        return name;
    }

    /** Returns the table that the offsets of the sink belong to. */
    Optional<Identity> written() throws SQLException {
        return session.rows("SELECT topic, topic_id FROM " + offsetTable + ofSink(WRITES), id).stream()
                .map(row -> new Identity(row.get(0).substring(PREFIX.length()), row.get(1)))
                .findFirst();
    }

    void recordWritten(String marker) throws SQLException {
        String update = "UPDATE " + offsetTable + " SET topic = ?, topic_id = ?" + ofSink(WRITES);
        if (session.update(update, PREFIX + name, marker, id) == 0) {
            insert(WRITES, marker);
        }
    }

    void recordCreated(String marker) throws SQLException {
        String update = "UPDATE " + offsetTable + " SET topic_id = ?" + ofSink(HAS_CREATED) + " AND topic = ?";
        if (session.update(update, marker, id, PREFIX + name) == 0) {
            insert(HAS_CREATED, marker);
        }
    }

    /** Records that the sink creates a column. A table without a marker is never dropped, and needs no such entry. */
    void recordColumn(String marker, String column) throws SQLException {
        if (!marker.equals(TableCatalog.NO_MARKER)) {
            String entry = marker + " " + column.toLowerCase(Locale.ROOT);
            session.update("DELETE FROM " + offsetTable + ofSink(HAS_CREATED_COLUMN) + " AND topic = ?", id, entry);
            insert(entry, HAS_CREATED_COLUMN, marker);
        }
    }

    /** Returns the columns that sinks have created in the table with a marker, in lower case. */
    List<String> createdColumns(String marker) throws SQLException {
        String query = "SELECT topic FROM " + offsetTable + " WHERE part = " + HAS_CREATED_COLUMN + " AND topic_id = ?";
        return session.texts(query, marker).stream()
                .map(entry -> entry.substring(marker.length() + 1))
                .toList();
    }

    /** Removes the entries of the columns of a table that has been dropped. */
    void forgetColumns(String marker) throws SQLException {
        session.update(
                "DELETE FROM " + offsetTable + " WHERE part = " + HAS_CREATED_COLUMN + " AND topic_id = ?", marker);
    }

    /** Returns true if the sink has left rows in the table with a marker. */
    boolean hasLeftRows(String marker) throws SQLException {
        return sinks(HAS_ROWS, "topic_id", marker).contains(id);
    }

    void recordLeftRows(String marker, boolean hasRows) throws SQLException {
        session.update("DELETE FROM " + offsetTable + ofSink(HAS_ROWS), id);
        if (hasRows) {
            insert(HAS_ROWS, marker);
        }
    }

    /** Returns the log from which the table is written. The id of this object must be that of a pipeline. */
    Optional<String> log() throws SQLException {
        return session
                .texts("SELECT topic_id FROM " + offsetTable + ofSink(LOG) + " AND topic = ?", id, PREFIX + name)
                .stream()
                .findFirst();
    }

    void recordLog(String log) throws SQLException {
        String update = "UPDATE " + offsetTable + " SET topic_id = ?" + ofSink(LOG) + " AND topic = ?";
        if (session.update(update, log, id, PREFIX + name) == 0) {
            insert(LOG, log);
        }
    }

    /** Returns the sinks that have created the table with a marker. */
    List<String> creators(String marker) throws SQLException {
        return sinks(HAS_CREATED, "topic_id", marker);
    }

    /** Returns the sinks that write the table. Those that have only written a dropped table with its name do not count. */
    List<String> writers(String marker) throws SQLException {
        return marker.equals(TableCatalog.NO_MARKER)
                ? sinks(WRITES, "topic", PREFIX + name)
                : sinks(WRITES, "topic_id", marker);
    }

    /** Returns the statement that removes the entries and the offsets of another sink. */
    String statementToForget(String other) {
        return "DELETE FROM " + offsetTable + " WHERE connector = '" + other.replace("'", "''") + "'";
    }

    /** Returns the statement after which the sink's offsets count for any table. */
    String statementToKeepOffsets() {
        return statementToForget(id) + " AND part = " + WRITES;
    }

    void recordRefusedCopy() throws SQLException {
        insert(REFUSED_COPY, TableCatalog.NO_MARKER);
    }

    /** Returns true once after {@link #recordRefusedCopy}. */
    boolean takeRefusedCopy() throws SQLException {
        return session.update("DELETE FROM " + offsetTable + ofSink(REFUSED_COPY), id) > 0;
    }

    private List<String> sinks(int kind, String column, String value) throws SQLException {
        return session.texts(
                "SELECT connector FROM " + offsetTable + " WHERE part = " + kind + " AND " + column + " = ? ORDER BY 1",
                value);
    }

    private void insert(int kind, String marker) throws SQLException {
        insert(PREFIX + name, kind, marker);
    }

    private void insert(String topic, int kind, String marker) throws SQLException {
        session.update(
                "INSERT INTO " + offsetTable
                        + " (next_offset, epoch, connector, topic, part, topic_id) VALUES (-1, 0, ?, ?, ?, ?)",
                id,
                topic,
                kind,
                marker);
    }

    private static String ofSink(int kind) {
        return " WHERE connector = ? AND part = " + kind;
    }
}
