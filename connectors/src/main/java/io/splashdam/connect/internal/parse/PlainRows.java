package io.splashdam.connect.internal.parse;

import static io.splashdam.connect.internal.parse.PlainLines.NOT_PLAIN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.lines.LineRun;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Converts plain rows of CSV to JSON in one pass, without decoding them ("Connectors" in docs/internals/performance-notes.md). A row is plain if
 * it is valid UTF-8, JSON escapes none of its characters, and each field stays as it is. Fields may have quotes around them. Any other
 * row is left to the general code of {@code CsvLines}, which has the same result for plain rows. Immutable.
 */
public final class PlainRows {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    static final long ONES = 0x0101010101010101L;
    static final long HIGH_BITS = 0x8080808080808080L;
    private static final String NULL = "null";
    private static final long NULL_WORD = wordAt(NULL.getBytes(UTF_8), 0);

    private final int keyColumn;

    private final Prefix[] prefixes;

    /** The most that an object needs besides the texts of its fields, with room for a last whole word. */
    private final int overheadBytes;

    /** Holds what precedes a value, such as {@code ,"name":"}. Its first 16 bytes are written as two numbers. */
    private static final class Prefix {
        private final byte[] text;
        private final int length;
        private final long low;
        private final long high;

        Prefix(byte[] text) {
            this.text = text;
            this.length = text.length;
            byte[] padded = Arrays.copyOf(text, 2 * Long.BYTES);
            this.low = wordAt(padded, 0);
            this.high = wordAt(padded, Long.BYTES);
        }

        int writeTo(byte[] json, int at) {
            if (length > 2 * Long.BYTES) {
                System.arraycopy(text, 0, json, at, length);
            } else {
                LONG.set(json, at, low);
                LONG.set(json, at + Long.BYTES, high);
            }
            return at + length;
        }
    }

    /** @param keyColumn -1 if the rows have no keys */
    PlainRows(List<String> names, int keyColumn) {
        this.keyColumn = keyColumn;
        this.prefixes = new Prefix[names.size()];
        int bytes = 2 * Long.BYTES;
        for (int i = 0; i < prefixes.length; i++) {
            var prefix = new StringBuilder(i == 0 ? "{\"" : ",\"");
            JsonStringEncoder.getInstance().quoteAsString(names.get(i), prefix);
            prefixes[i] = new Prefix(prefix.append("\":\"").toString().getBytes(UTF_8));
            bytes += prefixes[i].length + NULL.length();
        }
        this.overheadBytes = bytes;
    }

    /** Adds a record without its line end to a run. Returns false if it is not plain. */
    boolean addRecord(byte[] record, char separator, LineRun into) {
        return add(record, 0, record.length, separator, false, into) != NOT_PLAIN;
    }

    /** Returns the conversion of the lines with a separator. */
    public PlainLines lines(char separator) {
        return (text, from, to, into) ->
                mayBeEmpty(text, from, to, separator) ? NOT_PLAIN : add(text, from, to, separator, true, into);
    }

    /** Returns false if the line has more than separators and spaces. */
    private static boolean mayBeEmpty(byte[] text, int from, int to, char separator) {
        int at = from;
        while (at < to && (text[at] == separator || text[at] == ' ')) {
            at++;
        }
        return at == to || (text[at] & 0xff) < ' ';
    }

    private int add(byte[] text, int from, int to, char separator, boolean isLine, LineRun into) {
        byte[] json = into.reserve(overheadBytes + to - from);
        int length = into.size();
        int keyAt = 0;
        int keyBytes = -1;
        long allBits = 0;
        long separators = separator * ONES;
        int at = from;
        for (int column = 0; ; at++) {
            int valueAt = prefixes[column].writeTo(json, length);
            long word = wordAt(text, at);
            boolean isQuoted = (byte) word == '"' && at < to;
            long delimiters = separators;
            if (isQuoted) {
                word = wordAt(text, ++at);
                delimiters = '"' * ONES;
            }
            if ((byte) word == Formulas.ESCAPE && at < to) {
                return NOT_PLAIN;
            }
            int start = at;
            long special;
            while (true) {
                LONG.set(json, valueAt + at - start, word);
                allBits |= word;
                special = specialBits(word, delimiters);
                if (special != 0 || to - at <= Long.BYTES) {
                    break;
                }
                at += Long.BYTES;
                word = wordAt(text, at);
            }
            at = Math.min(at + (Long.numberOfTrailingZeros(special) >>> 3), to);
            if (column == keyColumn) {
                keyAt = valueAt;
                keyBytes = isQuoted ? at - start : keyBytes(text, start, at);
            }
            length = finishValue(json, valueAt, at - start, isQuoted);
            if (isQuoted && (at == to || text[at++] != '"')) {
                return NOT_PLAIN;
            }
            if (++column == prefixes.length) {
                break;
            } else if (at == to || text[at] != separator) {
                return NOT_PLAIN;
            }
        }
        json[length++] = '}';
        int next = isLine ? afterLineEnd(text, at, to) : at == to ? to : NOT_PLAIN;
        if (next == NOT_PLAIN
                || (keyColumn >= 0 && keyBytes < 0)
                || ((allBits & HIGH_BITS) != 0 && !isValid(text, from, at))) {
            return NOT_PLAIN;
        }
        into.add(keyAt, keyBytes, length - into.size());
        return next;
    }

    /** Puts a quote after a text that has been copied, or replaces the one before it by null. Returns the index after the value. */
    private static int finishValue(byte[] json, int at, int textBytes, boolean isQuoted) {
        if (textBytes == 0 && !isQuoted) {
            LONG.set(json, at - 1, NULL_WORD);
            return at - 1 + NULL.length();
        }
        json[at + textBytes] = '"';
        return at + textBytes + 1;
    }

    private static int afterLineEnd(byte[] text, int at, int to) {
        int last = at < to && text[at] == '\r' ? at + 1 : at;
        return last < to && text[last] == '\n' ? last + 1 : NOT_PLAIN;
    }

    /** Returns the length of the key for a field without quotes, or -1 if the field does not begin with its key. */
    private static int keyBytes(byte[] text, int from, int to) {
        for (int at = from; at < to && text[at] <= '9' && text[at] >= '-'; at++) {
            if (text[at] == '.') {
                String field = new String(text, from, to - from, UTF_8);
                String key = Keys.ofUnquoted(field);
                return key.equals(field) ? to - from : field.startsWith(key) ? key.length() : -1;
            }
        }
        return to - from;
    }

    /** Java decodes invalid bytes to the replacement character. */
    private static boolean isValid(byte[] text, int from, int to) {
        return new String(text, from, to - from, UTF_8).indexOf('\uFFFD') < 0;
    }

    /** Sets the high bit of the first delimiter or character that JSON escapes, and maybe of later bytes. */
    private static long specialBits(long word, long delimiters) {
        // A subtraction sets the high bit of a byte that is too small. The quote is 32 if its second bit is flipped.
        return HIGH_BITS
                & ~word
                & (((word ^ 2 * ONES) - 33 * ONES) | ((word ^ '\\' * ONES) - ONES) | ((word ^ delimiters) - ONES));
    }

    /** Returns the next eight bytes, with zeros for those after the end. */
    static long wordAt(byte[] bytes, int at) {
        int missing = at + Long.BYTES - bytes.length;
        if (missing <= 0) {
            return (long) LONG.get(bytes, at);
        }
        if (bytes.length < Long.BYTES) {
            return (long) LONG.get(Arrays.copyOf(bytes, 2 * Long.BYTES), at);
        }
        // There are two shifts, because a single shift by 64 bits has no effect.
        return (long) LONG.get(bytes, bytes.length - Long.BYTES) >>> 4 * missing >>> 4 * missing;
    }
}
