package io.splashdam.pipeline.internal.row;

import static io.splashdam.pipeline.internal.row.PlainText.INVALID;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import tools.jackson.core.JsonToken;

/**
 * Checks a JSON object and finds its fields in one pass over its bytes ("Connectors" in docs/internals/performance-notes.md).
 * It accepts only plain JSON: valid UTF-8 without other whitespace than spaces, without escapes in names, and well within the
 * limits of Jackson. The caller leaves anything else to Jackson, which also has the messages for errors.
 *
 * <p>The bounds of a name or a string exclude its quotes. Owned by one thread.
 */
public final class PlainObject {
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_DEPTH = 64;
    private static final int MAX_NAME_BYTES = 1024;
    private static final int MAX_NUMBER_BYTES = 100;
    private static final int MAX_NESTED_NAMES = 1024;

    // The numbers that describe a field.
    private static final int NAME_FROM = 0;
    private static final int NAME_TO = 1;
    private static final int VALUE_FROM = 2;
    private static final int VALUE_TO = 3;
    private static final int HAS_ESCAPES = 4;
    private static final int TOKEN = 5;
    private static final int NUMBERS_PER_FIELD = 6;

    private static final JsonToken[] TOKENS = JsonToken.values();

    /** A nested name has its bounds, and the position of its object. */
    private static final int OBJECT_FROM = 2;

    private static final int NUMBERS_PER_NESTED_NAME = 3;

    private byte[] json = {};
    private int end;
    private int[] fields = new int[8 * NUMBERS_PER_FIELD];
    private int count;
    private int[] nestedNames = {};
    private int nestedCount;
    private boolean hasSpaces;

    // These fields describe the last value.
    private boolean hasEscapes;
    private boolean isInteger;

    private ExpectedName[] expected = {};

    /** The number of fields that have had their expected names. */
    private int expectedCount;

    /** Returns false unless the bytes are exactly one plain object. The other methods then describe it. */
    public boolean read(byte[] bytes) {
        return read(bytes, 0, bytes.length);
    }

    /** Does the same for a range. */
    public boolean read(byte[] bytes, int from, int to) {
        return from < to && bytes[from] == '{' && isValue(bytes, from, to);
    }

    /** Returns true if a range is exactly one plain value of any kind. */
    public boolean isValue(byte[] bytes, int from, int to) {
        json = bytes;
        end = to;
        count = 0;
        nestedCount = 0;
        expectedCount = 0;
        hasSpaces = false;
        // Flat objects then cause no recursion, which the JIT compiler would inline.
        return to - from <= MAX_BYTES && (peek(from) == '{' ? afterObject(from, 0) : afterValue(from, 0)) == to;
    }

    /** Sets the names that the next objects probably have. They are compared instead of being checked. */
    void expect(ExpectedName[] names) {
        expected = names;
        expectedCount = 0;
    }

    /** Returns true only if the object has exactly the expected names. */
    boolean hasExpectedNames() {
        return expectedCount == count && count == expected.length;
    }

    public byte[] bytes() {
        return json;
    }

    /** Returns the number of fields. */
    public int count() {
        return count;
    }

    /** Returns true if there are spaces between tokens. */
    boolean hasSpaces() {
        return hasSpaces;
    }

    public int nameFrom(int field) {
        return fields[NUMBERS_PER_FIELD * field + NAME_FROM];
    }

    public int nameTo(int field) {
        return fields[NUMBERS_PER_FIELD * field + NAME_TO];
    }

    public boolean hasName(int field, byte[] name) {
        return Arrays.equals(json, nameFrom(field), nameTo(field), name, 0, name.length);
    }

    public String name(int field) {
        return new String(json, nameFrom(field), nameTo(field) - nameFrom(field), UTF_8);
    }

    public int valueFrom(int field) {
        return fields[NUMBERS_PER_FIELD * field + VALUE_FROM] + (isString(field) ? 1 : 0);
    }

    public int valueTo(int field) {
        return end(field) - (isString(field) ? 1 : 0);
    }

    /** Returns the index after a value and its quotes. */
    int end(int field) {
        return fields[NUMBERS_PER_FIELD * field + VALUE_TO];
    }

    public boolean isString(int field) {
        return json[fields[NUMBERS_PER_FIELD * field + VALUE_FROM]] == '"';
    }

    /** Returns true for a string whose bytes differ from those of its text. */
    public boolean hasEscapes(int field) {
        return fields[NUMBERS_PER_FIELD * field + HAS_ESCAPES] != 0;
    }

    /** Returns the first token of a value. */
    public JsonToken token(int field) {
        return TOKENS[fields[NUMBERS_PER_FIELD * field + TOKEN]];
    }

    /** Returns the content of a string, and otherwise the JSON as it was written. */
    public String text(int field) {
        int from = valueFrom(field);
        int to = valueTo(field);
        return hasEscapes(field) ? PlainText.unescape(json, from, to) : new String(json, from, to - from, UTF_8);
    }

    /** Returns false if no nested object has a name twice. */
    public boolean mayRepeatNestedNames() {
        if (nestedCount > MAX_NESTED_NAMES) {
            return true;
        }
        for (int i = 0; i < NUMBERS_PER_NESTED_NAME * nestedCount; i += NUMBERS_PER_NESTED_NAME) {
            int object = nestedNames[i + OBJECT_FROM];
            for (int j = i - NUMBERS_PER_NESTED_NAME;
                    j >= 0 && nestedNames[j + NAME_FROM] > object;
                    j -= NUMBERS_PER_NESTED_NAME) {
                if (nestedNames[j + OBJECT_FROM] == object && isSameNestedName(i, j)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isSameNestedName(int one, int other) {
        int from = nestedNames[one + NAME_FROM];
        int otherFrom = nestedNames[other + NAME_FROM];
        return json[from] == json[otherFrom]
                && Arrays.equals(json, from, nestedNames[one + NAME_TO], json, otherFrom, nestedNames[other + NAME_TO]);
    }

    // Each of the next methods returns the index after its part of the JSON, or INVALID.

    private int afterValue(int at, int depth) {
        return switch (peek(at)) {
            case '"' -> afterString(at);
            case '{' -> depth < MAX_DEPTH ? afterObject(at, depth) : INVALID;
            case '[' -> depth < MAX_DEPTH ? afterArray(at, depth) : INVALID;
            case 't' -> afterWord("true", at);
            case 'f' -> afterWord("false", at);
            case 'n' -> afterWord("null", at);
            default -> afterNumber(at);
        };
    }

    private int afterObject(int from, int depth) {
        int at = afterSpaces(from + 1);
        if (peek(at) == '}') {
            return at + 1;
        }
        while (peek(at) == '"') {
            int afterName = afterName(at, depth);
            if (afterName == INVALID) {
                return INVALID;
            }
            int colon = afterSpaces(afterName);
            int valueFrom = afterSpaces(colon + 1);
            if (depth > 0) {
                addNestedName(at + 1, afterName - 1, from);
            }
            int valueTo = peek(colon) == ':' ? afterValue(valueFrom, depth + 1) : INVALID;
            if (valueTo == INVALID) {
                return INVALID;
            }
            if (depth == 0) {
                addField(at + 1, afterName - 1, valueFrom, valueTo);
            }
            at = afterSpaces(valueTo);
            if (peek(at) != ',') {
                return peek(at) == '}' ? at + 1 : INVALID;
            }
            at = afterSpaces(at + 1);
        }
        return INVALID;
    }

    private int afterName(int quote, int depth) {
        if (depth == 0 && count < expected.length && expected[count].isAt(json, quote + 1, end)) {
            expectedCount++;
            return quote + 1 + expected[count].bytes();
        }
        int after = afterString(quote);
        return hasEscapes || after - quote > MAX_NAME_BYTES ? INVALID : after;
    }

    private int afterArray(int from, int depth) {
        int at = afterSpaces(from + 1);
        if (peek(at) == ']') {
            return at + 1;
        }
        for (at = afterValue(at, depth + 1); at != INVALID; at = afterValue(afterSpaces(at + 1), depth + 1)) {
            at = afterSpaces(at);
            if (peek(at) != ',') {
                return peek(at) == ']' ? at + 1 : INVALID;
            }
        }
        return INVALID;
    }

    private int afterString(int quote) {
        hasEscapes = false;
        for (int at = quote + 1; at != INVALID; ) {
            at = PlainText.nextSpecial(json, at, end);
            int special = peek(at);
            if (special == '"') {
                return at + 1;
            }
            hasEscapes |= special == '\\';
            at = special == '\\'
                    ? PlainText.afterEscape(json, at, end)
                    : special < 0 ? PlainText.afterCharacter(json, at, end) : INVALID;
        }
        return INVALID;
    }

    private int afterNumber(int from) {
        int first = peek(from) == '-' ? from + 1 : from;
        int at = peek(first) == '0' ? first + 1 : afterSomeDigits(first);
        int afterInteger = at;
        if (at != INVALID && peek(at) == '.') {
            at = afterSomeDigits(at + 1);
        }
        if (at != INVALID && (peek(at) == 'e' || peek(at) == 'E')) {
            at = afterSomeDigits(peek(at + 1) == '+' || peek(at + 1) == '-' ? at + 2 : at + 1);
        }
        isInteger = at == afterInteger;
        return at - from > MAX_NUMBER_BYTES ? INVALID : at;
    }

    private int afterSomeDigits(int from) {
        int at = from;
        while (at < end && json[at] >= '0' && json[at] <= '9') {
            at++;
        }
        return at > from ? at : INVALID;
    }

    private int afterWord(String word, int from) {
        for (int i = 1; i < word.length(); i++) {
            if (peek(from + i) != word.charAt(i)) {
                return INVALID;
            }
        }
        return from + word.length();
    }

    private int afterSpaces(int from) {
        int at = from;
        while (peek(at) == ' ') {
            hasSpaces = true;
            at++;
        }
        return at;
    }

    /** Returns 0 after the end, which no rule accepts. */
    private int peek(int at) {
        return at < end ? json[at] : 0;
    }

    private void addField(int nameFrom, int nameTo, int valueFrom, int valueTo) {
        int at = NUMBERS_PER_FIELD * count++;
        if (at == fields.length) {
            fields = Arrays.copyOf(fields, 2 * at);
        }
        fields[at + NAME_FROM] = nameFrom;
        fields[at + NAME_TO] = nameTo;
        fields[at + VALUE_FROM] = valueFrom;
        fields[at + VALUE_TO] = valueTo;
        fields[at + HAS_ESCAPES] = hasEscapes && json[valueFrom] == '"' ? 1 : 0;
        fields[at + TOKEN] = tokenAt(valueFrom).ordinal();
    }

    private JsonToken tokenAt(int valueFrom) {
        return switch (json[valueFrom]) {
            case '"' -> JsonToken.VALUE_STRING;
            case '{' -> JsonToken.START_OBJECT;
            case '[' -> JsonToken.START_ARRAY;
            case 't' -> JsonToken.VALUE_TRUE;
            case 'f' -> JsonToken.VALUE_FALSE;
            case 'n' -> JsonToken.VALUE_NULL;
            default -> isInteger ? JsonToken.VALUE_NUMBER_INT : JsonToken.VALUE_NUMBER_FLOAT;
        };
    }

    private void addNestedName(int from, int to, int object) {
        int at = NUMBERS_PER_NESTED_NAME * nestedCount++;
        if (nestedCount > MAX_NESTED_NAMES) {
            return;
        }
        if (at == nestedNames.length) {
            nestedNames = Arrays.copyOf(nestedNames, Math.max(8 * NUMBERS_PER_NESTED_NAME, 2 * at));
        }
        nestedNames[at + NAME_FROM] = from;
        nestedNames[at + NAME_TO] = to;
        nestedNames[at + OBJECT_FROM] = object;
    }
}
