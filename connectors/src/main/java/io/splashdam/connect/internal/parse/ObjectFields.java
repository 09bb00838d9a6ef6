package io.splashdam.connect.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/**
 * Finds the bounds of the fields of a JSON object, without converting them. It does not validate the object, but it ends for any
 * bytes. The bounds of a string exclude its quotes. Owned by one thread.
 */
public final class ObjectFields {
    private byte[] json = {};
    private int at;
    private int nameFrom;
    private int nameTo;
    private int valueFrom;
    private int valueTo;
    private boolean isString;

    /** Begins before the first field. Returns false if the bytes are no object. */
    public boolean open(byte[] object) {
        json = object;
        at = afterSpace(0) + 1;
        return at <= json.length && json[at - 1] == '{';
    }

    /** Moves to the next field. Returns false at the end of the object. */
    public boolean next() {
        at = afterSpace(at);
        if (at >= json.length || json[at] != '"') {
            return false;
        }
        nameFrom = at + 1;
        nameTo = endOfString(nameFrom);
        int value = afterSpace(afterSpace(nameTo + 1) + 1);
        if (value >= json.length) {
            return false;
        }
        isString = json[value] == '"';
        valueFrom = isString ? value + 1 : value;
        valueTo = isString ? endOfString(valueFrom) : endOfValue(value);
        at = afterSpace(isString ? valueTo + 1 : valueTo) + 1;
        return true;
    }

    private int afterSpace(int from) {
        int index = from;
        while (index < json.length && isSpace(json[index])) {
            index++;
        }
        return index;
    }

    private static boolean isSpace(byte character) {
        return character >= 0 && character <= ' ';
    }

    private int endOfString(int from) {
        int index = from;
        while (index < json.length && json[index] != '"') {
            index += json[index] == '\\' ? 2 : 1;
        }
        return Math.min(index, json.length);
    }

    private int endOfValue(int from) {
        int depth = 0;
        for (int index = from; index < json.length; index++) {
            byte character = json[index];
            if (depth == 0 && (character == ',' || character == '}' || isSpace(character))) {
                return index;
            }
            switch (character) {
                case '"' -> index = endOfString(index + 1);
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                default -> {}
            }
        }
        return json.length;
    }

    public int nameFrom() {
        return nameFrom;
    }

    public int nameTo() {
        return nameTo;
    }

    public int valueFrom() {
        return valueFrom;
    }

    public int valueTo() {
        return valueTo;
    }

    /** Returns true for null and for the empty string, which CSV cannot tell apart. */
    public boolean isEmpty() {
        return isString ? valueFrom == valueTo : json[valueFrom] == 'n';
    }

    public String name() {
        return unescaped(nameFrom, nameTo);
    }

    /** Returns the text of a string, or else the JSON of the value. */
    public String value() {
        return isString ? unescaped(valueFrom, valueTo) : new String(json, valueFrom, valueTo - valueFrom, UTF_8);
    }

    private String unescaped(int from, int to) {
        String text = new String(json, from, to - from, UTF_8);
        if (text.indexOf('\\') < 0) {
            return text;
        }
        try (JsonParser parser = JsonTokens.parserOf('"' + text + '"')) {
            return Objects.requireNonNull(parser.nextStringValue());
        } catch (JacksonException notJson) {
            return text;
        }
    }
}
