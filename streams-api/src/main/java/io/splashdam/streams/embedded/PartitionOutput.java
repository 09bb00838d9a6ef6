package io.splashdam.streams.embedded;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
    private final ByteSink headers = new ByteSink(64);

    // Consecutive records usually have the same header.
    private String lastHeaderKey = "";
    private byte[] lastHeaderKeyBytes = {};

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
        encode(serialized.headers());
        builder.append(
                serialized.timestampMs(),
                key.bytes(),
                key.at(),
                key.length(),
                value.bytes(),
                value.at(),
                value.length(),
                headers.array(),
                headers.size());
    }

    private void encode(List<Header> all) {
        headers.clear();
        headers.writeVarlong(all.size());
        for (int i = 0; i < all.size(); i++) {
            Header header = all.get(i);
            if (!lastHeaderKey.equals(header.key())) {
                lastHeaderKey = header.key();
                lastHeaderKeyBytes = lastHeaderKey.getBytes(StandardCharsets.UTF_8);
            }
            encodeSized(lastHeaderKeyBytes);
            encodeSized(header.value());
        }
    }

    private void encodeSized(byte @Nullable [] bytes) {
        headers.writeVarlong(bytes == null ? -1 : bytes.length);
        if (bytes != null) {
            headers.write(bytes, 0, bytes.length);
        }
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
