package io.splashdam.connect.internal.parse;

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
    /** Is returned for a row that is not plain. */
    public static final int NOT_PLAIN = -1;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    static final long ONES = 0x0101010101010101L;
    static final long HIGH_BITS = 0x8080808080808080L;
    private static final String NULL = "null";
    private static final long NULL_WORD = wordAt(NULL.getBytes(UTF_8), 0);

    /** Marks the result of {@link #copyText} if the text may have other characters than ASCII. */
    private static final int BEYOND_ASCII = Integer.MIN_VALUE;

    private final int keyColumn;

    /** What precedes each value, such as {@code ,"name":}, as words of eight bytes. */
    private final long[][] prefixes;

    private final int[] prefixBytes;

    /** The most that an object needs besides the texts of its fields, with room for a last whole word. */
    private final int overheadBytes;

    /** @param keyColumn -1 if the rows have no keys */
    PlainRows(List<String> names, int keyColumn) {
        this.keyColumn = keyColumn;
        this.prefixes = new long[names.size()][];
        this.prefixBytes = new int[names.size()];
        int bytes = 2 * Long.BYTES;
        for (int i = 0; i < prefixes.length; i++) {
            var prefix = new StringBuilder(i == 0 ? "{\"" : ",\"");
            JsonStringEncoder.getInstance().quoteAsString(names.get(i), prefix);
            byte[] text = prefix.append("\":").toString().getBytes(UTF_8);
            prefixes[i] = new long[Math.ceilDiv(text.length, Long.BYTES)];
            Arrays.setAll(prefixes[i], word -> wordAt(text, word * Long.BYTES));
            prefixBytes[i] = text.length;
            bytes += text.length + NULL.length();
        }
        this.overheadBytes = bytes;
    }

    /** Adds a record without its line end to a run. Returns false if it is not plain. */
    boolean addRecord(byte[] record, char separator, LineRun into) {
        return add(record, 0, record.length, separator, false, into) != NOT_PLAIN;
    }

    /** Adds the line at an index to a run, if it ends with LF or CR LF before {@code to}. Returns the index of the next line, or {@link #NOT_PLAIN}. */
    public int addLine(byte[] text, int from, int to, char separator, LineRun into) {
        return mayBeEmpty(text, from, to, separator) ? NOT_PLAIN : add(text, from, to, separator, true, into);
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
        int flags = 0;
        int at = from - 1;
        for (int column = 0; column < prefixes.length; column++) {
            if (column > 0 && (at == to || text[at] != separator)) {
                return NOT_PLAIN;
            }
            long[] prefix = prefixes[column];
            for (int word = 0; word < prefix.length; word++) {
                LONG.set(json, length + word * Long.BYTES, prefix[word]);
            }
            length += prefixBytes[column];
            boolean isQuoted = ++at < to && text[at] == '"';
            int start = isQuoted ? at + 1 : at;
            int copied = copyText(text, start, to, isQuoted ? '"' : separator, json, length + 1);
            int end = copied & ~BEYOND_ASCII;
            flags |= copied;
            if ((start < end && text[start] == Formulas.ESCAPE) || (isQuoted && (end == to || text[end] != '"'))) {
                return NOT_PLAIN;
            }
            if (column == keyColumn) {
                keyAt = length + 1;
                keyBytes = isQuoted ? end - start : keyBytes(text, start, end);
            }
            length = finishValue(json, length, end - start, isQuoted);
            at = isQuoted ? end + 1 : end;
        }
        json[length++] = '}';
        int next = isLine ? afterLineEnd(text, at, to) : at == to ? to : NOT_PLAIN;
        if (next == NOT_PLAIN || (keyColumn >= 0 && keyBytes < 0) || (flags < 0 && !isValid(text, from, at))) {
            return NOT_PLAIN;
        }
        into.add(keyAt, keyBytes, length - into.size());
        return next;
    }

    /** Puts quotes around a text that has been copied, or writes null. Returns the index after the value. */
    private static int finishValue(byte[] json, int at, int textBytes, boolean isQuoted) {
        if (textBytes == 0 && !isQuoted) {
            LONG.set(json, at, NULL_WORD);
            return at + NULL.length();
        }
        json[at] = '"';
        json[at + textBytes + 1] = '"';
        return at + textBytes + 2;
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

    /**
     * Copies text eight bytes at a time, up to a delimiter or a character that JSON escapes. Returns the index of that character or {@code to},
     * which may be marked with {@link #BEYOND_ASCII}.
     */
    private static int copyText(byte[] text, int from, int to, char delimiter, byte[] json, int jsonAt) {
        long allBits = 0;
        int at = from;
        while (at < to) {
            long word = wordAt(text, at);
            LONG.set(json, jsonAt + at - from, word);
            allBits |= word;
            // A subtraction sets the high bit of a byte that is too small. It can also set those of later bytes.
            long special = HIGH_BITS
                    & ~word
                    & ((word - ' ' * ONES)
                            | ((word ^ '"' * ONES) - ONES)
                            | ((word ^ '\\' * ONES) - ONES)
                            | ((word ^ delimiter * ONES) - ONES));
            if (special != 0) {
                at += Long.numberOfTrailingZeros(special) / Byte.SIZE;
                break;
            }
            at += Long.BYTES;
        }
        return Math.min(at, to) | ((allBits & HIGH_BITS) == 0 ? 0 : BEYOND_ASCII);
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
