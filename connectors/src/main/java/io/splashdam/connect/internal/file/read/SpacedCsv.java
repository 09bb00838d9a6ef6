package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.RecordFormat;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads CSV such as {@code 3, "tea, green"}, in which the spaces around a field do not belong to it. */
record SpacedCsv(CsvLines csv) implements RecordFormat {
    /** Returns true if a header has separators, and a space after each one that precedes a name. */
    boolean fits(byte[] header) {
        boolean hasSpace = false;
        boolean isFieldStart = true;
        for (int at = 0; at < header.length - 1 && csv.separator() != ' '; ) {
            byte b = header[at];
            if (b == csv.separator() && header[at + 1] != ' ') {
                return false;
            }
            hasSpace |= b == csv.separator();
            at = after(header, at, header.length, isFieldStart);
            isFieldStart = b == csv.separator() || (isFieldStart && b == ' ');
        }
        return hasSpace;
    }

    @Override
    public int end(byte[] bytes, int from, int to) {
        boolean isFieldStart = true;
        for (int at = from; at < to; ) {
            byte b = bytes[at];
            at = after(bytes, at, to, isFieldStart);
            if (b == '\n') {
                return at;
            }
            if (b == '\r') {
                return at == to ? -1 : bytes[at] == '\n' ? at + 1 : at;
            }
            isFieldStart = b == csv.separator() || (isFieldStart && b == ' ');
        }
        return -1;
    }

    /** Returns the index after a byte, or after the quoted text that it begins. */
    private static int after(byte[] bytes, int from, int to, boolean isFieldStart) {
        int at = from + 1;
        if (isFieldStart && bytes[from] == '"') {
            // A doubled quote closes the text, and opens it again.
            boolean isOpen = true;
            for (; at < to && (isOpen || bytes[at] == '"'); at++) {
                isOpen ^= bytes[at] == '"';
            }
        }
        return at;
    }

    @Override
    public boolean hasColumns() {
        return true;
    }

    @Override
    public List<String> columns(byte[] header) throws BadFormat {
        return csv.columns(withoutSpaces(header));
    }

    @Override
    public @Nullable Parsed parse(byte[] record, List<String> columns) throws BadFormat {
        return csv.parse(withoutSpaces(record), columns);
    }

    private byte[] withoutSpaces(byte[] record) {
        var kept = new ByteArrayOutputStream(record.length);
        boolean isFieldStart = true;
        int spaces = 0;
        for (int at = 0; at < record.length; ) {
            int next = after(record, at, record.length, isFieldStart);
            if (record[at] == ' ') {
                spaces++;
            } else {
                boolean isSeparator = record[at] == csv.separator();
                int from = isFieldStart || isSeparator ? at : at - spaces;
                kept.write(record, from, next - from);
                isFieldStart = isSeparator;
                spaces = 0;
            }
            at = next;
        }
        return kept.toByteArray();
    }
}
