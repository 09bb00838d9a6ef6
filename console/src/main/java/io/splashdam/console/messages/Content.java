package io.splashdam.console.messages;

import io.splashdam.broker.console.WindowedKeys;
import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.console.filter.Format;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.read.BlockRows;
import io.splashdam.console.schemas.Decoder;
import io.splashdam.console.schemas.Schemas;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds a key, a value or the value of a header as text, so that a browser never parses its numbers.
 *
 * @param bytes the size of the original, or of its JSON if it is decoded
 * @param isCut whether the text is only its beginning
 * @param schema the id of its schema, or 0
 * @param problem why it is not decoded with that schema
 * @param windowed the key and the time, if this is a binary key that looks like one with a window
 */
public record Content(
        String format,
        String text,
        int bytes,
        boolean isCut,
        int schema,
        @Nullable String problem,
        @Nullable String windowed) {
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

        /** Refuses the request if the text would lack the schema of a subject. */
        public static void requireFit(@Nullable Input input, Schemas schemas, String subject) {
            boolean isText = input != null && formatNamed(input.format) != Format.HEX;
            String versions = "/subjects/" + subject + "/versions";
            if (isText && schemas.exists() && !schemas.find(versions).isEmpty()) {
                throw Refusal.conflict("The console cannot write with the schema of " + subject
                        + "; use splashdam produce --subject or --key-subject, or enter the bytes as hex.");
            }
        }
    }

    static Format formatNamed(@Nullable String name) {
        return SearchRequest.orRefuse(() -> Format.named(name));
    }

    static @Nullable Content of(Decoder.Part part, int maxBytes) {
        return of(part, maxBytes, false);
    }

    static @Nullable Content ofKey(Decoder.Part part, int maxBytes) {
        return of(part, maxBytes, part.format() == Format.AUTO);
    }

    private static @Nullable Content of(Decoder.Part part, int maxBytes, boolean mayHaveWindow) {
        ByteBuffer buffer = part.bytes();
        if (buffer == null) {
            return null;
        }
        int from = buffer.arrayOffset();
        int size = buffer.remaining();
        Format format = part.format().resolve(buffer.array(), from, from + size);
        return new Content(
                format.toString(),
                format.print(buffer.array(), from, from + Math.min(size, maxBytes)),
                size,
                size > maxBytes,
                part.id(),
                part.problem(),
                mayHaveWindow && format == Format.HEX && size <= maxBytes
                        ? WindowedKeys.describe(buffer.array(), from, from + size)
                        : null);
    }

    /** Returns the value of a record. A block becomes a line for each row. */
    static @Nullable Content ofValue(RecordView record, Decoder decoder, int maxBytes) {
        List<RowBlock.Row> rows = BlockRows.of(record);
        if (rows == null) {
            return of(decoder.decode(record.value(), false), maxBytes);
        }
        StringBuilder text = new StringBuilder(rows.isEmpty() ? "watermarks" : "a block of rows (" + rows.size() + ")");
        rows.stream()
                .takeWhile(row -> text.length() < maxBytes)
                .forEach(row -> text.append("\n" + Instant.ofEpochMilli(row.timestampMs()) + "  "
                        + text(row.key(), true, decoder, maxBytes) + "  "
                        + text(row.value(), false, decoder, maxBytes)));
        return new Content("rows", text.toString(), record.valueBytes(), text.length() >= maxBytes, 0, null, null);
    }

    private static String text(byte @Nullable [] bytes, boolean isKey, Decoder decoder, int maxBytes) {
        Content content = bytes == null ? null : of(decoder.decode(ByteBuffer.wrap(bytes), isKey), maxBytes, isKey);
        return content == null ? "null" : Objects.requireNonNullElse(content.windowed, content.text);
    }
}
