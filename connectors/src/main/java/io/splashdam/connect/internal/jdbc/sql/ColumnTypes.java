package io.splashdam.connect.internal.jdbc.sql;

import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.internal.row.JsonRow.Literal;
import io.splashdam.pipeline.internal.row.JsonRow.Nested;
import java.io.IOException;
import java.sql.Types;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Chooses the types of new columns (docs/internals/design/databases.md). */
public final class ColumnTypes {
    /** A column of SQLite whose texts sort in the order of time, because the sink writes UTC as {@code +00:00}. */
    public static final String SQLITE_INSTANT = "TIMESTAMPTZ TEXT";

    /**
     * Tells 'a' from 'A' and from 'a ', which {@code utf8mb4_bin} would treat as the same key. MariaDB executes only the first
     * comment, and MySQL only the second one.
     */
    private static final String MYSQL_EXACT_COLLATION = "/*M! utf8mb4_nopad_bin */ /*!80017 utf8mb4_0900_bin */";

    /** Marks a {@code DATETIME} of MySQL that holds instants, so that a source can give them their zone. */
    static final String MYSQL_INSTANT_COMMENT = "instant in UTC";

    private static final int MYSQL_KEY_BYTES = 3072;
    private static final int MYSQL_KEY_LENGTH = 255;
    private static final int MYSQL_DECIMAL_BYTES = 30;

    private static final String DAY = "\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])";
    private static final String TIME = DAY + "T\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?";
    private static final Pattern DATE = Pattern.compile(DAY);
    private static final Pattern TIMESTAMP = Pattern.compile(TIME);

    /** A column would not keep another offset. */
    private static final Pattern INSTANT = Pattern.compile(TIME + "(Z|\\+00:00)");

    private static final Pattern LONG = Pattern.compile("-?\\d{1,18}");

    /** The type for numbers without a schema, which have any size and scale. */
    private static final FieldType NUMBER = new FieldType(Kind.DECIMAL, 0, -1);

    private static final int DIGITS_OF_A_DOUBLE = 15;

    private ColumnTypes() {}

    /** Returns the type for a value without a schema or a class. JSON has one type of numbers, so 5 may be followed by 5.5. */
    public static FieldType infer(Object value, boolean isKey) {
        String text = value.toString();
        if (value instanceof Literal literal) {
            return literal.isBoolean()
                    ? FieldType.of(Kind.BOOLEAN)
                    : isKey && LONG.matcher(text).matches() ? FieldType.of(Kind.LONG) : NUMBER;
        } else if (value instanceof Nested) {
            return FieldType.of(Kind.JSON);
        } else if (DATE.matcher(text).matches()) {
            return FieldType.of(Kind.DATE);
        } else if (TIMESTAMP.matcher(text).matches()) {
            return FieldType.of(Kind.TIMESTAMP);
        }
        return FieldType.of(INSTANT.matcher(text).matches() ? Kind.TIMESTAMPTZ : Kind.TEXT);
    }

    /** Returns a type that holds the values of two types. Null stands for no values. */
    public static @Nullable FieldType common(@Nullable FieldType one, @Nullable FieldType other) {
        if (one == null || other == null || one.equals(other)) {
            return one == null ? other : one;
        }
        return isNumber(one) && isNumber(other) ? NUMBER : FieldType.of(Kind.TEXT);
    }

    private static boolean isNumber(FieldType type) {
        return switch (type.kind()) {
            case INT, LONG, FLOAT, DOUBLE, DECIMAL, BIGDECIMAL, BIGINTEGER -> true;
            default -> false;
        };
    }

    /**
     * Returns the SQL for a type.
     *
     * @param key the types of all columns of the key if the column is one of them, and otherwise empty
     */
    public static String sql(FieldType type, Dialect dialect, List<FieldType> key) {
        boolean isKey = !key.isEmpty();
        String text = switch (dialect) {
            case H2 -> "VARCHAR";
            case MYSQL ->
                isKey ? "VARCHAR(" + mysqlKeyCharacters(key) + ") COLLATE " + MYSQL_EXACT_COLLATION : "LONGTEXT";
            default -> "TEXT";
        };
        boolean isStandard = dialect == Dialect.POSTGRESQL || dialect == Dialect.H2;
        String digits = dialect == Dialect.H2 ? "(9)" : "";
        return switch (type.kind()) {
            case BOOLEAN -> "BOOLEAN";
            case INT -> "INT";
            case LONG -> "BIGINT";
            case FLOAT -> "REAL";
            case DOUBLE -> "DOUBLE PRECISION";
            case DECIMAL -> decimal(type, dialect, text);
            // A column of text would keep all digits in SQLite too, but would sort 10.5 before 9.5.
            case BIGDECIMAL -> decimal(NUMBER, dialect, text);
            case BIGINTEGER -> dialect == Dialect.MYSQL ? "DECIMAL(65, 0)" : decimal(NUMBER, dialect, text);
            case TEXT -> text;
            case BYTES ->
                isStandard
                        ? "BYTEA"
                        : dialect == Dialect.SQLITE
                                ? "BLOB"
                                : isKey ? "VARBINARY(" + MYSQL_KEY_LENGTH + ")" : "LONGBLOB";
            case DATE -> dialect == Dialect.SQLITE ? text : "DATE";
            case TIME -> isStandard ? "TIME" + digits : dialect == Dialect.MYSQL ? "TIME(6)" : text;
            case TIMESTAMP -> isStandard ? "TIMESTAMP" + digits : dialect == Dialect.MYSQL ? "DATETIME(6)" : text;
            case TIMESTAMPTZ ->
                switch (dialect) {
                    // The TIMESTAMP of MySQL ends in 2038.
                    case MYSQL -> "DATETIME(6) COMMENT '" + MYSQL_INSTANT_COMMENT + "'";
                    case SQLITE -> SQLITE_INSTANT;
                    default -> "TIMESTAMP" + digits + " WITH TIME ZONE";
                };
            case UUID -> isStandard ? "UUID" : text;
            case JSON -> dialect == Dialect.POSTGRESQL ? "JSONB" : text;
        };
    }

    /** Divides what the other columns leave of a key among its texts, whose characters count with four bytes. */
    private static int mysqlKeyCharacters(List<FieldType> key) {
        int texts = 0;
        int leftBytes = MYSQL_KEY_BYTES;
        for (FieldType type : key) {
            switch (type.kind()) {
                case TEXT, UUID, JSON -> texts++;
                case BYTES -> leftBytes -= MYSQL_KEY_LENGTH;
                case DECIMAL, BIGDECIMAL, BIGINTEGER -> leftBytes -= MYSQL_DECIMAL_BYTES;
                default -> leftBytes -= Long.BYTES;
            }
        }
        return Math.clamp(leftBytes / (4L * Math.max(1, texts)), 1, MYSQL_KEY_LENGTH);
    }

    private static String decimal(FieldType type, Dialect dialect, String text) {
        if (type.precision() > 0 && (dialect != Dialect.SQLITE || type.precision() <= DIGITS_OF_A_DOUBLE)) {
            return "NUMERIC(" + type.precision() + ", " + type.scale() + ")";
        }
        return switch (dialect) {
            case H2 -> "DECFLOAT";
            case MYSQL -> "DECIMAL(65, 30)";
            case SQLITE -> type.equals(NUMBER) ? "NUMERIC" : text;
            default -> "NUMERIC";
        };
    }

    /**
     * Checks that the type of a column can be converted to text and back.
     *
     * @throws IOException with one line if it cannot
     */
    public static void checkType(DatabaseTable databaseTable, DatabaseColumn databaseColumn) throws IOException {
        boolean isWithoutText = databaseColumn.type() == Types.ARRAY
                || databaseColumn.type() == Types.JAVA_OBJECT
                || databaseColumn.typeName().startsWith("row(");
        if (databaseTable.dialect() == Dialect.H2 && isWithoutText) {
            throw new IOException(databaseTable.name() + ": the type " + databaseColumn.typeName() + " of the column "
                    + databaseColumn.name() + " cannot be converted to JSON and back; exclude the column");
        }
    }
}
