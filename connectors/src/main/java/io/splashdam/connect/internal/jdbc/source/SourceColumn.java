package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.BinaryText;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.pipeline.internal.row.JsonRow.Literal;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column that the source reads. Returns values in the format of {@link JsonRow}, from which the sink writes
 * equal values.
 *
 * <p>The values are the database's own texts, because the drivers' Java types cannot represent some values: infinity,
 * years before 1582, or all digits of a number. Numbers and booleans become JSON numbers and booleans where possible. A
 * timestamp has a T between date and time, as in PostgreSQL's {@code row_to_json}.
 */
record SourceColumn(DatabaseColumn column, Dialect dialect) {
    private static final Set<Integer> NUMBERS = Set.of(
            Types.TINYINT,
            Types.SMALLINT,
            Types.INTEGER,
            Types.BIGINT,
            Types.NUMERIC,
            Types.DECIMAL,
            Types.REAL,
            Types.FLOAT,
            Types.DOUBLE);

    private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][+-]?[0-9]++)?");

    /** Returns the SQL from which the value is read, if the driver would change that of the column itself. Otherwise null. */
    @Nullable
    String expression() {
        String name = column.quoted();
        if (dialect != Dialect.MYSQL) {
            return column.isMoney() ? "CAST(" + name + " AS numeric)" : null;
        } else if (column.isBits()) {
            return name + " + 0";
        } else if (column.type() == Types.REAL) {
            // The server prints only six digits of a float.
            return name + " + 0e0";
        } else if (column.hasTimeZone()) {
            // UNIX_TIMESTAMP returns the stored instant, which is also exact in the hour that a time zone repeats.
            String seconds = "UNIX_TIMESTAMP(" + name + ")";
            return "IF(" + seconds + " > 0, CONCAT(TIMESTAMP '1970-01-01 00:00:00' + INTERVAL " + seconds
                    + " SECOND, 'Z'), CAST(" + name + " AS CHAR))";
        }
        // The drivers move times that do not exist in the local time zone, and refuse dates such as 0000-00-00.
        return column.isTemporal() || column.typeName().equals("year") ? "CAST(" + name + " AS CHAR)" : null;
    }

    /**
     * Returns the value of this column in a row.
     *
     * @throws BadRowException if the value cannot be converted to text and back
     */
    @Nullable
    Object value(ResultSet row, int index) throws SQLException, BadRowException {
        return switch (dialect) {
            case POSTGRESQL -> ofPostgres(row.getString(index));
            case SQLITE -> ofSqlite(row.getObject(index));
            case MYSQL -> expression() == null ? ofOther(row, index) : ofMysql(row.getString(index));
            default -> ofOther(row, index);
        };
    }

    private @Nullable Object ofMysql(@Nullable String text) {
        if (text == null) {
            return null;
        } else if (column.isBits()
                && column.precision() > 1
                && column.typeName().equals("bit")) {
            String digits = new BigInteger(text).toString(2);
            return "0".repeat(Math.max(0, column.precision() - digits.length())) + digits;
        } else if (column.isBits()) {
            return new Literal(text.equals("0") ? "false" : text.equals("1") ? "true" : text);
        }
        return column.type() == Types.REAL ? new Literal(Float.toString(Float.parseFloat(text))) : iso(text, false);
    }

    private @Nullable Object ofPostgres(@Nullable String text) {
        if (text == null) {
            return null;
        }
        return switch (column.typeName()) {
            case "bool" -> new Literal(text.equals("t") ? "true" : "false");
            // JSON's -0 is the integer 0.
            case "float4", "float8" -> number(text.equals("-0") ? "-0.0" : text);
            case "timestamp", "timestamptz" -> iso(text, column.hasTimeZone());
            default -> isNumber() ? number(text) : text;
        };
    }

    private @Nullable Object ofOther(ResultSet row, int index) throws SQLException {
        if (column.isBinary()) {
            byte[] bytes = row.getBytes(index);
            return bytes == null ? null : hex(bytes);
        }
        switch (column.type()) {
            case Types.BIT, Types.BOOLEAN -> {
                boolean isTrue = row.getBoolean(index);
                return row.wasNull() ? null : new Literal(Boolean.toString(isTrue));
            }
            case Types.TIMESTAMP_WITH_TIMEZONE -> {
                OffsetDateTime time = row.getObject(index, OffsetDateTime.class);
                return time == null ? null : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
            }
            case Types.TIME_WITH_TIMEZONE -> {
                OffsetTime time = row.getObject(index, OffsetTime.class);
                return time == null ? null : DateTimeFormatter.ISO_OFFSET_TIME.format(time);
            }
            default -> {
                String text = row.getString(index);
                if (text == null) {
                    return null;
                }
                return column.type() == Types.TIMESTAMP ? iso(text, false) : isNumber() ? number(text) : text;
            }
        }
    }

    /** Converts by the type of the value, because in SQLite each value has its own type. */
    private @Nullable Object ofSqlite(@Nullable Object value) throws BadRowException {
        if (value instanceof Double number) {
            // SQLite itself writes infinity in JSON as a number that is too large for a double.
            return new Literal(number.isInfinite() ? number > 0 ? "9e999" : "-9e999" : number.toString());
        }
        if (value instanceof Number number) {
            return new Literal(number.toString());
        }
        boolean isBlob = BinaryText.isSqliteBlob(column);
        if (value instanceof byte[] bytes) {
            if (!isBlob) {
                throw new BadRowException("the column " + column.name() + " of the type " + column.typeName()
                        + " contains a blob, which cannot be distinguished from a text");
            }
            return hex(bytes);
        }
        if (isBlob && value != null && BinaryText.isHex(value)) {
            throw new BadRowException("the column " + column.name() + " of the type " + column.typeName()
                    + " contains a text that cannot be distinguished from a blob: " + value);
        }
        return value == null ? null : value.toString();
    }

    boolean isNumber() {
        return NUMBERS.contains(column.type());
    }

    /** Returns NaN and infinity as strings, because JSON has no such numbers. */
    private static Object number(String text) {
        return JSON_NUMBER.matcher(text).matches() ? new Literal(text) : text;
    }

    private static String hex(byte[] bytes) {
        return BinaryText.HEX_PREFIX + HexFormat.of().formatHex(bytes);
    }

    /** Converts {@code 2026-11-21 20:00:00.5+01} to {@code 2026-11-21T20:00:00.5+01:00}. Returns infinity unchanged. */
    static String iso(String text, boolean hasTimeZone) {
        int space = text.indexOf(' ');
        if (space < 0) {
            return text;
        }
        // The text may end with " BC".
        int era = text.indexOf(' ', space + 1);
        String end = era < 0 ? "" : text.substring(era);
        String time = text.substring(space + 1, era < 0 ? text.length() : era);
        boolean isHoursOnly = hasTimeZone && time.lastIndexOf(':') < Math.max(time.indexOf('+'), time.indexOf('-'));
        return text.substring(0, space) + "T" + time + (isHoursOnly ? ":00" : "") + end;
    }
}
