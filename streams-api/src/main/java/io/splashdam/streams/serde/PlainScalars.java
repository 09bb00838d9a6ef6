package io.splashdam.streams.serde;

import static io.splashdam.streams.serde.PlainTokens.HIGH_BITS;
import static io.splashdam.streams.serde.PlainTokens.ONES;

/** Recognizes the numbers and words of {@link PlainTokens} in a range of bytes, which does not include quotes. Pure. */
final class PlainScalars {
    /** The result of {@link #integer} for a value that is not a plain integer. No plain integer is that large. */
    static final long NO_INTEGER = Long.MIN_VALUE;

    /** An unsigned long holds every number with so many digits. */
    private static final int MAX_INTEGER_DIGITS = 19;

    /** A double holds every integer with so many digits. */
    private static final int MAX_DIGITS_BEFORE_POINT = 15;

    private static final int MAX_DIGITS_AFTER_POINT = 25;

    /** With so many digits, no double becomes zero or infinite. */
    private static final int MAX_EXPONENT_DIGITS = 2;

    private PlainScalars() {}

    /** Returns true for a value that needs no quotes. */
    static boolean isValid(byte[] json, int from, int to) {
        return integer(json, from, to) != NO_INTEGER
                || isDecimal(json, from, to)
                || is("null", json, from, to)
                || is("true", json, from, to)
                || is("false", json, from, to);
    }

    static boolean is(String word, byte[] json, int from, int to) {
        boolean isEqual = to - from == word.length();
        for (int i = 0; isEqual && i < word.length(); i++) {
            isEqual = json[from + i] == word.charAt(i);
        }
        return isEqual;
    }

    /** Returns the integer that the value is, or else {@link #NO_INTEGER}. Converts up to eight digits at once. */
    static long integer(byte[] json, int from, int to) {
        int first = firstDigit(json, from, to);
        if (!isWholePart(json, first, to, MAX_INTEGER_DIGITS)) {
            return NO_INTEGER;
        }
        long number = 0;
        for (int at = first, count = (to - first - 1 & 7) + 1; at != to; at += count, count = Long.BYTES) {
            long digits = (PlainTokens.wordAt(json, at) ^ '0' * ONES) << Byte.SIZE * (Long.BYTES - count);
            if (((digits + (0x7f - 9) * ONES | digits) & HIGH_BITS) != 0) {
                return NO_INTEGER;
            }
            long pairs = 10 * digits + (digits >>> 8) & 0x00ff00ff00ff00ffL;
            long fours = 100 * pairs + (pairs >>> 16) & 0x0000ffff0000ffffL;
            number = 100_000_000 * number + (int) (10_000 * fours + (fours >>> 32));
        }
        if (number < 0) {
            return NO_INTEGER;
        }
        return first == from ? number : -number;
    }

    /** Returns true for a number such as {@code 12}, {@code -0.50} or {@code 1.0E7}. */
    static boolean isDecimal(byte[] json, int from, int to) {
        int first = firstDigit(json, from, to);
        int point = endOfDigits(json, first, to);
        if (!isWholePart(json, first, point, MAX_DIGITS_BEFORE_POINT)) {
            return false;
        }
        if (point == to) {
            // The sign of -0 depends on whether it is read as an integer.
            return !is("-0", json, from, to);
        }
        if (json[point] != '.') {
            return isExponent(json, point, to);
        }
        int afterFraction = endOfDigits(json, point + 1, to);
        int digits = afterFraction - point - 1;
        return digits > 0
                && digits <= MAX_DIGITS_AFTER_POINT
                && (afterFraction == to || isExponent(json, afterFraction, to));
    }

    private static boolean isExponent(byte[] json, int from, int to) {
        boolean hasSign = from + 1 < to && (json[from + 1] == '-' || json[from + 1] == '+');
        int first = from + (hasSign ? 2 : 1);
        return (json[from] == 'e' || json[from] == 'E')
                && first < to
                && to - first <= MAX_EXPONENT_DIGITS
                && endOfDigits(json, first, to) == to;
    }

    private static int firstDigit(byte[] json, int from, int to) {
        return from < to && json[from] == '-' ? from + 1 : from;
    }

    private static int endOfDigits(byte[] json, int from, int to) {
        int next = from;
        while (next < to && json[next] >= '0' && json[next] <= '9') {
            next++;
        }
        return next;
    }

    /** JSON allows no leading zeros. */
    private static boolean isWholePart(byte[] json, int from, int to, int maxDigits) {
        return to > from && to - from <= maxDigits && (json[from] != '0' || to - from == 1);
    }
}
