package io.splashdam.connect.internal.parse;

import java.util.regex.Pattern;

/**
 * Keeps a spreadsheet from running a text of a CSV file. A formula gets an apostrophe before it. A formula that already follows
 * apostrophes gets one more, so that {@link #unescape} restores every text.
 *
 * <pre>
 *   =1+1   '=1+1       '=1+1   ''=1+1       -5, +49 30 1234, &#64;ann, 'tis   unchanged
 * </pre>
 */
public final class Formulas {
    /** The character before an escaped formula. */
    public static final char ESCAPE = '\'';

    /** Matches numbers, phone numbers and handles. None of them can call a function or another program. */
    private static final Pattern HARMLESS = Pattern.compile(
            "[+-](?:[\\d .,()/-]*+(?:(?<=[\\d. ])(?:[eE][+-]?|x|ext\\.? ?)\\d++)?%?|Infinity)|@[\\p{L}\\p{M}\\p{N}_.@-]*+");

    private Formulas() {}

    /** Returns the text for a field. */
    public static String escape(String text) {
        return isFormula(text) ? ESCAPE + text : text;
    }

    /** Returns false if no text that begins with this visible character of ASCII is a formula. */
    public static boolean mayBeginWith(byte first) {
        return first == '=' || first == '+' || first == '-' || first == '@' || first == ESCAPE;
    }

    /** Returns the text of a field. */
    public static String unescape(String field) {
        return !field.isEmpty() && field.charAt(0) == ESCAPE && isFormula(field) ? field.substring(1) : field;
    }

    /** Some spreadsheets skip spaces, tabs and line breaks before a formula. */
    private static boolean isFormula(String text) {
        for (int at = 0; at < text.length(); at++) {
            char first = text.charAt(at);
            if (first == '+' || first == '-' || first == '@') {
                return !hasOnlyDigits(text, at + 1)
                        && !HARMLESS.matcher(text).region(at, text.length()).matches();
            }
            if (first > ' ' && first != ESCAPE) {
                return first == '=';
            }
        }
        return false;
    }

    /** Spares ordinary negative numbers the pattern. */
    private static boolean hasOnlyDigits(String text, int from) {
        for (int at = from; at < text.length(); at++) {
            char next = text.charAt(at);
            if ((next < '0' || next > '9') && next != '.') {
                return false;
            }
        }
        return true;
    }
}
