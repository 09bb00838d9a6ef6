package io.splashdam.connect.internal.jdbc.sql;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Locale;

/**
 * A column of a table, as described by the database.
 *
 * @param name in the database's spelling
 * @param quoted the name as an identifier in SQL
 * @param type one of {@link Types}
 * @param typeName in lower case
 * @param scale number of digits for the fractional seconds of a timestamp
 */
public record DatabaseColumn(
        String name, String quoted, int type, String typeName, int precision, int scale, boolean isNullable) {
    public static DatabaseColumn of(ResultSetMetaData columns, int index, String quote, Dialect dialect)
            throws SQLException {
        String name = columns.getColumnLabel(index);
        String typeName = columns.getColumnTypeName(index);
        // The TIMESTAMP of MySQL is an instant, although its drivers report it like a DATETIME.
        boolean isInstant = dialect == Dialect.MYSQL && "timestamp".equalsIgnoreCase(typeName);
        return new DatabaseColumn(
                name,
                quoted(name, quote),
                isInstant ? Types.TIMESTAMP_WITH_TIMEZONE : columns.getColumnType(index),
                typeName == null ? "" : typeName.toLowerCase(Locale.ROOT),
                columns.getPrecision(index),
                columns.getScale(index),
                columns.isNullable(index) != ResultSetMetaData.columnNoNulls);
    }

    public static String quoted(String name, String quote) {
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Returns true for PostgreSQL's type {@code money}, whose text format depends on the locale of the server. */
    public boolean isMoney() {
        return typeName.equals("money");
    }

    public boolean hasTimeZone() {
        return type == Types.TIMESTAMP_WITH_TIMEZONE || typeName.equals("timestamptz");
    }

    public boolean isTemporal() {
        return typeName.startsWith("date") || typeName.startsWith("time") || typeName.startsWith("interval");
    }

    /** Returns true for booleans and bit strings. The drivers of MySQL also report {@code TINYINT(1)} in this way. */
    public boolean isBits() {
        return type == Types.BIT || type == Types.BOOLEAN || typeName.equals("bit");
    }

    public boolean isBinary() {
        // H2 reports the type BINARY for a uuid.
        return !typeName.equals("uuid")
                && (type == Types.BINARY
                        || type == Types.VARBINARY
                        || type == Types.LONGVARBINARY
                        || type == Types.BLOB);
    }
}
