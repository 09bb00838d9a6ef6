package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tokens of plain JSON: names without escapes, texts, short numbers, {@code true}, {@code false} and
 * {@code null}. A method returns false at anything else, whether it is valid JSON or not. Owned by one thread.
 */
final class PlainJsonCursor {
    /** The result of {@link #integer} for a value that is not a plain integer. No plain integer is that large. */
    static final long NO_INTEGER = Long.MIN_VALUE;

    /** An unsigned long holds every number with so many digits. */
    private static final int MAX_INTEGER_DIGITS = 19;

    /** A double holds every integer with so many digits. */
    private static final int MAX_DIGITS_BEFORE_POINT = 15;

    private static final int MAX_DIGITS_AFTER_POINT = 25;

    /** With so many digits, no double becomes zero or infinite. */
    private static final int MAX_EXPONENT_DIGITS = 2;

    private static final int MAX_SKIPPED_DEPTH = 16;
    private static final int SHORT_NAME_BYTES = 2 * Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final byte[] bytes;
    private final int end;
    private int at;

    // These fields describe the last value. Its range does not include quotes.
    private int valueAt;
    private int valueEnd;
    private boolean isText;
    private boolean isAscii;
    private boolean hasEscapes;
    private long unquotedInteger;

    /** Holds a name with its quotes and its colon. The first 16 bytes are compared as two numbers (KeyBytesBenchmark). */
    static final class Name {
        private final byte[] bytes;
        private final long low;
        private final long high;
        private final long lowMask;
        private final long highMask;

        Name(String text) {
            bytes = ('"' + text + "\":").getBytes(UTF_8);
            byte[] padded = Arrays.copyOf(bytes, SHORT_NAME_BYTES);
            low = (long) LONG.get(padded, 0);
            high = (long) LONG.get(padded, Long.BYTES);
            Arrays.fill(padded, 0, Math.min(bytes.length, padded.length), (byte) -1);
            lowMask = (long) LONG.get(padded, 0);
            highMask = (long) LONG.get(padded, Long.BYTES);
        }

        private boolean isAt(byte[] json, int at) {
            if (bytes.length > SHORT_NAME_BYTES || at > json.length - SHORT_NAME_BYTES) {
                return Arrays.equals(json, at, at + bytes.length, bytes, 0, bytes.length);
            }
            return ((long) LONG.get(json, at) & lowMask) == low
                    && ((long) LONG.get(json, at + Long.BYTES) & highMask) == high;
        }
    }

    PlainJsonCursor(byte[] bytes, int at, int length) {
        this.bytes = bytes;
        this.at = at;
        this.end = at + length;
    }

    /** Skips a brace, a bracket, a colon or a comma, and the white space around it. */
    boolean skip(char separator) {
        if (!isAt(separator)) {
            skipWithSpaces(0);
            if (!isAt(separator)) {
                return false;
            }
        }
        skipWithSpaces(1);
        return true;
    }

    private boolean isAt(char character) {
        return at < end && bytes[at] == character;
    }

    private void skipWithSpaces(int length) {
        at += length;
        while (at < end && isSpace(bytes[at])) {
            at++;
        }
    }

    private static boolean isSpace(byte next) {
        return next <= ' ' && (next == ' ' || next == '\n' || next == '\r' || next == '\t');
    }

    /** Skips a name and the spaces after its colon, if it comes next. */
    boolean skip(Name name) {
        if (end - at < name.bytes.length || !name.isAt(bytes, at)) {
            return false;
        }
        skipWithSpaces(name.bytes.length);
        return true;
    }

    /** Returns true if an object or an array comes next. */
    boolean isAtStructure() {
        return at < end && (bytes[at] == '{' || bytes[at] == '[');
    }

    /** Skips a value of any kind. */
    boolean skipValue() {
        return isAtStructure() ? skipStructure(MAX_SKIPPED_DEPTH) : next();
    }

    private boolean skipStructure(int maxDepth) {
        boolean isObject = bytes[at] == '{';
        char closing = isObject ? '}' : ']';
        skip(isObject ? '{' : '[');
        if (skip(closing)) {
            return true;
        }
        do {
            if (isObject && !nextName()) {
                return false;
            }
            if (isAtStructure() ? maxDepth == 1 || !skipStructure(maxDepth - 1) : !next()) {
                return false;
            }
        } while (skip(','));
        return skip(closing);
    }

    boolean isAtEnd() {
        return at == end;
    }

    /** Reads a name, which {@link #text} then returns, and its colon. */
    boolean nextName() {
        return next() && isText && !hasEscapes && skip(':');
    }

    /** Reads a scalar, which the other methods then describe. */
    boolean next() {
        isText = isAt('"');
        hasEscapes = false;
        return isText ? nextText() : nextWord();
    }

    private boolean nextText() {
        int allBits = 0;
        for (int i = endOfOrdinary(at + 1); i < end; i++) {
            int next = bytes[i] & 0xff;
            if (next == '"') {
                valueAt = at + 1;
                valueEnd = i;
                at = i + 1;
                isAscii = allBits < 0x80;
                // Jackson has its own rules for malformed UTF-8, which the JDK replaces by this character.
                return isAscii || text().indexOf('\uFFFD') < 0;
            }
            if (next == '\\') {
                hasEscapes = true;
                if (!JsonEscapes.isValid(bytes, ++i, end)) {
                    return false;
                }
            } else if (next < ' ') {
                return false;
            }
            allBits |= next;
        }
        return false;
    }

    /** Skips ASCII other than quotes, backslashes and control characters, eight bytes at a time. It may stop early. */
    private int endOfOrdinary(int from) {
        int next = from;
        for (; next < end && next <= bytes.length - Long.BYTES; next += Long.BYTES) {
            long word = (long) LONG.get(bytes, next);
            // A subtraction sets the high bit of a byte that is too small. It can also set those of later bytes.
            long special = ((word - ' ' * ONES) | ((word ^ '"' * ONES) - ONES) | ((word ^ '\\' * ONES) - ONES) | word)
                    & HIGH_BITS;
            if (special != 0) {
                return next + Long.numberOfTrailingZeros(special) / Byte.SIZE;
            }
        }
        return next;
    }

    private boolean nextWord() {
        valueAt = at;
        while (at < end && bytes[at] > ' ' && bytes[at] != ',' && bytes[at] != '}' && bytes[at] != ']') {
            at++;
        }
        valueEnd = at;
        isAscii = true;
        unquotedInteger = parseInteger();
        return unquotedInteger != NO_INTEGER || isDecimal() || is("null") || is("true") || is("false");
    }

    boolean isText() {
        return isText;
    }

    boolean isNull() {
        return !isText && bytes[valueAt] == 'n';
    }

    /** Compares the value with a word, with or without quotes. */
    boolean is(String word) {
        if (valueEnd - valueAt != word.length()) {
            return false;
        }
        for (int i = 0; i < word.length(); i++) {
            if (bytes[valueAt + i] != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    String text() {
        String raw = new String(bytes, valueAt, valueEnd - valueAt, isAscii ? ISO_8859_1 : UTF_8);
        return hasEscapes ? JsonEscapes.replace(raw) : raw;
    }

    /** Returns null unless the value has the usual form of an instant. Throws a {@code DateTimeException} if its day does not exist. */
    @Nullable
    Instant instant() {
        return IsoTimes.usualInstant(bytes, valueAt, valueEnd - valueAt);
    }

    /** Returns the integer that the value is, with or without quotes, or else {@link #NO_INTEGER}. */
    long integer() {
        return isText ? parseInteger() : unquotedInteger;
    }

    private long parseInteger() {
        int first = firstDigit();
        if (!isWholePart(first, valueEnd, MAX_INTEGER_DIGITS)) {
            return NO_INTEGER;
        }
        long number = 0;
        for (int i = first; i < valueEnd; i++) {
            int digit = bytes[i] - '0';
            if (digit < 0 || digit > 9) {
                return NO_INTEGER;
            }
            number = 10 * number + digit;
        }
        if (number < 0) {
            return NO_INTEGER;
        }
        return first == valueAt ? number : -number;
    }

    /** Returns true for a number such as {@code 12}, {@code -0.50} or {@code 1.0E7}, with or without quotes. */
    boolean isDecimal() {
        int first = firstDigit();
        int point = endOfDigits(first);
        if (!isWholePart(first, point, MAX_DIGITS_BEFORE_POINT)) {
            return false;
        }
        if (point == valueEnd) {
            // The sign of -0 depends on whether it is read as an integer.
            return !is("-0");
        }
        if (bytes[point] != '.') {
            return isExponent(point);
        }
        int afterFraction = endOfDigits(point + 1);
        int digits = afterFraction - point - 1;
        return digits > 0
                && digits <= MAX_DIGITS_AFTER_POINT
                && (afterFraction == valueEnd || isExponent(afterFraction));
    }

    /** Returns true if the rest of the value is an exponent. */
    private boolean isExponent(int from) {
        boolean hasSign = from + 1 < valueEnd && (bytes[from + 1] == '-' || bytes[from + 1] == '+');
        int first = from + (hasSign ? 2 : 1);
        return (bytes[from] == 'e' || bytes[from] == 'E')
                && first < valueEnd
                && valueEnd - first <= MAX_EXPONENT_DIGITS
                && endOfDigits(first) == valueEnd;
    }

    private int firstDigit() {
        return valueAt < valueEnd && bytes[valueAt] == '-' ? valueAt + 1 : valueAt;
    }

    private int endOfDigits(int from) {
        int next = from;
        while (next < valueEnd && bytes[next] >= '0' && bytes[next] <= '9') {
            next++;
        }
        return next;
    }

    /** JSON allows no leading zeros. */
    private boolean isWholePart(int from, int to, int maxDigits) {
        return to - from == 1 || (to > from && to - from <= maxDigits && bytes[from] != '0');
    }
}
