package io.splashdam.console.messages;

import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.console.filter.Format;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.read.BlockRows;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds a key, a value or the value of a header as text, so that a browser never parses its numbers.
 *
 * @param bytes the size of the original
 * @param isCut whether the text is only its beginning
 */
public record Content(String format, String text, int bytes, boolean isCut) {
    /** Holds a text that a user has entered. */
    public record Input(@Nullable String format, String text) {
        /** Returns the bytes, or refuses the request with a sentence about {@code part}. */
        public static byte @Nullable [] parse(@Nullable Input input, String part) {
            if (input == null) {
                return null;
            }
            byte[] bytes = formatNamed(input.format).parse(input.text);
            if (bytes == null) {
                throw Refusal.badRequest("The " + part + " does not have the format " + input.format + ".");
            }
            return bytes;
        }
    }

    static Format formatNamed(@Nullable String name) {
        return SearchRequest.orRefuse(() -> Format.named(name));
    }

    static @Nullable Content of(@Nullable ByteBuffer buffer, Format wanted, int maxBytes) {
        if (buffer == null) {
            return null;
        }
        int from = buffer.arrayOffset();
        int size = buffer.remaining();
        Format format = wanted.resolve(buffer.array(), from, from + size);
        return new Content(
                format.toString(),
                format.print(buffer.array(), from, from + Math.min(size, maxBytes)),
                size,
                size > maxBytes);
    }

    /** Returns the value of a record. A block becomes a line for each row. */
    static @Nullable Content ofValue(RecordView record, Format keyFormat, Format valueFormat, int maxBytes) {
        List<RowBlock.Row> rows = BlockRows.of(record);
        if (rows == null) {
            return of(record.value(), valueFormat, maxBytes);
        }
        StringBuilder text = new StringBuilder(rows.isEmpty() ? "watermarks" : "a block of rows (" + rows.size() + ")");
        rows.stream()
                .takeWhile(row -> text.length() < maxBytes)
                .forEach(row -> text.append("\n" + Instant.ofEpochMilli(row.timestampMs()) + "  "
                        + text(row.key(), keyFormat, maxBytes) + "  " + text(row.value(), valueFormat, maxBytes)));
        return new Content("rows", text.toString(), record.valueBytes(), text.length() >= maxBytes);
    }

    private static String text(byte @Nullable [] bytes, Format format, int maxBytes) {
        Content content = of(bytes == null ? null : ByteBuffer.wrap(bytes), format, maxBytes);
        return content == null ? "null" : content.text;
    }
}
