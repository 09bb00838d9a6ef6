package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.BinaryText;
import io.splashdam.connect.internal.jdbc.sql.ColumnTypes;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.streams.engine.values.DateText;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column that the sink writes. Binds values of {@link JsonRow} to a parameter of a statement. Nearly all values are
 * bound as text, which the database converts without loss.
 */
record SinkColumn(DatabaseColumn column, Dialect dialect) {
    private static final Pattern UTC_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
    private static final Pattern INTEGER_TYPE = Pattern.compile("(tiny|small|medium|big)?int(eger|\\d)?( unsigned)?");

    /** Matches 12.000, which is 12 in English and 12,000 in German. */
    private static final Pattern GROUPED = Pattern.compile("[+-]?[1-9]\\d{0,2}\\.\\d{3}");

    private static final Pattern SQLITE_REAL = Pattern.compile("real|floa|doub");

    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d++(\\.\\d*+)?([eE][+-]?\\d{1,4})?");

    /** The digits after the point that a column of SQLite without a scale must keep. */
    private static final int SQLITE_SCALE = 6;

    /** A double keeps every number with so many digits. */
    private static final int EXACT_DIGITS = 15;

    private static final String ROUNDED_BY_SQLITE =
            "SQLite would round it; use a column of the type TEXT to keep it, or REAL to round it";

    /** The digits after the point of a second. */
    private static final int MICROSECONDS = 6;

    private static final int NANOSECONDS = 9;
    private static final Pattern BEYOND_MICROSECONDS = Pattern.compile("\\.\\d{6}0*[1-9]");

    private static final int MAX_CHARS_SHOWN = 60;

    private static final Set<FieldType.Kind> KINDS_WITH_DATES =
            Set.of(FieldType.Kind.DATE, FieldType.Kind.TIMESTAMP, FieldType.Kind.TIMESTAMPTZ);

    private static final Set<Integer> TYPES_WITHOUT_EMPTY_TEXT = Set.of(
            Types.TINYINT,
            Types.SMALLINT,
            Types.INTEGER,
            Types.BIGINT,
            Types.NUMERIC,
            Types.DECIMAL,
            Types.REAL,
            Types.FLOAT,
            Types.DOUBLE,
            Types.BIT,
            Types.BOOLEAN,
            Types.DATE,
            Types.TIME,
            Types.TIME_WITH_TIMEZONE,
            Types.TIMESTAMP,
            Types.TIMESTAMP_WITH_TIMEZONE,
            Types.ARRAY);

    private static final Set<String> TYPE_NAMES_WITHOUT_EMPTY_TEXT =
            Set.of("uuid", "interval", "json", "jsonb", "inet", "cidr", "macaddr", "macaddr8", "point");

    /**
     * Returns the column with that name.
     *
     * @throws IOException with one line if values of its type cannot be written as text
     */
    static SinkColumn of(DatabaseTable databaseTable, String name) throws IOException {
        DatabaseColumn databaseColumn = databaseTable.column(name);
        ColumnTypes.checkType(databaseTable, databaseColumn);
        return new SinkColumn(databaseColumn, databaseTable.dialect());
    }

    String quoted() {
        return column.quoted();
    }

    /** Returns the SQL expression for the value of this column. */
    String parameter() {
        if (column.isMoney()) {
            // The text format of money depends on the server's locale.
            return "CAST(CAST(? AS numeric) AS money)";
        }
        return dialect == Dialect.H2 && column.typeName().equals("json") ? "? FORMAT JSON" : "?";
    }

    /**
     * Returns true if PostgreSQL's {@code COPY} reads a text as it reads the parameter. For a column of the type {@code
     * interval hour}, {@code COPY} would read the text 5 as hours instead of seconds.
     */
    boolean canBeCopied() {
        return dialect == Dialect.POSTGRESQL
                && !column.isMoney()
                && !column.typeName().contains("interval");
    }

    /**
     * Returns a value in the form that {@link #bind} takes.
     *
     * @param type the type of the field in the record's schema or class, if it has one
     * @throws BadRowException if the database would accept the value, but store another one
     */
    @Nullable
    Object convert(@Nullable Object given, @Nullable FieldType type) throws BadRowException {
        if (given == null || isEmptyForNull(given)) {
            return null;
        }
        Object value = given instanceof String text && hasDates(type) ? isoDate(text) : given;
        if (type == null || type.kind() == FieldType.Kind.TEXT) {
            checkInteger(value);
        }
        if (dialect == Dialect.SQLITE) {
            if (column.typeName().equalsIgnoreCase(ColumnTypes.SQLITE_INSTANT)) {
                // 10:00:00Z would sort after 10:00:00.250Z.
                String time = value.toString();
                return UTC_TIME.matcher(time).matches() ? time.substring(0, time.length() - 1) + "+00:00" : time;
            }
            return isText() ? value : forSqlite(value, type == null ? null : type.kind());
        }
        if (dialect == Dialect.POSTGRESQL) {
            return PostgresText.of(this, value, type == null ? null : type.kind());
        }
        if (column.isBinary() && !column.isBits()) {
            checkBytes(value);
        } else if (column.isTemporal()) {
            checkTime(value);
            if (dialect == Dialect.MYSQL
                    && (column.typeName().equals("datetime")
                            || column.typeName().equals("timestamp"))) {
                return MysqlInstant.of(this, value, type == null ? null : type.kind());
            }
        }
        return value;
    }

    /** A column of SQLite keeps any text, so only the class can say that it has dates. */
    private boolean hasDates(@Nullable FieldType type) {
        if (dialect != Dialect.SQLITE) {
            return column.type() == Types.DATE || column.type() == Types.TIMESTAMP || column.hasTimeZone();
        }
        return type != null && KINDS_WITH_DATES.contains(type.kind());
    }

    /** The database would choose the order of day and month by its own settings. */
    private String isoDate(String text) throws BadRowException {
        try {
            return DateText.toIso(text);
        } catch (DateText.Ambiguous e) {
            throw mismatch(text, "it " + e.getMessage() + ", and name that class with value.class");
        }
    }

    private void checkInteger(Object value) throws BadRowException {
        if (value instanceof String text
                && text.indexOf('.') > 0
                && INTEGER_TYPE.matcher(column.typeName()).matches()
                && GROUPED.matcher(text.strip()).matches()) {
            throw mismatch(
                    value,
                    "it may have a decimal point or a separator of thousands; for a CSV file, set csv.locale and csv.locale.columns"
                            + PipelineRemedies.inJava("withLocale"));
        }
    }

    /** Converts a value for a column that can hold numbers. */
    private Object forSqlite(Object value, FieldType.@Nullable Kind kind) throws BadRowException {
        String text = value.toString();
        if (kind == FieldType.Kind.BOOLEAN && (text.equals("true") || text.equals("false"))) {
            return new JsonRow.Literal(text);
        }
        if (kind == FieldType.Kind.FLOAT || kind == FieldType.Kind.DOUBLE) {
            // SQLite would sort the text -Infinity after all numbers. It has no number for NaN.
            boolean isText = value instanceof String;
            return isText && (isNumber(text) || text.matches("-?Infinity")) ? new JsonRow.Literal(text) : value;
        }
        boolean isExact = kind == FieldType.Kind.BIGDECIMAL || kind == FieldType.Kind.BIGINTEGER;
        if (isExact && isNumber(text) && !asksForRounding()) {
            return exactlyForSqlite(text);
        }
        if ((value instanceof JsonRow.Literal || !BinaryText.isSqliteBlob(column)) && !isKeptBySqlite(text)) {
            throw mismatch(value, ROUNDED_BY_SQLITE);
        }
        return value;
    }

    private static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    private boolean asksForRounding() {
        return column.scale() > 0 || SQLITE_REAL.matcher(column.typeName()).find();
    }

    /** Accepts a whole number of 64 bits, and a fraction that is read back from a double with the same digits. */
    private Object exactlyForSqlite(String text) throws BadRowException {
        BigDecimal exact = new BigDecimal(text);
        if (exact.compareTo(BigDecimal.valueOf(exact.longValue())) == 0) {
            return new JsonRow.Literal(Long.toString(exact.longValue()));
        }
        double near = exact.doubleValue();
        if (near == Math.rint(near) || BigDecimal.valueOf(near).compareTo(exact) != 0) {
            throw mismatch(text, ROUNDED_BY_SQLITE);
        }
        return new JsonRow.Literal(text);
    }

    /** Returns true if the column rounds a time to microseconds. A column with fewer digits has been declared to round. */
    boolean losesNanoseconds(@Nullable Object value, @Nullable FieldType type) {
        boolean mayHaveThem = value != null && type != null && type.scale() == NANOSECONDS;
        boolean hasMicroseconds = dialect != Dialect.SQLITE && column.isTemporal() && column.scale() == MICROSECONDS;
        return mayHaveThem
                && hasMicroseconds
                && BEYOND_MICROSECONDS.matcher(String.valueOf(value)).find();
    }

    /** Refuses a number for a date, a time or an interval. PostgreSQL would read 1234 as 12:34, or as seconds. */
    void checkTime(Object value) throws BadRowException {
        if (value instanceof JsonRow.Literal) {
            throw mismatch(
                    value,
                    "a number does not name its unit; write a text in ISO 8601. For Debezium, set "
                            + (column.typeName().contains("interval")
                                    ? "interval.handling.mode=string"
                                    : "value.converter=AvroConverter"));
        }
    }

    void checkBytes(Object value) throws BadRowException {
        if (!BinaryText.isHex(value) && !value.equals("")) {
            throw mismatch(
                    value,
                    "it could be text or Base64; write hexadecimal digits after \\x, or bytes with a schema."
                            + " For Debezium, set value.converter=AvroConverter");
        }
    }

    BadRowException mismatch(Object value, String reason) {
        String text = value.toString().replaceAll("\\p{Cntrl}", " ");
        return new BadRowException("the column " + column.name() + " of the type " + column.typeName() + " cannot take "
                + (text.length() <= MAX_CHARS_SHOWN ? text : text.substring(0, MAX_CHARS_SHOWN) + "…") + ": " + reason);
    }

    /** SQLite has whole numbers of 64 bits and doubles. A column may round behind its scale, as in other databases. */
    private boolean isKeptBySqlite(String text) {
        if (text.length() <= EXACT_DIGITS
                || SQLITE_REAL.matcher(column.typeName()).find()
                || !isNumber(text)) {
            return true;
        }
        double near = Double.parseDouble(text);
        if (Double.isInfinite(near)) {
            return false;
        }
        BigDecimal exact = new BigDecimal(text);
        int scale = column.scale() > 0 ? column.scale() : SQLITE_SCALE;
        return (exact.scale() == 0 && exact.unscaledValue().bitLength() < Long.SIZE)
                || BigDecimal.valueOf(near).subtract(exact).abs().compareTo(BigDecimal.valueOf(5, scale + 1)) < 0
                || new BigDecimal(
                                        near,
                                        new MathContext(
                                                exact.stripTrailingZeros().precision()))
                                .compareTo(exact)
                        == 0;
    }

    void bind(PreparedStatement statement, int index, @Nullable Object value) throws SQLException {
        if (value == null) {
            statement.setNull(index, Types.NULL);
        } else if (dialect == Dialect.POSTGRESQL) {
            statement.setObject(index, value.toString(), Types.OTHER);
        } else if (dialect == Dialect.SQLITE) {
            bindToSqlite(statement, index, value);
        } else if (dialect == Dialect.MYSQL
                && column.isBits()
                && value.toString().matches(value instanceof String ? "[01]+" : "-?\\d+")) {
            // MySQL would store the characters of a text.
            statement.setBigDecimal(
                    index, new BigDecimal(new BigInteger(value.toString(), value instanceof String ? 2 : 10)));
        } else if (column.isBinary() && BinaryText.isHex(value)) {
            statement.setBytes(index, BinaryText.bytes(value));
        } else if (value instanceof JsonRow.Literal literal && literal.isBoolean() && !isText()) {
            statement.setBoolean(index, literal.text().equals("true"));
        } else {
            statement.setString(index, value.toString());
        }
    }

    /**
     * Returns true if an empty text is written as NULL, because the type has no empty text. Empty fields of a CSV file
     * are such texts.
     */
    private boolean isEmptyForNull(Object value) {
        return value.equals("")
                // A SQLite column of any type can contain a text.
                && dialect != Dialect.SQLITE
                && (TYPES_WITHOUT_EMPTY_TEXT.contains(column.type())
                        || TYPE_NAMES_WITHOUT_EMPTY_TEXT.contains(column.typeName())
                        || column.typeName().startsWith("interval"));
    }

    /**
     * Binds the value with its own type, because SQLite stores the type with each value. It only converts numbers in
     * text columns, and texts in numeric columns.
     */
    private void bindToSqlite(PreparedStatement statement, int index, Object value) throws SQLException {
        String text = value.toString();
        if (value instanceof JsonRow.Literal && !isText()) {
            bindLiteralToSqlite(statement, index, text);
        } else if (BinaryText.isSqliteBlob(column) && BinaryText.isHex(value)) {
            statement.setBytes(index, BinaryText.bytes(value));
        } else {
            statement.setString(index, text);
        }
    }

    private static void bindLiteralToSqlite(PreparedStatement statement, int index, String text) throws SQLException {
        if (text.equals("true") || text.equals("false")) {
            statement.setInt(index, text.equals("true") ? 1 : 0);
            return;
        }
        // An exception for each fraction would take longer than its row.
        if (text.indexOf('.') < 0) {
            try {
                statement.setLong(index, Long.parseLong(text));
                return;
            } catch (NumberFormatException e) {
                // The number has an exponent, or more than 64 bits.
            }
        }
        statement.setDouble(index, Double.parseDouble(text));
    }

    /** Returns true if the declared type has text affinity, by the rules of SQLite. */
    private boolean isText() {
        String type = column.typeName();
        return !type.contains("int") && (type.contains("char") || type.contains("clob") || type.contains("text"));
    }
}
