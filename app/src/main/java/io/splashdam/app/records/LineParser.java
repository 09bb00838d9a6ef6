package io.splashdam.app.records;

import io.splashdam.shell.ByteFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Parses a line of text as a record. Pure.
 *
 * <pre>
 *   h1:v1,h2:v2 \t key \t value      headers and key are optional, depending on the layout
 * </pre>
 */
record LineParser(String topic, @Nullable Integer partition, Layout layout, Formats formats, Fixed fixed) {
    /** The parts of a line and the separators between them. A key or value that equals {@code nullMarker} is null. */
    record Layout(
            boolean hasKey,
            boolean hasHeaders,
            byte[] keySeparator,
            byte[] headersDelimiter,
            String headersSeparator,
            String headerKeySeparator,
            byte @Nullable [] nullMarker) {}

    /** Converts the texts of keys and values to their bytes, or throws a {@link ByteFormat.Mismatch}. */
    record Formats(UnaryOperator<byte[]> key, UnaryOperator<byte[]> value) {
        static final Formats PLAIN = new Formats(ByteFormat.UTF8::parse, ByteFormat.UTF8::parse);
    }

    /** The key and the headers that are the same for all records. */
    record Fixed(byte @Nullable [] key, List<Header> headers) {
        static final Fixed NOTHING = new Fixed(null, List.of());
    }

    /** Thrown for a line that does not have the expected layout or format. */
    static final class InvalidLine extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidLine(String message) {
            super(message);
        }
    }

    /**
     * Parses one line.
     *
     * @throws InvalidLine if a separator is missing, or a part does not have its format
     */
    ProducerRecord<byte[], byte[]> parse(byte[] line) {
        int start = 0;
        var headers = new ArrayList<>(fixed.headers());
        if (layout.hasHeaders()) {
            int end = indexOf(line, layout.headersDelimiter(), start);
            if (end < 0 || !addHeaders(new String(line, start, end - start, StandardCharsets.UTF_8), headers)) {
                throw new InvalidLine("has no valid headers, or no separator after them");
            }
            start = end + layout.headersDelimiter().length;
        }
        byte[] key = fixed.key();
        if (layout.hasKey()) {
            int end = indexOf(line, layout.keySeparator(), start);
            if (end < 0) {
                throw new InvalidLine("has no separator after the key");
            }
            key = unlessNull(Arrays.copyOfRange(line, start, end), formats.key(), "key");
            start = end + layout.keySeparator().length;
        }
        byte[] value = start == 0 ? line : Arrays.copyOfRange(line, start, line.length);
        return new ProducerRecord<>(topic, partition, null, key, unlessNull(value, formats.value(), "value"), headers);
    }

    /** Returns a record whose value is the whole input, such as the content of a file. */
    ProducerRecord<byte[], byte[]> parseWhole(byte[] value) {
        return new ProducerRecord<>(
                topic, partition, null, fixed.key(), unlessNull(value, formats.value(), "value"), fixed.headers());
    }

    private boolean addHeaders(String text, List<Header> headers) {
        if (text.isEmpty()) {
            return true;
        }
        for (String header : text.split(java.util.regex.Pattern.quote(layout.headersSeparator()), -1)) {
            int separator = header.indexOf(layout.headerKeySeparator());
            if (separator < 0) {
                return false;
            }
            String value =
                    header.substring(separator + layout.headerKeySeparator().length());
            headers.add(new RecordHeader(header.substring(0, separator), value.getBytes(StandardCharsets.UTF_8)));
        }
        return true;
    }

    private byte @Nullable [] unlessNull(byte[] part, UnaryOperator<byte[]> format, String role) {
        if (Arrays.equals(part, layout.nullMarker())) {
            return null;
        }
        try {
            return format.apply(part);
        } catch (ByteFormat.Mismatch mismatch) {
            throw new InvalidLine("has an unreadable " + role + ": " + mismatch.getMessage());
        }
    }

    private static int indexOf(byte[] line, byte[] separator, int from) {
        for (int i = from; i <= line.length - separator.length; i++) {
            if ((separator.length == 0 || line[i] == separator[0])
                    && Arrays.equals(line, i, i + separator.length, separator, 0, separator.length)) {
                return i;
            }
        }
        return -1;
    }
}
