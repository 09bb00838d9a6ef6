package io.splashdam.connect.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.splashdam.connect.format.RecordFormat.Parsed;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the names of the columns of a file, and their JSON. Converts a record of {@link CsvLines} without decoding it, if its fields are
 * ASCII that JSON need not escape ("Connectors" in docs/internals/performance-notes.md). Immutable.
 */
final class CsvColumns extends AbstractList<String> {
    private static final byte[] NULL = "null".getBytes(UTF_8);

    private final List<String> names;
    private final boolean hasKey;
    private final int keyColumn;

    /** What precedes each value, such as {@code ,"name":}. */
    private final byte[][] prefixes;

    /** The most that an object needs besides the texts of its fields. */
    private final int overheadBytes;

    CsvColumns(List<String> names, @Nullable String key) {
        this.names = List.copyOf(names);
        this.hasKey = key != null;
        this.keyColumn = key == null ? -1 : names.indexOf(key);
        this.prefixes = new byte[names.size()][];
        int bytes = "}".length();
        for (int i = 0; i < prefixes.length; i++) {
            var prefix = new StringBuilder(i == 0 ? "{\"" : ",\"");
            JsonStringEncoder.getInstance().quoteAsString(names.get(i), prefix);
            prefixes[i] = prefix.append("\":").toString().getBytes(UTF_8);
            bytes += prefixes[i].length + NULL.length;
        }
        this.overheadBytes = bytes;
    }

    @Override
    public String get(int index) {
        return names.get(index);
    }

    @Override
    public int size() {
        return names.size();
    }

    /** Returns null for any other record, including an invalid one. */
    @Nullable
    Parsed parse(byte[] record, char separator) {
        if (hasKey && keyColumn < 0) {
            return null;
        }
        byte[] json = new byte[overheadBytes + record.length];
        byte[] key = null;
        int length = 0;
        int from = 0;
        for (int column = 0; column < prefixes.length; column++) {
            int to = fieldEnd(record, from, separator);
            if (to < 0) {
                return null;
            }
            length = append(prefixes[column], 0, prefixes[column].length, json, length);
            if (from == to) {

                length = append(NULL, 0, NULL.length, json, length);
            } else {
                json[length] = '"';
                length = append(record, from, to, json, length + 1);
                json[length++] = '"';
            }
            key = column == keyColumn ? Arrays.copyOfRange(record, from, to) : key;
            from = to + 1;
        }
        json[length] = '}';
        return from == record.length + 1 ? new Parsed(key, Arrays.copyOf(json, length + 1)) : null;
    }

    /** Returns -1 if the field is missing or not plain. */
    private static int fieldEnd(byte[] record, int from, char separator) {
        int at = from;
        for (; at < record.length && record[at] != separator; at++) {
            byte character = record[at];
            if (character < ' ' || character > '~' || character == '"' || character == '\\') {
                return -1;
            }
        }
        return at > record.length ? -1 : at;
    }

    private static int append(byte[] bytes, int from, int to, byte[] json, int length) {
        System.arraycopy(bytes, from, json, length, to - from);
        return length + to - from;
    }
}
