package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.parse.Formulas;
import io.splashdam.connect.internal.parse.LineEnds;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.internal.row.TextBuffer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** Writes texts with a header and the quotes of RFC 4180. As in PostgreSQL, null is nothing, and an empty text is {@code ""}. */
public final class CsvWriter implements RowWriter {
    private static final int BUFFER_BYTES = 64 << 10;

    private final OutputStream file;
    private final boolean escapesFormulas;
    private final TextBuffer lines = new TextBuffer();

    /** Writes the header. {@code escapesFormulas} applies {@link Formulas} to the names and values. */
    public CsvWriter(OutputStream file, Map<String, FieldType> columns, boolean escapesFormulas) throws IOException {
        this.file = file;
        this.escapesFormulas = escapesFormulas;
        var header = new RowValues(columns.size());
        int column = 0;
        for (String name : columns.keySet()) {
            header.set(column++, name);
        }
        write(header);
    }

    @Override
    public void write(RowValues row) throws IOException {
        for (int column = 0; column < row.size(); column++) {
            if (!row.isNull(column)) {
                writeField(row.bytes(column), row.start(column), row.end(column));
            }
            lines.write(column == row.size() - 1 ? '\n' : ',');
        }
        if (lines.size() >= BUFFER_BYTES) {
            drain();
        }
    }

    private void writeField(byte[] bytes, int from, int to) {
        // Most texts show by their first byte that they are neither blank nor a formula.
        if (from < to && bytes[from] > ' ' && !Formulas.mayBeginWith(bytes[from])) {
            writeField(bytes, from, to, false);
        } else {
            String given = new String(bytes, from, to - from, UTF_8);
            byte[] text = (escapesFormulas ? Formulas.escape(given) : given).getBytes(UTF_8);
            writeField(text, 0, text.length, given.isBlank());
        }
    }

    private void writeField(byte[] bytes, int from, int to, boolean isBlank) {
        if (!isBlank && !needsQuotes(bytes, from, to)) {
            lines.write(bytes, from, to - from);
            return;
        }
        lines.write('"');
        lines.writeDoubling('"', bytes, from, to);
        lines.write('"');
    }

    private static boolean needsQuotes(byte[] bytes, int from, int to) {
        for (int at = LineEnds.nextUpTo(',', bytes, from, to);
                at < to;
                at = LineEnds.nextUpTo(',', bytes, at + 1, to)) {
            if (bytes[at] == ',' || bytes[at] == '"' || bytes[at] < ' ') {
                return true;
            }
        }
        return false;
    }

    private void drain() throws IOException {
        file.write(lines.array(), 0, lines.size());
        lines.clear();
    }

    @Override
    public void close() throws IOException {
        drain();
        file.flush();
    }
}
