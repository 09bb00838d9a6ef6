package io.splashdam.connect.internal.format;

import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.internal.row.PlainObject;
import io.splashdam.streams.engine.values.InstantText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.NumberInput;

/**
 * Has the results of {@link JsonValue} for the usual forms of a field, but works on its bytes ("Connectors" in
 * docs/internals/performance-notes.md). It is moved from field to field. Owned by one thread.
 */
final class UsualValue {
    /** No usual value is converted to this number. */
    private static final long NONE = Long.MIN_VALUE;

    private static final int DIGITS_OF_INT = 9;
    private static final int DIGITS_OF_LONG = 18;
    private static final int DIGITS_OF_DOUBLE = 15;

    /** The count of digits for a number with an exponent, which no type accepts. */
    private static final int TOO_MANY_DIGITS = 1 << 20;

    private final PlainObject object;
    private int field;
    private JsonToken token = JsonToken.VALUE_NULL;
    private int from;
    private int to;

    // These fields describe a number. Its digits are only valid if a long holds them.
    private int digitCount;
    private int scale;
    private long digits;

    UsualValue(PlainObject object) {
        this.object = object;
    }

    void moveTo(int index) {
        field = index;
        token = object.token(index);
        from = object.valueFrom(index);
        to = object.valueTo(index);
        if (token.isNumeric()) {
            readNumber(object.bytes());
        }
    }

    private void readNumber(byte[] json) {
        int first = json[from] == '-' ? from + 1 : from;
        int point = to;
        long number = 0;
        for (int at = first; at < to; at++) {
            if (json[at] == '.') {
                point = at;
            } else if (json[at] <= '9') {
                number = 10 * number + json[at] - '0';
            } else {
                digitCount = TOO_MANY_DIGITS;
                return;
            }
        }
        scale = Math.max(0, to - point - 1);
        digitCount = point - first + scale;
        digits = first == from ? number : -number;
    }

    boolean isNull() {
        return token == JsonToken.VALUE_NULL;
    }

    JsonValue toAny() {
        return new JsonValue(token, object.text(field));
    }

    /** Returns true only if the value {@linkplain JsonValue#suggests suggests} a type and fits it. */
    boolean isUsualFor(FieldType type) {
        return switch (type.kind()) {
            case BOOLEAN -> token.isBoolean();
            case INT -> token == JsonToken.VALUE_NUMBER_INT && digitCount <= DIGITS_OF_INT;
            case LONG -> token == JsonToken.VALUE_NUMBER_INT && digitCount <= DIGITS_OF_LONG;
            case DOUBLE -> token.isNumeric() && digitCount <= DIGITS_OF_DOUBLE;
            case DECIMAL -> isUsualDecimal(type);
            case DATE, TIMESTAMP, TIMESTAMPTZ -> time(type) != NONE;
            case TEXT -> token.isScalarValue();
            case JSON -> true;
            case FLOAT, BIGDECIMAL, BIGINTEGER, BYTES, TIME, UUID -> false;
        };
    }

    private boolean isUsualDecimal(FieldType type) {
        return token.isNumeric()
                && digitCount <= DIGITS_OF_LONG
                && scale <= type.scale()
                && digitCount - scale <= type.precision() - type.scale();
    }

    /** Sets a column to the value, which must fit its type. Returns false if the value is not usual. */
    boolean convert(FieldType type, RowValues row, int column) {
        return switch (type.kind()) {
            case BOOLEAN -> token.isBoolean() && setInteger(row, column, token == JsonToken.VALUE_TRUE ? 1 : 0);
            case INT, LONG -> isUsualFor(type) && setInteger(row, column, digits);
            case DATE, TIMESTAMP, TIMESTAMPTZ -> setInteger(row, column, time(type));
            case DOUBLE -> token.isNumeric() && setDouble(row, column);
            case DECIMAL -> isUsualDecimal(type) && setDecimal(type, row, column);
            case TEXT -> copyText(row, column);
            case JSON -> token != JsonToken.VALUE_STRING && copyText(row, column);
            case FLOAT, BIGDECIMAL, BIGINTEGER, BYTES, TIME, UUID -> false;
        };
    }

    /** Sets a column to the text of the value. Returns false if that is empty or has escapes. */
    boolean copyText(RowValues row, int column) {
        if (from == to || object.hasEscapes(field)) {
            return false;
        }
        row.setBytes(column, object.bytes(), from, to);
        return true;
    }

    private static boolean setInteger(RowValues row, int column, long number) {
        if (number != NONE) {
            row.setInteger(column, number);
        }
        return number != NONE;
    }

    /** The quotient of two exact doubles is the nearest one. Only the text has the sign of a zero. */
    private boolean setDouble(RowValues row, int column) {
        boolean isExact = digitCount <= DIGITS_OF_DOUBLE && digits != 0;
        row.setFraction(
                column,
                isExact
                        ? digits / (double) Math.powExact(10L, scale)
                        : NumberInput.parseDouble(object.text(field), true));
        return true;
    }

    private boolean setDecimal(FieldType type, RowValues row, int column) {
        row.set(column, BigDecimal.valueOf(digits, scale).setScale(type.scale()));
        return true;
    }

    private long time(FieldType type) {
        if (token != JsonToken.VALUE_STRING) {
            return NONE;
        }
        byte[] json = object.bytes();
        try {
            if (type.kind() == FieldType.Kind.DATE) {
                return InstantText.parseUsualDate(json, from, to - from) instanceof LocalDate day
                        ? day.toEpochDay()
                        : NONE;
            }
            Instant time = type.kind() == FieldType.Kind.TIMESTAMP
                    ? InstantText.parseUsualWithoutZone(json, from, to - from)
                    : InstantText.parseUsual(json, from, to - from);
            return time != null && JsonValue.units(time, type) instanceof Long units ? units : NONE;
        } catch (DateTimeException | ArithmeticException e) {
            return NONE;
        }
    }
}
