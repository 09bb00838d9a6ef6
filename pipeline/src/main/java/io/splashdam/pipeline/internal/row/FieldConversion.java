package io.splashdam.pipeline.internal.row;

import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.internal.row.JsonRow.Literal;
import io.splashdam.pipeline.internal.row.JsonRow.Nested;
import io.splashdam.pipeline.internal.row.RowClass.Field;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.JsonStringEncoder;

/** Gives the values of one field the form of its class. Owned by the thread of a sink. */
final class FieldConversion {
    private static final int MAX_CHARS_SHOWN = 60;
    private static final int MAX_KNOWN_VALUES = 1024;
    private static final int MAX_KNOWN_CHARS = 64;
    private static final int SAFE_DIGITS_OF_INT = 9;
    private static final int SAFE_DIGITS_OF_LONG = 18;
    private static final Pattern NESTED = Pattern.compile("[\\[{]");

    private final Field field;
    private final Kind kind;
    private final boolean isString;

    /** The number of digits that cannot exceed the field if that is an int or a long, and otherwise 0. */
    private final int safeDigits;

    /** Rows often have the same constants, and Jackson then converts each of them once. */
    private final Map<Object, Object> known = new HashMap<>();

    FieldConversion(Field field) {
        this.field = field;
        this.kind = field.type().kind();
        this.isString = field.javaType().hasRawClass(String.class);
        boolean isInt =
                field.javaType().hasRawClass(int.class) || field.javaType().hasRawClass(Integer.class);
        this.safeDigits = kind == Kind.LONG ? SAFE_DIGITS_OF_LONG : isInt ? SAFE_DIGITS_OF_INT : 0;
    }

    /** Returns true if {@link #convert} would not change a value. It may also return false for such a value. */
    boolean keeps(PlainObject object, int index) {
        JsonToken token = object.token(index);
        return hasItsForm(token) || field.usualForm().isFormOf(object, index, token);
    }

    private boolean hasItsForm(JsonToken token) {
        if (token == JsonToken.VALUE_NULL || token.isStructStart()) {
            return true;
        }
        return switch (kind) {
            case BOOLEAN -> token.isBoolean();
            // pandas writes 5.0, which PostgreSQL does not accept as an integer.
            case INT, LONG, BIGINTEGER -> token == JsonToken.VALUE_NUMBER_INT;
            case BIGDECIMAL -> token.isNumeric();
            default -> isString && token == JsonToken.VALUE_STRING;
        };
    }

    /** Converts a value of {@link JsonRow}. Returns another one, or a literal with any JSON. */
    @Nullable
    Object convert(String name, @Nullable Object value) throws BadRowException {
        if (value == null || hasItsForm(tokenOf(value))) {
            return value;
        }
        if (value instanceof String text && isShortInteger(text)) {
            return new Literal(text);
        }
        Object result = known.get(value);
        if (result == null) {
            result = convertWithJackson(name, value);
            if (known.size() == MAX_KNOWN_VALUES) {
                known.clear();
            }
            if (value.toString().length() <= MAX_KNOWN_CHARS) {
                known.put(value, result);
            }
        }
        return result;
    }

    private static JsonToken tokenOf(Object value) {
        return switch (value) {
            case Literal literal when literal.isBoolean() -> JsonToken.VALUE_TRUE;
            case Literal(String text) ->
                hasOnlyDigits(text, text.startsWith("-") ? 1 : 0)
                        ? JsonToken.VALUE_NUMBER_INT
                        : JsonToken.VALUE_NUMBER_FLOAT;
            case Nested _ -> JsonToken.START_OBJECT;
            default -> JsonToken.VALUE_STRING;
        };
    }

    /** Returns true for digits without a leading zero that are too few to exceed the field. */
    private boolean isShortInteger(String text) {
        return !text.isEmpty()
                && text.length() <= safeDigits
                && (text.length() == 1 || text.charAt(0) != '0')
                && hasOnlyDigits(text, 0);
    }

    private static boolean hasOnlyDigits(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private Object convertWithJackson(String name, Object value) throws BadRowException {
        String json = jsonOf(value);
        try {
            boolean containsJson =
                    kind == Kind.JSON && NESTED.matcher(value.toString()).lookingAt();
            Object read = field.reader().readValue(containsJson ? value.toString() : json);
            return read instanceof byte[] bytes
                    ? "\\x" + HexFormat.of().formatHex(bytes)
                    : new Literal(field.writer().writeValueAsString(read));
        } catch (JacksonException e) {
            String shown = json.length() <= MAX_CHARS_SHOWN ? json : json.substring(0, MAX_CHARS_SHOWN) + "…";
            throw new BadRowException("the field " + name + " has " + shown + ", which is no "
                    + field.javaType().getRawClass().getSimpleName()
                    + "; correct the value, or the class of the field");
        }
    }

    /** Returns the JSON of a value of {@link JsonRow}. */
    static String jsonOf(@Nullable Object value) {
        if (value instanceof String text) {
            var json = new StringBuilder(text.length() + 2).append('"');
            JsonStringEncoder.getInstance().quoteAsString(text, json);
            return json.append('"').toString();
        }
        return String.valueOf(value);
    }
}
