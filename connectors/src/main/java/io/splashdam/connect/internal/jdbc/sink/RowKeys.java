package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies rows by the texts of their key values, if different texts certainly mean different keys.
 *
 * @param keys indexes of the key columns
 * @param isTextExact false if the database may treat two different texts as equal, for example with a case-insensitive
 *     collation
 */
record RowKeys(List<SinkColumn> columns, List<Integer> keys, boolean isTextExact) {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("0|-?[1-9][0-9]*+");

    static RowKeys of(Connection connection, DatabaseTable databaseTable, List<SinkColumn> columns, List<Integer> keys)
            throws SQLException {
        return new RowKeys(columns, keys, databaseTable.dialect() == Dialect.POSTGRESQL && isTextExact(connection));
    }

    /**
     * Returns true if all collations compare texts exactly. PostgreSQL before version 12 has no other collations, and
     * the column {@code collisdeterministic} does not exist there.
     */
    private static boolean isTextExact(Connection connection) throws SQLException {
        String select = "SELECT COUNT(*) FROM pg_collation c WHERE to_jsonb(c) ->> 'collisdeterministic' = 'false'";
        try (Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery(select)) {
            return count.next() && count.getLong(1) == 0;
        }
    }

    /**
     * Returns a text that is the same for all changes of a row and different for other rows, or null if that is not
     * certain.
     */
    @Nullable
    String of(RowChange change) {
        StringBuilder key = new StringBuilder();
        for (int index : keys) {
            Object value = change.values()[index];
            if (value == null
                    || value == JsonRow.ABSENT
                    || !isExact(columns.get(index).column(), value.toString())) {
                return null;
            }
            key.append(value).append('\0');
        }
        return keys.isEmpty() ? null : key.toString();
    }

    private boolean isExact(DatabaseColumn databaseColumn, String text) {
        return switch (databaseColumn.type()) {
            case Types.SMALLINT, Types.INTEGER, Types.BIGINT ->
                WHOLE_NUMBER.matcher(text).matches();
            // If a text is too long for its column, the database removes spaces at its end.
            case Types.VARCHAR ->
                isTextExact
                        && (databaseColumn.typeName().equals("text")
                                || databaseColumn.typeName().equals("varchar"))
                        && !text.endsWith(" ");
            default -> false;
        };
    }
}
