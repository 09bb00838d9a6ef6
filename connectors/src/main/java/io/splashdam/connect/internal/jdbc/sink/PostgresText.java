package io.splashdam.connect.internal.jdbc.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.jdbc.sql.BinaryText;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.pipeline.internal.row.JsonRow.Literal;
import io.splashdam.pipeline.internal.row.JsonRow.Nested;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Converts the values of JSON whose text PostgreSQL does not read: arrays, remote years, and Debezium's forms
 * (docs/internals/design/databases.md).
 */
final class PostgresText {
    /** A year of ISO 8601 with a sign, or the year 0, which is 1 BC. */
    private static final Pattern REMOTE_YEAR = Pattern.compile("([+-]\\d{4,10}|0000)(-\\d\\d-.*)");

    /** A time other than midnight. */
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d[T ](?=\\d\\d:)[0:.]*[1-9]");

    /** An offset other than that of UTC. */
    private static final Pattern OFFSET = Pattern.compile(":[\\d.]+ ?[+-][0:]*[1-9]");

    /** The calendar of PostgreSQL begins in November 4714 BC. */
    private static final int MIN_YEAR = -4713;

    private static final int MAX_YEAR_OF_TIMESTAMP = 294_276;
    private static final int MAX_YEAR_OF_DATE = 5_874_897;

    private static final int WKB_LINE_STRING = 2;
    private static final int WKB_POLYGON = 3;

    private PostgresText() {}

    /**
     * Returns a value whose {@code toString} is input for the type of a column.
     *
     * @param kind the type of the field according to its schema, if it has one
     */
    static Object of(SinkColumn column, Object value, @Nullable Kind kind) throws BadRowException {
        String type = column.column().typeName();
        int code = column.column().type();
        checkCharacters(column, value.toString());
        if (kind == Kind.JSON && value instanceof String text && (type.equals("json") || type.equals("jsonb"))) {
            // A text of a union is a JSON string, and not a document.
            return '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
        }
        if (kind == Kind.BYTES && !column.column().isBinary() && code != Types.VARCHAR && code != Types.CHAR) {
            return textOfUnknownType(column, value);
        }
        // The name of an array's type is that of its elements after an underscore.
        return code == Types.ARRAY && value instanceof Nested array && isArray(array)
                ? array(column, type.substring(1), array)
                : scalar(column, type, value);
    }

    /** The error of PostgreSQL would name the number of a parameter instead of the column. */
    private static void checkCharacters(SinkColumn column, String text) throws BadRowException {
        boolean isEscaped = column.column().typeName().equals("jsonb")
                && text.replace("\\\\", "").contains("\\u0000");
        if (isEscaped || text.indexOf('\0') >= 0) {
            throw column.mismatch(text, "PostgreSQL cannot store the character 0x00; remove it, or write bytes");
        }
    }

    /** With {@code include.unknown.datatypes}, Debezium passes on the text of a type as bytes. */
    private static String textOfUnknownType(SinkColumn column, Object hex) throws BadRowException {
        byte[] bytes = BinaryText.bytes(hex);
        String text = new String(bytes, UTF_8);
        if (!Arrays.equals(text.getBytes(UTF_8), bytes)) {
            throw column.mismatch(hex, "these bytes are not a text; use a column of the type bytea");
        }
        return text;
    }

    private static boolean isArray(Nested value) {
        return value.text().startsWith("[");
    }

    private static String array(SinkColumn column, String type, Nested array) throws BadRowException {
        StringJoiner text = new StringJoiner(type.equals("box") ? ";" : ",", "{", "}");
        for (Object element : JsonRow.elements(array)) {
            if (element == null) {
                text.add("NULL");
            } else if (element instanceof Nested inner && isArray(inner) && !type.startsWith("json")) {
                text.add(array(column, type, inner));
            } else {
                String scalar = scalar(column, type, element).toString();
                text.add('"' + scalar.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
            }
        }
        return text.toString();
    }

    private static Object scalar(SinkColumn column, String type, Object value) throws BadRowException {
        switch (type) {
            case "bytea" -> column.checkBytes(value);
            case "time", "timetz", "interval" -> column.checkTime(value);
            case "date", "timestamp", "timestamptz" -> {
                column.checkTime(value);
                if (type.equals("date") && TIME_OF_DAY.matcher(value.toString()).find()) {
                    throw column.mismatch(value, "it would lose its time; use a column of the type timestamptz");
                } else if (type.equals("timestamp")
                        && OFFSET.matcher(value.toString()).find()) {
                    throw column.mismatch(value, "it would lose its offset; use a column of the type timestamptz");
                }
                return withEra(column, type, value.toString());
            }
            case "numeric" -> {
                return value.equals("POSITIVE_INFINITY")
                        ? "Infinity"
                        : value.equals("NEGATIVE_INFINITY") ? "-Infinity" : value;
            }
            case "bit", "varbit" -> {
                if (BinaryText.isHex(value)) {
                    throw column.mismatch(
                            value,
                            "the number of bits is unknown; read this table with the source jdbc instead of Debezium");
                }
                return value instanceof Literal bit && bit.isBoolean()
                        ? bit.text().equals("true") ? "1" : "0"
                        : value;
            }
            case "point", "line", "circle", "lseg", "box", "path", "polygon" -> {
                return value instanceof Nested shape && !isArray(shape) ? shape(column, type, shape) : value;
            }
            case "geometry", "geography" -> {
                if (value instanceof Nested shape && shape.text().contains("\"wkb\"")) {
                    throw column.mismatch(
                            value,
                            "use Debezium's own sink, io.debezium.connector.jdbc.JdbcSinkConnector, for PostGIS");
                }
            }
            default -> {}
        }
        return value;
    }

    /** Converts {@code -0043-03-15} to {@code 0044-03-15 BC}, and {@code +12000-01-01} to {@code 12000-01-01}. */
    private static String withEra(SinkColumn column, String type, String iso) throws BadRowException {
        Matcher date = iso.isEmpty() || iso.charAt(0) > '0' ? null : REMOTE_YEAR.matcher(iso);
        if (date == null || !date.matches()) {
            return iso;
        }
        long year = Long.parseLong(date.group(1));
        if (year < MIN_YEAR || year > (type.equals("date") ? MAX_YEAR_OF_DATE : MAX_YEAR_OF_TIMESTAMP)) {
            throw column.mismatch(iso, "its year is out of range; write null, or use a column of the type text");
        }
        return String.format(Locale.ROOT, year > 0 ? "%04d%s" : "%04d%s BC", year > 0 ? year : 1 - year, date.group(2));
    }

    /** Converts a record of Debezium. The database refuses the text {@code null} of a missing field. */
    private static String shape(SinkColumn column, String type, Nested shape) throws BadRowException {
        Map<String, @Nullable Object> fields = new HashMap<>();
        JsonRow.forEachField(shape.text().getBytes(UTF_8), fields::put);
        if (type.equals("point")) {
            return "(" + fields.get("x") + "," + fields.get("y") + ")";
        } else if (type.equals("line")) {
            return "{" + fields.get("a") + "," + fields.get("b") + "," + fields.get("c") + "}";
        } else if (type.equals("circle") && fields.get("center") instanceof Nested center) {
            return "<" + shape(column, "point", center) + "," + fields.get("radius") + ">";
        }
        List<String> points = points(fields.get("wkb"));
        if (points.isEmpty() || (type.equals("box") && points.size() != 4)) {
            throw column.mismatch(shape, "write the text that PostgreSQL has for this type");
        }
        String text = String.join(",", type.equals("box") ? List.of(points.get(0), points.get(2)) : points);
        boolean isOpen = String.valueOf(fields.get("extensions")).contains("\"closed\":\"false\"");
        return isOpen ? "[" + text + "]" : "(" + text + ")";
    }

    /** Returns the points of a line string, or the corners of a polygon, in Well-Known Binary. Returns none for anything else. */
    private static List<String> points(@Nullable Object hex) {
        ByteBuffer wkb = ByteBuffer.wrap(hex != null && BinaryText.isHex(hex) ? BinaryText.bytes(hex) : new byte[0]);
        List<String> points = new ArrayList<>();
        if (wkb.remaining() > 16) {
            int kind = wkb.order(wkb.get() == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN)
                    .getInt();
            boolean isRing = kind == WKB_POLYGON && wkb.getInt() == 1;
            if ((isRing || kind == WKB_LINE_STRING) && wkb.getInt() * 16L == wkb.remaining()) {
                // A ring repeats its first point at its end.
                while (wkb.remaining() > (isRing ? 16 : 0)) {
                    points.add("(" + wkb.getDouble() + "," + wkb.getDouble() + ")");
                }
            }
        }
        return points;
    }
}
