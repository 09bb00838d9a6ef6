package io.splashdam.streams.serde;

import java.util.HexFormat;

/** Reads the escape sequences in the texts of JSON. */
final class JsonEscapes {
    private static final String LETTERS = "\"\\/bfnrt";
    private static final String CHARACTERS = "\"\\/\b\f\n\r\t";
    private static final int HEX_DIGITS = 4;

    private JsonEscapes() {}

    /** @param at the position after a backslash */
    static boolean isValid(byte[] json, int at, int end) {
        if (at == end || json[at] != 'u') {
            return at < end && LETTERS.indexOf(json[at]) >= 0;
        }
        for (int i = at + 1; i <= at + HEX_DIGITS; i++) {
            if (i == end || !HexFormat.isHexDigit(json[i])) {
                return false;
            }
        }
        return true;
    }

    /** Replaces each sequence by its character. All sequences must be valid. */
    static String replace(String raw) {
        var text = new StringBuilder(raw.length());
        int from = 0;
        for (int backslash = raw.indexOf('\\'); backslash >= 0; backslash = raw.indexOf('\\', from)) {
            text.append(raw, from, backslash);
            char letter = raw.charAt(backslash + 1);
            from = backslash + 2;
            if (letter == 'u') {
                text.append((char) HexFormat.fromHexDigits(raw, from, from + HEX_DIGITS));
                from += HEX_DIGITS;
            } else {
                text.append(CHARACTERS.charAt(LETTERS.indexOf(letter)));
            }
        }
        return text.append(raw, from, raw.length()).toString();
    }
}
