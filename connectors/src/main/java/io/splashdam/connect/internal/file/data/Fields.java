package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Turns records into rows of hashes, with one column for the key and one for each field. The fields of a value that is not a JSON
 * object are its words. Owned by one thread.
 */
final class Fields {
    static final int KEY = 0;
    static final long ABSENT = 0;

    /** Further fields are ignored, so that objects whose names are data do not make each row longer. */
    private static final int MAX_COLUMNS = 256;

    private static final Pattern SEPARATOR = Pattern.compile("[,;|\t]| +");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private final Map<String, Integer> columns = new HashMap<>();
    private final long[] row = new long[MAX_COLUMNS];
    private int length;

    long[] of(SourceRecord record) {
        byte[] value = Objects.requireNonNullElse(record.value(), new byte[0]);
        if (value.length == 0 || value[0] != '{' || !readObject(value)) {
            clear();
            String[] words = SEPARATOR.split(new String(value, UTF_8), MAX_COLUMNS - 1);
            for (int i = 0; i < words.length; i++) {
                put(String.valueOf(i), words[i]);
            }
        }
        row[KEY] = ContentChecksum.hash(record.key()) << 1;
        return Arrays.copyOf(row, length);
    }

    private boolean readObject(byte[] value) {
        clear();
        try {
            JsonRow.forEachField(value, (name, field) -> put(name, String.valueOf(field)));
            return true;
        } catch (BadRowException e) {
            // It is a line of text that begins with a brace.
            return false;
        }
    }

    private void clear() {
        Arrays.fill(row, 0, length, ABSENT);
        length = KEY + 1;
    }

    private void put(String name, String text) {
        Integer column = columns.computeIfAbsent(name, any -> width() < MAX_COLUMNS ? width() : null);
        if (column != null) {
            boolean isTime = text.indexOf('-') == 4 && DATE.matcher(text).lookingAt();
            row[column] = (ContentChecksum.hash(text.getBytes(UTF_8)) << 1) | (isTime ? 1 : 0);
            length = Math.max(length, column + 1);
        }
    }

    /** Returns the number of columns that have been seen. */
    int width() {
        return columns.size() + 1;
    }

    static long at(long[] row, int column) {
        return column < row.length ? row[column] : ABSENT;
    }

    /** Returns true if the text of a field begins with a date such as 2027-02-01. */
    static boolean isTime(long field) {
        return (field & 1) != 0;
    }
}
