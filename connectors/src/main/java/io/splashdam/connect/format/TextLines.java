package io.splashdam.connect.format;

import io.splashdam.connect.internal.parse.StrictText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads each line as a record without a key. The value is the line without its line end (LF or CR LF).
 *
 * @param isUtf8 true rejects lines that are not valid UTF-8; false does not check the bytes
 */
public record TextLines(boolean isUtf8) implements RecordFormat {
    @Override
    public int end(byte[] bytes, int from, int to) {
        return RecordFormat.lineEnd(bytes, from, to);
    }

    @Override
    public @Nullable Parsed parse(byte[] record, List<String> columns) throws BadFormat {
        if (isUtf8) {
            StrictText.decodeUtf8(record, BadFormat::new);
        }
        return new Parsed(null, record);
    }
}
