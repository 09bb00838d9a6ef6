package io.splashdam.connect.internal.parse;

/**
 * Finds texts such as {@code 12.000}, which is 12 in English and 12,000 in German. Only the reader of a row knows whether such a
 * text is a number. Pure.
 */
public final class AmbiguousNumbers {
    private static final int GROUP_DIGITS = 3;

    private AmbiguousNumbers() {}

    /** Returns false if no text in the JSON of a row has this form. */
    public static boolean mayOccurIn(byte[] json) {
        return mayOccurIn(json, 0, json.length);
    }

    /** Does the same for a range of an array. */
    public static boolean mayOccurIn(byte[] json, int start, int end) {
        for (int at = start + 1; at < end - GROUP_DIGITS - 1; at++) {
            if (json[at] == '.' && isAmbiguous(json, at, start, end)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAmbiguous(byte[] json, int point, int start, int end) {
        int from = point;
        while (from > start + 1 && isDigit(json[from - 1])) {
            from--;
        }
        int to = point + 1;
        while (to < end - 1 && isDigit(json[to])) {
            to++;
        }
        // Readers ignore the whitespace around a number, which JSON may have escaped.
        return to - point - 1 == GROUP_DIGITS
                && from < point
                && point - from <= GROUP_DIGITS
                && json[from] != '0'
                && json[from - 1] != '.'
                && (json[to] == '"' || json[to] == ' ' || json[to] == '\\');
    }

    private static boolean isDigit(byte character) {
        return character >= '0' && character <= '9';
    }
}
