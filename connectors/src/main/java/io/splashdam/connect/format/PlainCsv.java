package io.splashdam.connect.format;

import io.splashdam.connect.format.RecordFormat.Parsed;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a record of {@link CsvLines} without decoding it, if its fields and names are ASCII that JSON need not escape ("Connectors" in
 * docs/internals/performance-notes.md). An instance is used for one record.
 */
final class PlainCsv {
    /** The most that a field needs besides its name and its text, as in {@code ,"":null}. */
    private static final int FIELD_OVERHEAD_BYTES = 8;

    private final byte[] json;
    private int length;

    private PlainCsv(byte[] record, List<String> columns) {
        int bytes = record.length + 1;
        for (String name : columns) {
            bytes += name.length() + FIELD_OVERHEAD_BYTES;
        }
        this.json = new byte[bytes];
    }

    /** Returns null for any other record, including an invalid one. */
    static @Nullable Parsed parse(byte[] record, char separator, List<String> columns, @Nullable String key) {
        PlainCsv out = new PlainCsv(record, columns);
        byte[] keyBytes = null;
        int from = 0;
        for (String name : columns) {
            int to = fieldEnd(record, from, separator);
            if (to < 0 || !out.addName(name)) {
                return null;
            }
            out.addValue(record, from, to);
            keyBytes = name.equals(key) ? Arrays.copyOfRange(record, from, to) : keyBytes;
            from = to + 1;
        }
        boolean isValid = from == record.length + 1 && (key == null || keyBytes != null);
        return isValid ? new Parsed(keyBytes, out.finish()) : null;
    }

    /** Returns -1 if the field is missing or not plain. */
    private static int fieldEnd(byte[] record, int from, char separator) {
        int at = from;
        for (; at < record.length && record[at] != separator; at++) {
            if (!isPlain(record[at])) {
                return -1;
            }
        }
        return at > record.length ? -1 : at;
    }

    private static boolean isPlain(int character) {
        return character >= ' ' && character <= '~' && character != '"' && character != '\\';
    }

    private boolean addName(String name) {
        add(length == 0 ? "{\"" : ",\"");
        boolean isPlain = true;
        for (int i = 0; i < name.length(); i++) {
            isPlain &= isPlain(name.charAt(i));
        }
        add(name);
        add("\":");
        return isPlain;
    }

    private void addValue(byte[] record, int from, int to) {
        if (from == to) {
            add("null");
            return;
        }
        json[length++] = '"';
        System.arraycopy(record, from, json, length, to - from);
        length += to - from;
        json[length++] = '"';
    }

    private void add(String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            json[length++] = (byte) ascii.charAt(i);
        }
    }

    private byte[] finish() {
        add("}");
        return Arrays.copyOf(json, length);
    }
}
