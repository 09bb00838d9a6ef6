package io.splashdam.streams.serde;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;

/** Converts an array as PostgreSQL prints it, such as <code>{a,"b c",NULL}</code>, to an array of JSON with texts. Used once. */
final class PostgresArray {
    /** The bounds precede an array whose first index is not 1. */
    private static final Pattern BEGINNING = Pattern.compile("(?:(?:\\[-?\\d+:-?\\d+])++=)?\\{");

    private static final int MAX_DIMENSIONS = 6;

    private final String text;
    private final JsonGenerator out;
    private int at;

    private PostgresArray(String text, int at, JsonGenerator out) {
        this.text = text;
        this.at = at;
        this.out = out;
    }

    /** Returns false if a text is no such array. A part of it may have been written then. */
    static boolean convert(String text, JsonGenerator out) {
        Matcher beginning = BEGINNING.matcher(text);
        if (!beginning.lookingAt()) {
            return false;
        }
        var array = new PostgresArray(text, beginning.end(), out);
        return array.elements(1) && array.at == text.length();
    }

    private boolean elements(int dimension) {
        out.writeStartArray();
        if (!take('}')) {
            do {
                if (!(take('{') ? dimension < MAX_DIMENSIONS && elements(dimension + 1) : scalar())) {
                    return false;
                }
            } while (take(','));
            if (!take('}')) {
                return false;
            }
        }
        out.writeEndArray();
        return true;
    }

    private boolean scalar() {
        if (take('"')) {
            return quoted();
        }
        int from = at;
        while (at < text.length() && "{},\"\\".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        String element = text.substring(from, at).strip();
        if (element.equalsIgnoreCase("NULL")) {
            out.writeNull();
        } else {
            out.writeString(element);
        }
        return !element.isEmpty();
    }

    private boolean quoted() {
        var element = new StringBuilder();
        while (!take('"')) {
            take('\\');
            if (at == text.length()) {
                return false;
            }
            element.append(text.charAt(at++));
        }
        out.writeString(element.toString());
        return true;
    }

    private boolean take(char expected) {
        boolean isNext = at < text.length() && text.charAt(at) == expected;
        at += isNext ? 1 : 0;
        return isNext;
    }
}
