package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names the column of a table from which a source takes its ids, directly or through a query.
 *
 * @param schema empty if the database has none
 */
record IdColumn(Dialect dialect, String schema, String table, String column, String quote) {
    private static final Pattern NEXT_OF_MYSQL = Pattern.compile("(?m)^\\) ENGINE=\\w+ AUTO_INCREMENT=(\\d+)");

    /** @throws SQLException also if the ids are not a column of one table that the user may read */
    static IdColumn find(Connection connection, DatabaseTable source, DatabaseColumn id) throws SQLException {
        String sql = source.sql();
        // MySQL names the table of a column only if the query has no alias.
        String none = source.dialect() == Dialect.MYSQL && sql.startsWith("(")
                ? sql.substring(0, sql.lastIndexOf(')') + 1) + " LIMIT 0"
                : "SELECT * FROM " + sql + " WHERE 1 = 0";
        String quote = connection.getMetaData().getIdentifierQuoteString().strip();
        try (Statement select = connection.createStatement();
                ResultSet rows = select.executeQuery(none)) {
            IdColumn found =
                    of(source.dialect(), rows.getMetaData(), source.columns().indexOf(id) + 1, quote);
            select.execute("SELECT " + found.columnSql() + " FROM " + found.tableSql() + " WHERE 1 = 0");
            return found;
        }
    }

    private static IdColumn of(Dialect dialect, ResultSetMetaData described, int index, String quote)
            throws SQLException {
        String schema = switch (dialect) {
            case POSTGRESQL -> ofPostgres(described, "getBaseSchemaName", index);
            case MYSQL -> described.getCatalogName(index);
            default -> described.getSchemaName(index);
        };
        String column = dialect == Dialect.POSTGRESQL
                ? ofPostgres(described, "getBaseColumnName", index)
                : described.getColumnName(index);
        return new IdColumn(dialect, orEmpty(schema), orEmpty(described.getTableName(index)), orEmpty(column), quote);
    }

    /** Uses reflection, because the driver is optional, and can belong to another class loader. */
    private static @Nullable String ofPostgres(ResultSetMetaData described, String method, int index)
            throws SQLException {
        try {
            return (String) described.getClass().getMethod(method, int.class).invoke(described, index);
        } catch (ReflectiveOperationException e) {
            throw new SQLException("the driver does not name the origin of a column", e);
        }
    }

    private static String orEmpty(@Nullable String name) {
        return Objects.requireNonNullElse(name, "");
    }

    String tableSql() {
        return (schema.isEmpty() ? "" : DatabaseColumn.quoted(schema, quote) + ".")
                + DatabaseColumn.quoted(table, quote);
    }

    /** Includes the table, because SQLite would take a quoted name that it does not know for a text. */
    String columnSql() {
        return tableSql() + "." + DatabaseColumn.quoted(column, quote);
    }

    /** Returns the last value that the counter of this column has assigned, or null if the user can see no such counter. */
    @Nullable
    BigDecimal lastAssigned(Connection connection) throws SQLException {
        return switch (dialect) {
            case POSTGRESQL ->
                number(
                        connection,
                        "SELECT last_value FROM pg_sequences"
                                + " WHERE format('%I.%I', schemaname, sequencename) = pg_get_serial_sequence(?, ?)",
                        tableSql(),
                        column);
            case SQLITE ->
                number(
                        connection,
                        "SELECT seq FROM sqlite_sequence s, pragma_table_info(s.name) c"
                                + " WHERE s.name = ? AND c.name = ? AND c.pk",
                        table,
                        column);
            case MYSQL -> ofMysql(connection);
            case H2, OTHER -> null;
        };
    }

    /** Reads the definition of the table, because MySQL caches the counter in its catalog for a day. */
    private @Nullable BigDecimal ofMysql(Connection connection) throws SQLException {
        try (Statement show = connection.createStatement();
                ResultSet row = show.executeQuery("SHOW CREATE TABLE " + tableSql())) {
            String definition = row.next() ? row.getString(2) : "";
            String start = "  " + DatabaseColumn.quoted(column, quote) + " ";
            boolean isCounted =
                    definition.lines().anyMatch(line -> line.startsWith(start) && line.contains(" AUTO_INCREMENT"));
            Matcher next = NEXT_OF_MYSQL.matcher(definition);
            return isCounted && next.find() ? new BigDecimal(next.group(1)).subtract(BigDecimal.ONE) : null;
        }
    }

    private static @Nullable BigDecimal number(Connection connection, String sql, String first, String second)
            throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            select.setString(1, first);
            select.setString(2, second);
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? row.getBigDecimal(1) : null;
            }
        }
    }
}
