package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.parse.Formulas;
import io.splashdam.pipeline.connector.FieldType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes texts with a header and the quotes of RFC 4180. As in PostgreSQL, null is nothing, and an empty text is {@code ""}. */
public final class CsvWriter implements RowWriter {
    private final OutputStream file;
    private final boolean escapesFormulas;

    /** Writes the header. {@code escapesFormulas} applies {@link Formulas} to the names and values. */
    public CsvWriter(OutputStream file, Map<String, FieldType> columns, boolean escapesFormulas) throws IOException {
        this.file = file;
        this.escapesFormulas = escapesFormulas;
        write(new ArrayList<>(columns.keySet()));
    }

    @Override
    public void write(List<@Nullable Object> row) throws IOException {
        StringBuilder line = new StringBuilder();
        for (Object value : row) {
            if (value instanceof String given) {
                String text = escapesFormulas ? Formulas.escape(given) : given;
                boolean isQuoted = text.isBlank() || text.chars().anyMatch(c -> c == ',' || c == '"' || c < ' ');
                line.append(isQuoted ? '"' + text.replace("\"", "\"\"") + '"' : text);
            }
            line.append(',');
        }
        line.setCharAt(line.length() - 1, '\n');
        file.write(line.toString().getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        file.flush();
    }
}
