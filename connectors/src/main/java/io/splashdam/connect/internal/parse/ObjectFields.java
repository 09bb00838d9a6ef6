package io.splashdam.connect.internal.parse;

import static io.splashdam.connect.internal.parse.PlainRows.HIGH_BITS;
import static io.splashdam.connect.internal.parse.PlainRows.ONES;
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
    private int end;
    private int at;
    private int nameFrom;
    private int nameTo;
    private int valueFrom;
    private int valueTo;
    private boolean isString;

    /** Begins before the first field. Returns false if the bytes are no object. */
    public boolean open(byte[] object) {
        return open(object, 0, object.length);
    }

    /** Does the same for a part of an array. All bounds are indexes of that array. */
    public boolean open(byte[] bytes, int from, int to) {
        json = bytes;
        end = to;
        at = afterSpace(from) + 1;
        return at <= end && json[at - 1] == '{';
    }

    /** Moves to the next field. Returns false at the end of the object. */
    public boolean next() {
        at = afterSpace(at);
        if (at >= end || json[at] != '"') {
            return false;
        }
        nameFrom = at + 1;
        nameTo = endOfString(nameFrom);
        int value = afterSpace(afterSpace(nameTo + 1) + 1);
        if (value >= end) {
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
        while (index < end && isSpace(json[index])) {
            index++;
        }
        return index;
    }

    private static boolean isSpace(byte character) {
        return character >= 0 && character <= ' ';
    }

    private int endOfString(int from) {
        int index = indexOfEither('"', '\\', from, end);
        while (index < end && json[index] != '"') {
            index = indexOfEither('"', '\\', index + 2, end);
        }
        return index;
    }

    /** Compares eight bytes at a time, as {@link PlainRows} does. Returns {@code to} if neither character precedes it. */
    private int indexOfEither(char one, char other, int from, int to) {
        for (int index = from; index < to; index += Long.BYTES) {
            long word = PlainRows.wordAt(json, index);
            long found = HIGH_BITS & ~word & (((word ^ one * ONES) - ONES) | ((word ^ other * ONES) - ONES));
            if (found != 0) {
                return Math.min(to, index + Long.numberOfTrailingZeros(found) / Byte.SIZE);
            }
        }
        return to;
    }

    private int endOfValue(int from) {
        int depth = 0;
        for (int index = from; index < end; index++) {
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
        return end;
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

    /** Returns true if the value may be a fraction, or may have another spelling. */
    public boolean hasDotOrEscape() {
        return indexOfEither('.', '\\', valueFrom, valueTo) < valueTo;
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
