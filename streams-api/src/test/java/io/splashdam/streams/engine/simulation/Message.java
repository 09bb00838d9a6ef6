package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.Row;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.header.Header;

/** Holds the content of a record in the simulated log. */
@SuppressWarnings("ArrayRecordComponent")
record Message(long timestampMs, byte[] key, byte[] value, List<Header> headers) {
    static Message of(long timestampMs, String key, String value) {
        return new Message(timestampMs, bytes(key), bytes(value), List.of());
    }

    /** Copies a record that a sink has serialized. */
    static Message of(Row row) {
        return new Message(
                row.timestampMs(), row.key().copyOfBytes(), row.value().copyOfBytes(), List.copyOf(row.headers()));
    }

    Message with(Header only) {
        return new Message(timestampMs, key, value, List.of(only));
    }

    String keyText() {
        return text(key);
    }

    String valueText() {
        return text(value);
    }

    int sizeBytes() {
        return (key == null ? 0 : key.length) + (value == null ? 0 : value.length);
    }

    /** @param origin the offset, relative to the base offset of the batch */
    void addTo(RecordBatch batch, int origin) {
        add(batch.keys(), key);
        add(batch.values(), value);
        batch.endRow(timestampMs, origin);
        batch.setLastHeaders(headers);
    }

    private static void add(Column column, byte[] bytes) {
        if (bytes == null) {
            column.addNull();
        } else {
            column.addBytes(bytes, 0, bytes.length);
        }
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }
}
