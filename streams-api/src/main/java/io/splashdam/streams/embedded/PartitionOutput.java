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

    private static final int MAX_KEPT_BYTES = 32 << 20;

    private final OutputCompression compression;

    private OutputCompression.Batch current;
    private ByteBuffer full = ByteBuffer.allocate(0);
    private final ByteSink headers = new ByteSink(64);

    // Consecutive records usually have the same header.
    private String lastHeaderKey = "";
    private byte[] lastHeaderKeyBytes = {};

    private long records;

    /** The size of the full batches before compression. */
    private long fullBytes;

    PartitionOutput(OutputCompression compression) {
        this.compression = compression;
        this.current = compression.newBatch();
    }

    boolean isEmpty() {
        return records == 0;
    }

    long records() {
        return records;
    }

    /** Returns the size before compression. */
    long bytes() {
        return fullBytes + (current.builder.isEmpty() ? 0L : current.builder.sizeBytes());
    }

    /** Returns by how much {@link #bytes} has grown. */
    long append(Row serialized) {
        encode(serialized.headers());
        Field key = serialized.key();
        Field value = serialized.value();
        return append(
                serialized.timestampMs(),
                key.bytes(),
                key.at(),
                key.length(),
                value.bytes(),
                value.at(),
                value.length(),
                headers);
    }

    /** Does the same for ranges of arrays, and for headers in the format of a batch. */
    long append(
            long timestampMs,
            byte[] key,
            int keyAt,
            int keyBytes,
            byte[] value,
            int valueAt,
            int valueBytes,
            ByteSink encodedHeaders) {
        if (!current.builder.hasCapacityFor(keyBytes, valueBytes)) {
            finishBatch();
        }
        BatchBuilder builder = current.builder;
        int before = builder.isEmpty() ? 0 : builder.sizeBytes();
        records++;
        builder.append(
                timestampMs,
                key,
                keyAt,
                keyBytes,
                value,
                valueAt,
                valueBytes,
                encodedHeaders.array(),
                encodedHeaders.size());
        return builder.sizeBytes() - before;
    }

    /** Leaves out some offsets, which count as {@link #records}. */
    void skip(long offsets) {
        if (!current.builder.isEmpty()) {
            finishBatch();
        }
        compression.awaitAll();
        ByteBuffer gap = BatchBuilder.empty(0, offsets, -1);
        fullBytes += gap.limit();
        addFull(gap);
        records += offsets;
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
        fullBytes += current.builder.sizeBytes();
        compression.submit(current, this::addFull);
        current = compression.newBatch();
    }

    private void addFull(ByteBuffer batch) {
        if (full.remaining() < batch.limit()) {
            ByteBuffer larger = ByteBuffer.allocate(Math.max(2 * full.capacity(), full.position() + batch.limit()));
            full = larger.put(full.flip());
        }
        full.put(batch);
    }

    /** Returns all batches in one buffer, one after the other. */
    ByteBuffer finish() {
        if (fullBytes == 0) {
            return compression.build(current);
        }
        if (!current.builder.isEmpty()) {
            finishBatch();
        }
        compression.awaitAll();
        return full.duplicate().flip();
    }

    /** Requires that the compression holds no batch of this output. */
    void clear() {
        records = 0;
        fullBytes = 0;
        full = full.capacity() > MAX_KEPT_BYTES ? ByteBuffer.allocate(0) : full.clear();
        current.begin();
    }
}
