package io.splashdam.connect.internal.parse;

import java.nio.charset.StandardCharsets;

/**
 * Finds the ends of the objects of a JSON array without parsing them. It needs no state, so reading can continue after any
 * object. A record includes the bracket or comma before its object, and the rest of its line unless another element follows. Pure.
 *
 * <pre>
 *   [{"a":1}   ,{"a":2}   ,{"a":3}]⏎
 * </pre>
 */
public final class JsonElements {
    private JsonElements() {}

    /** Returns true for the usual line of JSON, which is one record whatever it contains. It is false for UTF-16 and UTF-32. */
    public static boolean isPlainLine(byte[] bytes, int from, int to) {
        return to - from > 1
                && bytes[from] == '{'
                && bytes[from + 1] != '\n'
                && bytes[from + 1] != '\r'
                && bytes[from + 1] != 0;
    }

    /** Implements {@code RecordFormat.end}. */
    public static int end(byte[] bytes, int from, int to) {
        int start = isPlainLine(bytes, from, to) ? to : skip(" \t,[", bytes, from, to);
        if (start == to || bytes[start] != '{') {
            return LineEnds.next(bytes, from, to);
        }
        int end = objectEnd(bytes, start, to);
        if (end < 0) {
            return -1;
        }
        int comma = skip(" \t", bytes, end, to);
        int next = comma < to && bytes[comma] == ',' ? skip(" \t\r", bytes, comma + 1, to) : to;
        return next < to && bytes[next] != '\n' ? comma : LineEnds.next(bytes, end, to);
    }

    /** Returns true if the first bytes of a file begin an array of objects. */
    public static boolean beginsArray(byte[] head) {
        return visible(head).startsWith("[{");
    }

    /** Returns true if the last bytes of a file have something else than the end of an array. */
    public static boolean lacksEndOfArray(byte[] tail) {
        String text = visible(tail);
        return !text.isEmpty() && !text.endsWith("]");
    }

    /** Keeps the visible characters of ASCII. This removes whitespace, byte order marks, and the zero bytes of UTF-16. */
    private static String visible(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1).replaceAll("[^!-~]", "");
    }

    /** Returns true if a record ends before its object does. */
    public static boolean isUnclosed(byte[] record) {
        return objectEnd(record, 0, record.length) < 0;
    }

    /** Returns the index after the closing brace, or that of a line feed within a string, or -1. */
    private static int objectEnd(byte[] bytes, int from, int to) {
        int depth = 0;
        boolean isInString = false;
        boolean isEscaped = false;
        for (int at = from; at < to; at++) {
            byte b = bytes[at];
            if (isInString && b == '\n') {
                return at;
            }
            if (!isInString && b == '{') {
                depth++;
            } else if (!isInString && b == '}' && --depth == 0) {
                return at + 1;
            }
            isInString ^= b == '"' && !isEscaped;
            isEscaped = b == '\\' && !isEscaped;
        }
        return -1;
    }

    private static int skip(String characters, byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && characters.indexOf(bytes[at]) >= 0) {
            at++;
        }
        return at;
    }
}
