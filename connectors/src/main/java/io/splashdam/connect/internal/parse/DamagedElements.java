package io.splashdam.connect.internal.parse;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Finds the end of an object with an unclosed quote or brace, if further objects follow on its line. Counting its braces would
 * take them with it. Pure.
 *
 * <pre>
 *   ,{"a":"x,"b":[{"c":1},{"c":2}]},{"a":"y"},{"a":"z"}]
 *            ^ error     ^ nested  ^ end
 * </pre>
 *
 * The next element is the first valid object that ends after the error, and that is not nested. The objects that follow a
 * nested one lead to a bracket or brace within the line. Those that follow an element lead to the end of the line, or to
 * another damaged object.
 */
public final class DamagedElements {
    /** Is returned if no further element is known to follow. */
    public static final int NONE = -1;

    /** Only the first line counts. */
    private final byte[] text;

    private final int end;

    /** Where the last attempt to read an object has ended or failed. */
    private int reached;

    private DamagedElements(byte[] text) {
        int lineEnd = LineEnds.next(text, 0, text.length);
        this.text = text;
        this.end = lineEnd < 0 ? text.length : lineEnd;
    }

    /**
     * Returns the index of the comma or brace that begins the element after the first one, or {@link #NONE}.
     *
     * @param units one byte for each code unit of a record, or of its beginning. They are changed
     */
    public static int endOfFirst(byte[] units) {
        JsonElements.hideNonAscii(units);
        return new DamagedElements(units).find();
    }

    private int find() {
        int start = JsonElements.skip(JsonElements.BEFORE_OBJECT, text, 0, end);
        if (!isAt('{', start) || isObjectAt(start)) {
            return NONE;
        }
        int error = reached;
        for (int at = start + 1; at < end; at++) {
            int before = text[at] == '{' ? previous(at) : NONE;
            if (before != NONE && text[before] != ':' && text[before] != '[' && isObjectAt(at) && reached > error) {
                if (leadsToEndOrDamage()) {
                    return text[before] == ',' ? before : at;
                }
                at = reached;
            }
        }
        return NONE;
    }

    /** Follows the objects after the last one. */
    private boolean leadsToEndOrDamage() {
        while (true) {
            int next = afterSpaces(reached);
            next = isAt(',', next) ? afterSpaces(next + 1) : next;
            if (!isAt('{', next)) {
                return afterSpaces(isAt(']', next) ? next + 1 : next) == end;
            }
            if (!isObjectAt(next)) {
                return true;
            }
        }
    }

    private boolean isObjectAt(int at) {
        try (JsonParser parser = JsonElements.JSON.createParser(ObjectReadContext.empty(), text, at, end - at)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            reached = at + (int) parser.skipChildren().currentLocation().getByteOffset();
            return isObject;
        } catch (JacksonException e) {
            long offset = e.getLocation() == null ? -1 : e.getLocation().getByteOffset();
            reached = offset < 0 ? end : at + (int) offset;
            return false;
        }
    }

    private int previous(int index) {
        int at = index - 1;
        while (text[at] == ' ' || text[at] == '\t') {
            at--;
        }
        return at;
    }

    private int afterSpaces(int from) {
        return JsonElements.skip(" \t\r\n", text, from, end);
    }

    private boolean isAt(char character, int index) {
        return index < end && text[index] == character;
    }
}
