package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.HexFormat;

/** Checks and decodes the content of JSON strings in UTF-8. Pure. */
final class PlainText {
    /** Is returned for bytes that are not valid. */
    static final int INVALID = -1;

    /** The letters of JSON's short escapes, and at the same indexes their characters. */
    static final String ESCAPES = "\"\\bfnrt/";

    static final String ESCAPED = "\"\\\b\f\n\r\t/";

    private static final int UNICODE_ESCAPE_BYTES = 6;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private PlainText() {}

    /** Returns the index of the next quote, backslash, control character or byte beyond ASCII, or {@code to} if there is none. */
    static int nextSpecial(byte[] bytes, int from, int to) {
        int at = from;
        for (; at < to && at <= bytes.length - Long.BYTES; at += Long.BYTES) {
            long word = wordAt(bytes, at);
            // A subtraction sets the high bit of a byte that is too small. It can also set those of later bytes.
            long special = ((word - ' ' * ONES) | ((word ^ '"' * ONES) - ONES) | ((word ^ '\\' * ONES) - ONES) | word)
                    & HIGH_BITS;
            if (special != 0) {
                return Math.min(to, at + Long.numberOfTrailingZeros(special) / Byte.SIZE);
            }
        }
        while (at < to && bytes[at] >= ' ' && bytes[at] != '"' && bytes[at] != '\\') {
            at++;
        }
        return Math.min(to, at);
    }

    static long wordAt(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    /** Returns the index after a character of two to four bytes, by the rules of RFC 3629, or {@link #INVALID}. */
    static int afterCharacter(byte[] bytes, int at, int to) {
        int first = bytes[at] & 0xff;
        int end = at + (first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4);
        if (first < 0xc2 || first > 0xf4 || end > to) {
            return INVALID;
        }
        int second = bytes[at + 1] & 0xff;
        boolean isValid = second >= (first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80)
                && second <= (first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf);
        for (int i = at + 2; i < end; i++) {
            isValid &= (bytes[i] & 0xc0) == 0x80;
        }
        return isValid ? end : INVALID;
    }

    /** Returns the index after the escape at a backslash, or {@link #INVALID}. A surrogate is only valid in a pair. */
    static int afterEscape(byte[] bytes, int at, int to) {
        if (at + 1 < to && ESCAPES.indexOf(bytes[at + 1]) >= 0) {
            return at + 2;
        }
        int unit = unitAt(bytes, at, to);
        int next = at + UNICODE_ESCAPE_BYTES;
        if (unit == INVALID || !Character.isSurrogate((char) unit)) {
            return unit == INVALID ? INVALID : next;
        }
        boolean isPair = Character.isSurrogatePair((char) unit, (char) unitAt(bytes, next, to));
        return isPair ? next + UNICODE_ESCAPE_BYTES : INVALID;
    }

    private static int unitAt(byte[] bytes, int at, int to) {
        if (at + UNICODE_ESCAPE_BYTES > to || bytes[at] != '\\' || bytes[at + 1] != 'u') {
            return INVALID;
        }
        int unit = 0;
        for (int i = at + 2; i < at + UNICODE_ESCAPE_BYTES; i++) {
            if (!HexFormat.isHexDigit(bytes[i])) {
                return INVALID;
            }
            unit = 16 * unit + HexFormat.fromHexDigit(bytes[i]);
        }
        return unit;
    }

    /** Returns the text for the valid content of a string. */
    static String unescape(byte[] bytes, int from, int to) {
        var text = new StringBuilder(to - from);
        int start = from;
        int at = from;
        while (at < to) {
            if (bytes[at] != '\\') {
                at++;
                continue;
            }
            boolean isUnicode = bytes[at + 1] == 'u';
            text.append(new String(bytes, start, at - start, UTF_8))
                    .append(isUnicode ? (char) unitAt(bytes, at, to) : ESCAPED.charAt(ESCAPES.indexOf(bytes[at + 1])));
            at += isUnicode ? UNICODE_ESCAPE_BYTES : 2;
            start = at;
        }
        return text.append(new String(bytes, start, to - start, UTF_8)).toString();
    }
}
