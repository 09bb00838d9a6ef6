package io.splashdam.pipeline.connector;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type of a field of a record whose value is a JSON object. Every field may be null.
 *
 * @param precision the number of digits of a decimal; 0 if it has no limit, and for all other kinds
 * @param scale the digits after the point: of a decimal with a precision, or of the seconds of a time or timestamp
 */
public record FieldType(Kind kind, int precision, int scale) {
    private static final Pattern NAME = Pattern.compile("([a-z]+)(?:\\((\\d{1,4})(?:,(\\d{1,4}))?\\))?");

    /** The kinds of values, and their forms in JSON. */
    public enum Kind {
        BOOLEAN,
        /** An integer of 32 bits. */
        INT,
        /** An integer of 64 bits. */
        LONG,
        /** A number, or one of the strings {@code NaN}, {@code Infinity} and {@code -Infinity}. */
        FLOAT,
        /** Has the forms of {@link #FLOAT}. */
        DOUBLE,
        DECIMAL,
        /** A number with any digits, all of which a target has to keep. */
        BIGDECIMAL,
        /** An integer of any size. */
        BIGINTEGER,
        /** A string. An unknown value of a Protobuf enum is a number. */
        TEXT,
        /** A string with hexadecimal digits after {@code \x}. */
        BYTES,
        /** A string in ISO 8601, like the next three kinds. Seconds may be left out if they are zero. */
        DATE,
        TIME,
        /** A date and a time without a zone. */
        TIMESTAMP,
        /** An instant: a date and a time with {@code Z} or an offset. */
        TIMESTAMPTZ,
        UUID,
        /** Any value, such as an object or an array. */
        JSON;

        private boolean hasSeconds() {
            return this == TIME || this == TIMESTAMP || this == TIMESTAMPTZ;
        }
    }

    /** Returns a type without further limits. Times and timestamps have microseconds. */
    public static FieldType of(Kind kind) {
        return new FieldType(kind, 0, kind.hasSeconds() ? 6 : 0);
    }

    /**
     * Returns the type with a name such as {@code long}, {@code decimal}, {@code decimal(10,2)} or {@code timestamp(9)}.
     *
     * @throws IllegalArgumentException if there is no such type
     */
    public static FieldType parse(String name) {
        Matcher parts = NAME.matcher(name.replace(" ", "").toLowerCase(Locale.ROOT));
        for (Kind kind : Kind.values()) {
            if (parts.matches() && kind.name().equalsIgnoreCase(parts.group(1))) {
                if (parts.group(2) == null) {
                    return of(kind);
                }
                int first = Integer.parseInt(parts.group(2));
                int second = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
                if (kind == Kind.DECIMAL && first > 0 && second <= first) {
                    return new FieldType(kind, first, second);
                } else if (kind.hasSeconds() && first <= 9 && parts.group(3) == null) {
                    return new FieldType(kind, 0, first);
                }
            }
        }
        throw new IllegalArgumentException("'" + name + "' is not a type: expected decimal(PRECISION,SCALE) or one of "
                + Arrays.toString(Kind.values()).toLowerCase(Locale.ROOT));
    }

    /** Returns the name that {@link #parse} accepts. */
    @Override
    public String toString() {
        String name = kind.name().toLowerCase(Locale.ROOT);
        return equals(of(kind)) ? name : name + "(" + (kind == Kind.DECIMAL ? precision + "," : "") + scale + ")";
    }
}
