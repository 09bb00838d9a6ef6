package io.splashdam.console.filter;

/** Replaces the escape sequences of JSON strings, in a buffer that all parts of a filter share. */
final class Unescaper {
    private static final int UNICODE_ESCAPE_BYTES = 6;

    private byte[] buffer = {};

    static boolean hasEscapes(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] == '\\') {
                return true;
            }
        }
        return false;
    }

    /** Tests the unescaped bytes. The predicate may pass them to this method again, because they never grow. */
    boolean test(byte[] bytes, int from, int to, BytesPredicate predicate) {
        if (!hasEscapes(bytes, from, to)) {
            return predicate.test(bytes, from, to);
        }
        if (buffer.length < to - from) {
            buffer = new byte[to - from];
        }
        int size = 0;
        for (int at = from; at < to; ) {
            int character = codeUnit(bytes, at, to);
            if (character >= 0) {
                at += UNICODE_ESCAPE_BYTES;
                char low = (char) codeUnit(bytes, at, to);
                if (Character.isSurrogatePair((char) character, low)) {
                    character = Character.toCodePoint((char) character, low);
                    at += UNICODE_ESCAPE_BYTES;
                }
                size = Utf8.encode(character, buffer, size);
            } else {
                int escape = bytes[at] == '\\' && at + 1 < to ? "\"\\/bfnrt".indexOf(bytes[at + 1]) : -1;
                buffer[size++] = escape < 0 ? bytes[at] : (byte) "\"\\/\b\f\n\r\t".charAt(escape);
                at += escape < 0 ? 1 : 2;
            }
        }
        return predicate.test(buffer, 0, size);
    }

    /** Returns the value of a Unicode escape, or -1 if none begins here. */
    private static int codeUnit(byte[] bytes, int at, int to) {
        if (at + UNICODE_ESCAPE_BYTES > to || bytes[at] != '\\' || bytes[at + 1] != 'u') {
            return -1;
        }
        int unit = 0;
        for (int i = 2; i < UNICODE_ESCAPE_BYTES && unit >= 0; i++) {
            unit = unit << 4 | Character.digit(bytes[at + i] & 0xff, 16);
        }
        return unit;
    }
}
