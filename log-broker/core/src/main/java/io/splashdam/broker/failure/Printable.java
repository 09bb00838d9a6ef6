package io.splashdam.broker.failure;

import java.util.HexFormat;

/**
 * Escapes the control characters in a message, so that a value, a column or a file name can neither send commands to a terminal nor
 * forge a line of a log. Backslashes are unchanged, so a text can be escaped twice.
 */
public final class Printable {
    private Printable() {}

    /** Returns a text as one line, with the escapes of Java, such as {@code \n}. */
    public static String line(String text) {
        return escape(text, false);
    }

    /** Does the same as {@link #line}, but keeps the line feeds. It is for a report whose parts have been escaped. */
    public static String lines(String text) {
        return escape(text.replace("\r\n", "\n"), true);
    }

    private static String escape(String text, boolean keepsLineFeeds) {
        if (text.chars().noneMatch(Printable::isControl)) {
            return text;
        }
        var escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            switch (next) {
                case '\n' -> escaped.append(keepsLineFeeds ? "\n" : "\\n");
                case '\r' -> escaped.append("\\r");
                case '\t' -> escaped.append("\\t");
                default ->
                    escaped.append(isControl(next) ? "\\u" + HexFormat.of().toHexDigits(next) : next);
            }
        }
        return escaped.toString();
    }

    /** Includes Unicode's separators of lines and paragraphs, and the characters that reverse the following text. */
    private static boolean isControl(int character) {
        return Character.isISOControl(character)
                || (character >= 0x2028 && character <= 0x202e)
                || (character >= 0x2066 && character <= 0x2069);
    }
}
