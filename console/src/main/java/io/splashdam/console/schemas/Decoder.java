package io.splashdam.console.schemas;

import io.splashdam.broker.record.RecordView;
import io.splashdam.console.filter.Format;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.read.BlockRows;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** Replaces keys and values that have a schema with JSON, within limits of memory and time. Owned by one request. */
public final class Decoder {
    /** A hostile schema turns each byte into 100 characters. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 2_048;

    /** Each record of a batch may have another id, or expand to a megabyte. */
    private static final long MAX_NS = 3_000_000_000L;

    private static final int MAX_HEADERS = 10_000;
    private static final int HEADER_BYTES = 5;

    /** The suffixes of keys with a time window, with a time window in a changelog, and with a session. */
    private static final int[] WINDOW_BYTES = {8, 12, 16};

    private final Schemas schemas;
    private final String topic;
    private final Format keyFormat;
    private final Format valueFormat;
    private long spentNs;
    private @Nullable String omission;

    /** Holds the JSON of a key or value, or its bytes and why they are not decoded. The id is 0 for other formats. */
    public record Part(
            @Nullable ByteBuffer bytes,
            Format format,
            int id,
            @Nullable String problem) {}

    public Decoder(Schemas schemas, String topic, Format keyFormat, Format valueFormat) {
        this.schemas = schemas;
        this.topic = topic;
        this.keyFormat = keyFormat;
        this.valueFormat = valueFormat;
    }

    /** Returns why a record since the last call was not decoded although it may be valid, or null. */
    public @Nullable String takeOmission() {
        String reason = omission;
        omission = null;
        return reason;
    }

    /** Returns the record itself, or a copy with JSON. */
    public RecordView decode(RecordView record) {
        boolean isPlain = !mayHaveId(record.buffer(), record.keyPosition(), record.keyBytes())
                && !mayHaveId(record.buffer(), record.valuePosition(), record.valueBytes());
        if (isPlain || !schemas.exists()) {
            return record;
        }
        Part key = decode(record.key(), true);
        Part value = decode(record.value(), false);
        if (record.headerCount() > MAX_HEADERS) {
            omission = "A message has more than " + MAX_HEADERS + " headers";
            return record;
        }
        return BlockRows.record(record.offset(), record.timestampMs(), key.bytes, value.bytes, record.headers());
    }

    /** Returns the id of a schema with which some bytes seem to begin, or 0. */
    public static int idOf(ByteBuffer bytes) {
        return mayHaveId(bytes, 0, bytes.remaining()) ? bytes.getInt(1) : 0;
    }

    /** {@code WireFormat} would require a copy, and its jar. */
    private static boolean mayHaveId(ByteBuffer bytes, int from, int size) {
        return size >= HEADER_BYTES && bytes.get(from) == 0 && bytes.getInt(from + 1) > 0;
    }

    public Part decode(@Nullable ByteBuffer bytes, boolean isKey) {
        Format format = isKey ? keyFormat : valueFormat;
        boolean isWanted = (format == Format.AUTO || format == Format.JSON) && schemas.exists();
        if (!isWanted || bytes == null || !mayHaveId(bytes, 0, bytes.remaining())) {
            return new Part(bytes, format, 0, null);
        }
        int id = bytes.getInt(1);
        if (bytes.remaining() > MAX_BYTES || spentNs > MAX_NS) {
            omission = bytes.remaining() > MAX_BYTES
                    ? "With this heap, the console decodes up to " + (MAX_BYTES >> 10) + " KB"
                    : "Decoding or the schema registry takes too long";
            return new Part(bytes, format, id, omission);
        }
        long startNs = System.nanoTime();
        try {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(0, copy);
            String json = toJson(copy, isKey, format == Format.JSON ? null : topic + (isKey ? "-key" : "-value"));
            return json == null
                    ? new Part(bytes, format, 0, null)
                    : new Part(ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)), format, id, null);
        } catch (KafkaException | Refusal e) {
            omission = e instanceof SerializationException ? omission : e.getMessage();
            return new Part(bytes, format, id, e.getMessage());
        } finally {
            spentNs += System.nanoTime() - startNs;
        }
    }

    /** A window begins with a zero byte, which no format accepts after a complete key. */
    private @Nullable String toJson(byte[] bytes, boolean isKey, @Nullable String subject) {
        try {
            return schemas.reader().toJson(bytes, subject);
        } catch (SerializationException withoutWindow) {
            for (int suffix : WINDOW_BYTES) {
                int size = bytes.length - suffix;
                try {
                    if (isKey && size >= HEADER_BYTES && bytes[size] == 0) {
                        String key = schemas.reader().toJson(Arrays.copyOf(bytes, size), subject);
                        ByteBuffer window = ByteBuffer.wrap(bytes, size, suffix);
                        String end = suffix == 2 * Long.BYTES ? ",\"end\":" + window.getLong() : "";
                        return key == null ? null : "{\"key\":" + key + ",\"start\":" + window.getLong() + end + "}";
                    }
                } catch (SerializationException e) {
                    // The key may have another kind of window.
                }
            }
            throw withoutWindow;
        }
    }
}
