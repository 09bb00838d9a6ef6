package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Finds the tokens of plain JSON: names without escapes, texts, short numbers, {@code true}, {@code false} and
 * {@code null}. A method takes the position of a token and the end of the JSON, and returns the position after the token.
 * At anything else, whether it is valid JSON or not, it returns {@link #NOT_PLAIN}. Pure.
 */
final class PlainTokens {
    /** This position is after the end of any JSON, so each method that receives it returns it again. */
    static final int NOT_PLAIN = Integer.MAX_VALUE;

    static final long ONES = 0x0101010101010101L;
    static final long HIGH_BITS = 0x8080808080808080L;

    private static final int MAX_SKIPPED_DEPTH = 16;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private PlainTokens() {}

    /** Holds a name with its quotes and its colon. The first 16 bytes are compared as two numbers (KeyBytesBenchmark). */
    static final class Name {
        private static final int SHORT_BYTES = 2 * Long.BYTES;

        final String text;

        /** The index of the component that has this name, or -1. */
        final int component;

        private final byte[] bytes;
        private final int length;
        private final long low;
        private final long high;
        private final long lowMask;
        private final long highMask;

        Name(String text, int component) {
            this.text = text;
            this.component = component;
            bytes = ('"' + text + "\":").getBytes(UTF_8);
            length = bytes.length;
            byte[] padded = Arrays.copyOf(bytes, SHORT_BYTES);
            low = (long) LONG.get(padded, 0);
            high = (long) LONG.get(padded, Long.BYTES);
            lowMask = mask(length);
            highMask = mask(length - Long.BYTES);
        }

        /** Skips this name and its colon. */
        int after(byte[] json, int at, int end) {
            boolean isThere = length <= end - at
                    && (wordAt(json, at) & lowMask) == low
                    && (wordAt(json, at + Long.BYTES) & highMask) == high
                    && (length <= SHORT_BYTES || Arrays.equals(json, at, at + length, bytes, 0, length));
            return isThere ? at + length : NOT_PLAIN;
        }
    }

    /** Returns the next eight bytes with the first one in the lowest bits, and with zeros for those after the array. */
    static long wordAt(byte[] bytes, int at) {
        return at <= bytes.length - Long.BYTES ? (long) LONG.get(bytes, at) : lastWord(bytes, at);
    }

    private static long lastWord(byte[] bytes, int at) {
        if (bytes.length < Long.BYTES) {
            return wordAt(Arrays.copyOf(bytes, Long.BYTES), at);
        }
        int last = bytes.length - Long.BYTES;
        return (long) LONG.get(bytes, last) >>> Byte.SIZE * (at - last) & mask(bytes.length - at);
    }

    /** Returns the bits of the first bytes of a word. Their number may be negative, or more than eight. */
    static long mask(int bytes) {
        // There are two shifts, because a single shift by 64 bits has no effect.
        int half = Byte.SIZE / 2 * Math.max(0, Math.min(bytes, Long.BYTES));
        return ~(-1L << half << half);
    }

    static boolean isAt(char character, byte[] json, int at, int end) {
        return at < end && json[at] == character;
    }

    /** Skips white space, and then a brace, a bracket, a colon or a comma. */
    static int after(char separator, byte[] json, int at, int end) {
        int next = afterSpaces(json, at, end);
        return isAt(separator, json, next, end) ? next + 1 : NOT_PLAIN;
    }

    static int afterSpaces(byte[] json, int at, int end) {
        return at < end && json[at] <= ' ' ? afterSomeSpaces(json, at, end) : at;
    }

    private static int afterSomeSpaces(byte[] json, int at, int end) {
        int next = at;
        while (next < end && (json[next] == ' ' || json[next] == '\n' || json[next] == '\r' || json[next] == '\t')) {
            next++;
        }
        return next;
    }

    /** Skips white space and a value of any kind. */
    static int afterValue(byte[] json, int at, int end) {
        return isAt('"', json, at, end) ? afterText(json, at, end) : afterValue(json, at, end, MAX_SKIPPED_DEPTH);
    }

    private static int afterValue(byte[] json, int from, int end, int maxDepth) {
        int at = afterSpaces(json, from, end);
        if (at >= end) {
            return NOT_PLAIN;
        } else if (json[at] == '"') {
            return afterText(json, at, end);
        } else if (json[at] == '{' || json[at] == '[') {
            return maxDepth == 0 ? NOT_PLAIN : afterStructure(json, at, end, maxDepth);
        }
        int to = afterWord(json, at, end);
        return PlainScalars.isValid(json, at, to) ? to : NOT_PLAIN;
    }

    private static int afterStructure(byte[] json, int from, int end, int maxDepth) {
        boolean isObject = json[from] == '{';
        char closing = isObject ? '}' : ']';
        int at = from + 1;
        for (int next = after(closing, json, at, end) == NOT_PLAIN ? at : NOT_PLAIN;
                next != NOT_PLAIN;
                next = after(',', json, at, end)) {
            int value = isObject ? after(':', json, afterName(json, afterSpaces(json, next, end), end), end) : next;
            at = afterValue(json, value, end, maxDepth - 1);
        }
        return after(closing, json, at, end);
    }

    /** Skips a text without escapes. */
    static int afterName(byte[] json, int at, int end) {
        int to = isAt('"', json, at, end) ? afterText(json, at, end) : NOT_PLAIN;
        for (int i = at; to != NOT_PLAIN && i < to; i++) {
            to = json[i] == '\\' ? NOT_PLAIN : to;
        }
        return to;
    }

    /** Skips a text. The caller has seen its first quote. */
    static int afterText(byte[] json, int at, int end) {
        int next = at + 1;
        long special;
        while ((special = specialBits(wordAt(json, next))) == 0) {
            next += Long.BYTES;
        }
        next += Long.numberOfTrailingZeros(special) >>> 3;
        return isAt('"', json, next, end) ? next + 1 : afterUnusualText(json, at, next, end);
    }

    /** Sets the high bit of the first quote, backslash, control character or byte beyond ASCII, and maybe of later bytes. */
    private static long specialBits(long word) {
        // A subtraction sets the high bit of a byte that is too small. The quote is 32 if its second bit is flipped.
        return (((word ^ 2 * ONES) - 33 * ONES) | ((word ^ '\\' * ONES) - ONES) | word) & HIGH_BITS;
    }

    /** @param from the position of the first special byte */
    private static int afterUnusualText(byte[] json, int at, int from, int end) {
        int allBits = 0;
        for (int i = from; i < end; i++) {
            int next = json[i] & 0xff;
            if (next == '"') {
                // Jackson has its own rules for malformed UTF-8, which the JDK replaces by this character.
                return allBits < 0x80 || text(json, at + 1, i).indexOf('\uFFFD') < 0 ? i + 1 : NOT_PLAIN;
            }
            if (next < ' ' || (next == '\\' && !JsonEscapes.isValid(json, ++i, end))) {
                break;
            }
            allBits |= next;
        }
        return NOT_PLAIN;
    }

    /** Skips what may be a scalar without quotes. {@link PlainScalars} checks it. */
    static int afterWord(byte[] json, int at, int end) {
        int next = at;
        while (next < end && json[next] > ' ' && json[next] != ',' && json[next] != '}' && json[next] != ']') {
            next++;
        }
        return next;
    }

    /** Returns the content of a scalar that has been skipped. The range does not include quotes. */
    static String text(byte[] json, int from, int to) {
        String raw = new String(json, from, to - from, UTF_8);
        return raw.indexOf('\\') < 0 ? raw : JsonEscapes.replace(raw);
    }
}
