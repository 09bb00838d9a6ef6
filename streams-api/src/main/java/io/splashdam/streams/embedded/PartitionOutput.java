package io.splashdam.streams.embedded;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the records that a commit writes to one partition. Its buffers are reused for later commits.
 *
 * <p>Owned by its transaction.
 */
final class PartitionOutput {
    private static final int MAX_BATCH_BYTES = 128 * 1024;
    private static final int FIRST_BYTES = 16 * 1024;
    private static final int MAX_KEPT_BYTES = 32 << 20;

    private final OutputCompression compression;
    private final BatchBuilder builder = new BatchBuilder(MAX_BATCH_BYTES);
    private ByteBuffer current = ByteBuffer.allocate(FIRST_BYTES);
    private ByteBuffer full = ByteBuffer.allocate(0);
    private ByteBuffer keyView = current.duplicate();
    private ByteBuffer valueView = current.duplicate();
    private long records;

    /** The size of the batches in {@link #full} before compression. */
    private long fullBytes;

    PartitionOutput(OutputCompression compression) {
        this.compression = compression;
        builder.begin(current);
    }

    boolean isEmpty() {
        return records == 0;
    }

    long records() {
        return records;
    }

    /** Returns the size before compression. */
    long bytes() {
        return fullBytes + (builder.isEmpty() ? 0L : builder.sizeBytes());
    }

    void append(Row serialized) {
        Field key = serialized.key();
        Field value = serialized.value();
        if (!builder.hasCapacityFor(key.length(), value.length())) {
            finishBatch();
        }
        records++;
        long timestampMs = serialized.timestampMs();
        if (serialized.headers().isEmpty()) {
            builder.append(timestampMs, key.bytes(), key.at(), key.length(), value.bytes(), value.at(), value.length());
            return;
        }
        keyView = viewOf(keyView, key.bytes());
        valueView = viewOf(valueView, value.bytes());
        builder.append(timestampMs, slice(keyView, key), slice(valueView, value), recordHeaders(serialized.headers()));
    }

    /** Returns a buffer over {@code bytes}. Reuses {@code view} if it already refers to the same array. */
    private static ByteBuffer viewOf(ByteBuffer view, byte[] bytes) {
        return view.array() == bytes ? view : ByteBuffer.wrap(bytes);
    }

    private static @Nullable ByteBuffer slice(ByteBuffer view, Field field) {
        return field.length() < 0
                ? null
                : view.limit(field.at() + field.length()).position(field.at());
    }

    private static List<RecordHeader> recordHeaders(List<Header> headers) {
        List<RecordHeader> converted = new ArrayList<>(headers.size());
        for (Header header : headers) {
            converted.add(new RecordHeader(header.key(), header.value()));
        }
        return converted;
    }

    private void finishBatch() {
        fullBytes += builder.sizeBytes();
        current = compression.build(builder);
        if (full.remaining() < current.limit()) {
            ByteBuffer larger = ByteBuffer.allocate(Math.max(2 * full.capacity(), full.position() + current.limit()));
            full = larger.put(full.flip());
        }
        full.put(current);
        builder.begin(current);
    }

    /** Returns all batches in one buffer, one after the other. */
    ByteBuffer finish() {
        if (full.position() == 0) {
            current = compression.build(builder);
            return current;
        }
        if (!builder.isEmpty()) {
            finishBatch();
        }
        return full.duplicate().flip();
    }

    void clear() {
        records = 0;
        fullBytes = 0;
        full = full.capacity() > MAX_KEPT_BYTES ? ByteBuffer.allocate(0) : full.clear();
        builder.begin(current);
    }
}
