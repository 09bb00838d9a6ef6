package io.splashdam.connect.internal.parse;

import io.splashdam.streams.engine.values.JsonFactories;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.async.ByteArrayFeeder;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Finds the ends of the objects of a JSON array without parsing them. It needs no state, so reading can continue after any
 * object. A record includes the bracket or comma before its object, and the rest of its line unless another element follows. Pure.
 *
 * <pre>
 *   [{"a":1}   ,{"a":2}   ,{"a":3}]⏎
 * </pre>
 */
public final class JsonElements {
    static final String BEFORE_OBJECT = " \t,[";

    /** The characters of numbers, {@code null}, {@code true} and {@code false}, and those between them. */
    private static final String IN_SCALARS = "0123456789+-.E \tnulltruefalse";

    static final JsonFactory JSON = JsonFactories.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private JsonElements() {}

    /** Returns true for the usual line of JSON, which is taken as one record without counting its braces. It is false for UTF-16 and UTF-32. */
    public static boolean isPlainLine(byte[] bytes, int from, int to) {
        return to - from > 1
                && bytes[from] == '{'
                && bytes[from + 1] != '\n'
                && bytes[from + 1] != '\r'
                && bytes[from + 1] != 0;
    }

    /** Implements {@code RecordFormat.end}. */
    public static int end(byte[] bytes, int from, int to) {
        return isPlainLine(bytes, from, to) ? LineEnds.next(bytes, from, to) : endOfFirst(bytes, from, to);
    }

    /** Does the same, but also ends a plain line before its second object. */
    public static int endOfFirst(byte[] bytes, int from, int to) {
        int start = skip(BEFORE_OBJECT, bytes, from, to);
        if (start == to || bytes[start] != '{') {
            return endOfScalars(bytes, from, start, to);
        }
        boolean isPlain = isPlainLine(bytes, from, to);
        int end = new JsonObjectEnd(!isPlain).in(bytes, start, to);
        if (end < 0) {
            return -1;
        }
        int gap = skip(" \t", bytes, end, to);
        int next = gap < to && bytes[gap] == ',' ? skip(" \t\r", bytes, gap + 1, to) : gap;
        boolean hasNext = next < to && (bytes[next] == '{' || (!isPlain && next > gap && bytes[next] != '\n'));
        return hasNext ? gap : LineEnds.next(bytes, end, to);
    }

    /** Ends elements such as {@code null} before the next object of their array, and anything else with its line. */
    private static int endOfScalars(byte[] bytes, int from, int start, int to) {
        boolean isInArray = skip(" \t", bytes, from, to) < start;
        boolean isInString = false;
        for (int at = start; isInArray && at < to && bytes[at] != '\n'; at++) {
            byte b = bytes[at];
            if (b == '"') {
                isInString = !isInString;
            } else if (isInString) {
                at += b == '\\' ? 1 : 0;
            } else if (b == ',') {
                int next = skip(" \t", bytes, at + 1, to);
                if (next < to && bytes[next] == '{') {
                    return at;
                }
            } else {
                isInArray = IN_SCALARS.indexOf(b) >= 0;
            }
        }
        return LineEnds.next(bytes, from, to);
    }

    /** Returns true if a record has an object after its bracket or comma. */
    public static boolean beginsObject(byte[] record) {
        int start = skip(BEFORE_OBJECT, record, 0, record.length);
        return start < record.length && record[start] == '{';
    }

    /** Returns true if the beginning of such a record has no error. Characters beyond ASCII may have any encoding. */
    public static boolean isValidSoFar(byte[] beginning) {
        byte[] ascii =
                Arrays.copyOfRange(beginning, skip(BEFORE_OBJECT, beginning, 0, beginning.length), beginning.length);
        hideNonAscii(ascii);
        try (JsonParser parser = JSON.createNonBlockingByteArrayParser(ObjectReadContext.empty())) {
            ((ByteArrayFeeder) parser.nonBlockingInputFeeder()).feedInput(ascii, 0, ascii.length);
            while (parser.nextToken() != JsonToken.NOT_AVAILABLE
                    && !parser.streamReadContext().inRoot()) {
                // The parser checks each token.
            }
            return true;
        } catch (JacksonException e) {
            return false;
        }
    }

    /** Lets a parser of UTF-8 check the syntax of a text in any charset. */
    static void hideNonAscii(byte[] units) {
        for (int i = 0; i < units.length; i++) {
            units[i] = units[i] < 0 ? (byte) '?' : units[i];
        }
    }

    /** Returns true if further elements of its array seem to follow the first one of a record. */
    public static boolean hasSeveralElements(byte[] record) {
        return beginsObject(record) && record[0] != '{' && visible(record).contains("},{");
    }

    /** Returns true if the first bytes of a file begin an array of objects. */
    public static boolean beginsArray(byte[] head) {
        return visible(head).startsWith("[{");
    }

    /** Returns true if the last bytes of a file have something else than the end of an array. */
    public static boolean lacksEndOfArray(byte[] tail) {
        String text = visible(tail);
        return !text.isEmpty() && !text.endsWith("]");
    }

    /** Keeps the visible characters of ASCII. This removes whitespace, byte order marks, and the zero bytes of UTF-16. */
    private static String visible(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1).replaceAll("[^!-~]", "");
    }

    /** Returns true if a record ends before its object does. */
    public static boolean isUnclosed(byte[] record) {
        return new JsonObjectEnd(true).in(record, 0, record.length) < 0;
    }

    static int skip(String characters, byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && characters.indexOf(bytes[at]) >= 0) {
            at++;
        }
        return at;
    }
}
