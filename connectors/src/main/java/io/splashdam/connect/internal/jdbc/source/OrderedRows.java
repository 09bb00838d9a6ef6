package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Queries the rows of a table in the order of their positions. All values are texts in the format of {@link JdbcPosition}.
 *
 * @param time null if the source uses only the incrementing column
 */
record OrderedRows(
        DatabaseTable table, SourceColumn id, @Nullable SourceColumn time) {
    /** The limit of a source that can read all visible ids. */
    static final String NO_LIMIT = "";

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,18}");

    /** A statement with the values of its parameters. */
    record Query(String sql, List<String> parameters) {}

    static OrderedRows find(JdbcSourceOptions source, Connection connection) throws IOException, SQLException {
        DatabaseTable table = DatabaseTable.find(source.database(), connection, source.table());
        String timestamp = source.timestamp();
        return new OrderedRows(
                table,
                new SourceColumn(table.column(source.incrementing()), table.dialect()),
                timestamp == null ? null : new SourceColumn(table.column(timestamp), table.dialect()));
    }

    /**
     * Returns the query for the rows between a position and a limit.
     *
     * @param select the statement up to its {@code WHERE}
     * @param limit the last id, or the first timestamp that is left out
     */
    Query between(String select, @Nullable JdbcPosition from, String limit) throws IOException {
        String idName = id.column().quoted();
        List<String> parameters = new ArrayList<>(limit.equals(NO_LIMIT) ? List.of() : List.of(limit));
        if (time == null) {
            if (from != null) {
                parameters.add(from.incrementing());
            }
            String upTo = limit.equals(NO_LIMIT) ? " IS NOT NULL" : " <= ?";
            String after = from == null ? "" : " AND " + idName + " > ?";
            return new Query(select + " WHERE " + idName + upTo + after + " ORDER BY " + idName, parameters);
        }
        String timeName = time.column().quoted();
        String sql = select + " WHERE " + idName + " IS NOT NULL AND " + timeName + " < ?";
        if (from != null && from.timestamp() != null) {
            expectSameKindOfTime(from, from.timestamp(), time);
            parameters.addAll(List.of(from.timestamp(), from.timestamp(), from.incrementing()));
            sql += " AND (" + timeName + " > ? OR " + timeName + " = ? AND " + idName + " > ?)";
        }
        return new Query(sql + " ORDER BY " + timeName + ", " + idName, parameters);
    }

    /** Only SQLite, whose times are texts, has a time zone in a column without one. Other databases might convert the time. */
    private void expectSameKindOfTime(JdbcPosition from, String text, SourceColumn timestamp) throws IOException {
        if (text.endsWith("Z") && !timestamp.column().hasTimeZone() && table.dialect() != Dialect.SQLITE) {
            throw new IOException("the source offset '" + from + "' has a time zone, but the column "
                    + timestamp.column().name()
                    + " has none; choose a new connector name to read the table from its beginning,"
                    + " which can repeat records");
        }
    }

    boolean hasRowBetween(Connection connection, @Nullable JdbcPosition from, String limit)
            throws SQLException, IOException {
        return hasRow(connection, between("SELECT 1 FROM " + table.sql(), from, limit));
    }

    /** Returns true if a column of a table has this value or a higher one. Both are given as SQL. */
    boolean reaches(Connection connection, String from, String column, String value) throws SQLException {
        String sql = "SELECT 1 FROM " + from + " WHERE " + column + " >= ? ORDER BY " + column;
        return hasRow(connection, new Query(sql, List.of(value)));
    }

    /** Throws if a row has no position, so that it would never be read. */
    void expectNoNull(Connection connection) throws SQLException, IOException {
        for (SourceColumn each : time == null ? List.of(id) : List.of(id, time)) {
            DatabaseColumn column = each.column();
            // The driver of PostgreSQL ignores outer joins when it describes the columns of a query.
            boolean isNullable = column.isNullable() || table.sql().startsWith("(");
            String sql = "SELECT 1 FROM " + table.sql() + " WHERE " + column.quoted() + " IS NULL ORDER BY "
                    + column.quoted();
            if (isNullable && hasRow(connection, new Query(sql, List.of()))) {
                throw new IOException(table.name() + " has a row whose " + column.name()
                        + " is NULL, so it would never be read; give such rows a new value, or read a query"
                        + " that replaces NULL with COALESCE or leaves these rows out");
            }
        }
    }

    private boolean hasRow(Connection connection, Query query) throws SQLException {
        try (PreparedStatement select = prepare(connection, query, 1);
                ResultSet row = select.executeQuery()) {
            return row.next();
        }
    }

    /** Returns the highest value of the incrementing column, or null if there is no row. */
    @Nullable
    String highestId(Connection connection) throws SQLException {
        String name = id.column().quoted();
        String sql = "SELECT " + name + " FROM " + table.sql() + " WHERE " + name + " IS NOT NULL ORDER BY 1 DESC";
        try (PreparedStatement select = prepare(connection, new Query(sql, List.of()), 1);
                ResultSet row = select.executeQuery()) {
            return row.next() ? row.getString(1) : null;
        }
    }

    PreparedStatement prepare(Connection connection, Query query, int maxRows) throws SQLException {
        // PostgreSQL plans a query for all its rows, unless the text has a limit.
        String limit = table.dialect() == Dialect.POSTGRESQL ? " LIMIT " + maxRows : "";
        PreparedStatement select = connection.prepareStatement(query.sql() + limit);
        select.setMaxRows(maxRows);
        for (int i = 0; i < query.parameters().size(); i++) {
            bindText(select, i + 1, query.parameters().get(i));
        }
        return select;
    }

    /** Binds a value in the database's own text format, which the database converts to the type of the column. */
    private void bindText(PreparedStatement select, int index, String text) throws SQLException {
        if (table.dialect() == Dialect.POSTGRESQL) {
            select.setObject(index, text, Types.OTHER);
        } else if (WHOLE_NUMBER.matcher(text).matches()) {
            select.setLong(index, Long.parseLong(text));
        } else {
            // MySQL does not read the Z of a time in UTC.
            select.setString(
                    index,
                    table.dialect() == Dialect.MYSQL ? text.replaceFirst("(?<=:\\d\\d|\\.\\d{1,6})Z$", "") : text);
        }
    }
}
