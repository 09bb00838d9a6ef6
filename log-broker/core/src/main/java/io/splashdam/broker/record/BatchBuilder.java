package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds record batches, one after another, in buffers that the caller provides. Without compression, it allocates no
 * memory per record (RecordBatchBenchmark).
 *
 * <pre>{@code
 * builder.begin(buffer);
 * while (more && builder.hasCapacityFor(key, value)) {
 *     builder.append(timestampMs, key, value);
 * }
 * ByteBuffer batch = builder.build();
 * }</pre>
 *
 * <p>Not thread-safe. The settings apply to all following batches. Offsets begin at 0 until the log assigns the final
 * ones.
 */
public final class BatchBuilder {
    /** The default of Kafka's producer setting {@code batch.size}. */
    public static final int DEFAULT_MAX_BATCH_BYTES = 16 * 1024;

    private static final List<RecordHeader> NO_HEADERS = List.of();
    private static final byte[] ZERO_HEADERS = {0};
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int NULL = -1;
    private static final long NO_TIMESTAMP = -1;

    /** The maximum size of a record without its key, value and headers: attributes, deltas and length fields. */
    private static final int MAX_RECORD_OVERHEAD_BYTES = 5 + 1 + 10 + 5 + 5 + 5 + 5;

    private final int maxBatchBytes;
    private final BatchView header = new BatchView();
    private Compression compression = Compression.NONE;
    private long producerId = BatchView.NO_PRODUCER_ID;
    private short producerEpoch = BatchView.NO_PRODUCER_EPOCH;
    private int baseSequence = BatchView.NO_SEQUENCE;
    private boolean isTransactional;
    private boolean isControl;
    private @Nullable BoundedBytes compressed;
    private byte[] plain = {};

    private ByteBuffer buffer = NOTHING;

    /** The array of the buffer, if that begins with it. Writing to it needs fewer checks. */
    private byte @Nullable [] array;

    private int at = BatchView.HEADER_BYTES;
    private int count;
    private long baseTimestamp;
    private long maxTimestamp;

    /** Creates a builder for batches of at most {@link #DEFAULT_MAX_BATCH_BYTES}. */
    public BatchBuilder() {
        this(DEFAULT_MAX_BATCH_BYTES);
    }

    /**
     * Creates a builder.
     *
     * @param maxBatchBytes the size of a batch, before compression, from which {@link #hasCapacityFor} returns false
     */
    public BatchBuilder(int maxBatchBytes) {
        this.maxBatchBytes = maxBatchBytes;
    }

    /** Sets the compression of the following batches. The default is none. */
    public BatchBuilder compression(Compression compression) {
        this.compression = compression;
        return this;
    }

    /** Sets the producer id, the epoch, and the sequence number of the first record of the next batch. */
    public BatchBuilder producer(long producerId, short producerEpoch, int baseSequence) {
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        this.baseSequence = baseSequence;
        return this;
    }

    /** Sets whether the following batches belong to a transaction. */
    public BatchBuilder transactional(boolean isTransactional) {
        this.isTransactional = isTransactional;
        return this;
    }

    /** Sets whether the following batches are control batches, which contain transaction markers instead of data. */
    public BatchBuilder control(boolean isControl) {
        this.isControl = isControl;
        return this;
    }

    /**
     * Begins an empty batch at position 0 of a heap or direct buffer. If the buffer is too small, the builder replaces
     * it with a larger one of the same kind. Use only the buffer that {@link #build} returns.
     */
    public void begin(ByteBuffer buffer) {
        writeTo(buffer.clear());
        at = BatchView.HEADER_BYTES;
        count = 0;
        maxTimestamp = Long.MIN_VALUE;
    }

    private void writeTo(ByteBuffer next) {
        buffer = next;
        array = next.hasArray() && next.arrayOffset() == 0 ? next.array() : null;
    }

    /** Returns whether the current batch has no records. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** Returns the number of records in the current batch. */
    public int count() {
        return count;
    }

    /** Returns the size of the current batch in bytes before compression, including the header. */
    public int sizeBytes() {
        return at;
    }

    /**
     * Returns whether a record of this size fits into the batch. An empty batch accepts a record of any size. A length
     * of -1 stands for null.
     */
    public boolean hasCapacityFor(int keyBytes, int valueBytes) {
        return count == 0
                || (long) at + MAX_RECORD_OVERHEAD_BYTES + Math.max(keyBytes, 0) + Math.max(valueBytes, 0)
                        <= maxBatchBytes;
    }

    /** Appends a record without headers. */
    public void append(long timestampMs, byte @Nullable [] key, byte @Nullable [] value) {
        append(timestampMs, key, value, NO_HEADERS);
    }

    /** Appends a record. */
    public void append(long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
        int keyBytes = key == null ? NULL : key.length;
        int valueBytes = value == null ? NULL : value.length;
        beginRecord(timestampMs, keyBytes, valueBytes, sizeOfHeaders(headers));
        putVarint(keyBytes);
        if (key != null) {
            putBytes(key);
        }
        putVarint(valueBytes);
        if (value != null) {
            putBytes(value);
        }
        putHeaders(headers);
    }

    /**
     * Appends a record without headers. The key and the value are copied from ranges of the arrays. A negative length
     * stands for null.
     */
    public void append(
            long timestampMs, byte[] key, int keyAt, int keyBytes, byte[] value, int valueAt, int valueBytes) {
        append(timestampMs, key, keyAt, keyBytes, value, valueAt, valueBytes, ZERO_HEADERS, ZERO_HEADERS.length);
    }

    /**
     * Appends a record from ranges of arrays, like the method without headers.
     *
     * @param headers begins with the headers in the format of a record, including their number
     */
    public void append(
            long timestampMs,
            byte[] key,
            int keyAt,
            int keyBytes,
            byte[] value,
            int valueAt,
            int valueBytes,
            byte[] headers,
            int headerBytes) {
        beginRecord(timestampMs, keyBytes, valueBytes, headerBytes);
        putVarint(keyBytes);
        putBytes(key, keyAt, Math.max(keyBytes, 0));
        putVarint(valueBytes);
        putBytes(value, valueAt, Math.max(valueBytes, 0));
        putBytes(headers, 0, headerBytes);
    }

    /**
     * Appends a record without headers. Copies the remaining bytes of the key and the value, without changing their
     * positions.
     */
    public void append(long timestampMs, @Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        append(timestampMs, key, value, NO_HEADERS);
    }

    /** Appends a record. Copies the remaining bytes of the key and the value, without changing their positions. */
    public void append(
            long timestampMs, @Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> headers) {
        int keyBytes = key == null ? NULL : key.remaining();
        int valueBytes = value == null ? NULL : value.remaining();
        beginRecord(timestampMs, keyBytes, valueBytes, sizeOfHeaders(headers));
        putVarint(keyBytes);
        if (key != null) {
            putBytes(key, key.position(), keyBytes);
        }
        putVarint(valueBytes);
        if (value != null) {
            putBytes(value, value.position(), valueBytes);
        }
        putHeaders(headers);
    }

    /** Appends a copy of the record that a cursor points to. Only its offset and timestamp deltas change. */
    public void append(RecordView record) {
        List<RecordHeader> headers = record.headers();
        beginRecord(record.timestampMs(), record.keyBytes(), record.valueBytes(), sizeOfHeaders(headers));
        putVarint(record.keyBytes());
        putBytes(record.buffer(), record.keyPosition(), Math.max(record.keyBytes(), 0));
        putVarint(record.valueBytes());
        putBytes(record.buffer(), record.valuePosition(), Math.max(record.valueBytes(), 0));
        putHeaders(headers);
    }

    /**
     * Completes the batch: compresses the records, and writes the header and the checksum. In the returned buffer, the
     * position is 0 and the limit is the size of the batch.
     */
    public ByteBuffer build() {
        if (count == 0) {
            throw new IllegalStateException("Expected at least one record in the batch, but it is empty");
        }
        if (compression != Compression.NONE) {
            compressRecords();
        }
        buffer.putLong(BatchView.BASE_OFFSET, 0L);
        buffer.putInt(BatchView.LENGTH, at - BatchView.LOG_OVERHEAD_BYTES);
        buffer.putInt(BatchView.LEADER_EPOCH, -1);
        buffer.put(BatchView.MAGIC_AT, BatchView.MAGIC);
        buffer.putShort(BatchView.ATTRIBUTES, attributes());
        buffer.putInt(BatchView.LAST_OFFSET_DELTA, count - 1);
        buffer.putLong(BatchView.BASE_TIMESTAMP, baseTimestamp);
        buffer.putLong(BatchView.MAX_TIMESTAMP, maxTimestamp);
        buffer.putLong(BatchView.PRODUCER_ID, producerId);
        buffer.putShort(BatchView.PRODUCER_EPOCH, producerEpoch);
        buffer.putInt(BatchView.BASE_SEQUENCE, baseSequence);
        buffer.putInt(BatchView.COUNT, count);
        buffer.limit(at).position(0);
        buffer.putInt(BatchView.CRC, header.wrap(buffer, 0).computedCrc());
        return buffer;
    }

    /**
     * Returns a batch without records that covers the offsets from {@code baseOffset} (inclusive) to {@code nextOffset}
     * (exclusive), as log compaction leaves them behind.
     */
    public static ByteBuffer empty(long baseOffset, long nextOffset, int leaderEpoch) {
        ByteBuffer batch = ByteBuffer.allocate(BatchView.HEADER_BYTES);
        batch.putLong(BatchView.BASE_OFFSET, baseOffset);
        batch.putInt(BatchView.LENGTH, BatchView.HEADER_BYTES - BatchView.LOG_OVERHEAD_BYTES);
        batch.putInt(BatchView.LEADER_EPOCH, leaderEpoch);
        batch.put(BatchView.MAGIC_AT, BatchView.MAGIC);
        batch.putInt(BatchView.LAST_OFFSET_DELTA, Math.toIntExact(nextOffset - baseOffset - 1));
        batch.putLong(BatchView.BASE_TIMESTAMP, NO_TIMESTAMP);
        batch.putLong(BatchView.MAX_TIMESTAMP, NO_TIMESTAMP);
        batch.putLong(BatchView.PRODUCER_ID, BatchView.NO_PRODUCER_ID);
        batch.putShort(BatchView.PRODUCER_EPOCH, BatchView.NO_PRODUCER_EPOCH);
        batch.putInt(BatchView.BASE_SEQUENCE, BatchView.NO_SEQUENCE);
        batch.putInt(BatchView.CRC, new BatchView().wrap(batch, 0).computedCrc());
        return batch;
    }

    private short attributes() {
        return (short) (compression.id()
                | (isTransactional ? BatchView.TRANSACTIONAL_BIT : 0)
                | (isControl ? BatchView.CONTROL_BIT : 0));
    }

    private void beginRecord(long timestampMs, int keyBytes, int valueBytes, int headerBytes) {
        if (count == 0) {
            baseTimestamp = timestampMs;
        }
        maxTimestamp = Math.max(maxTimestamp, timestampMs);
        long timestampDelta = timestampMs - baseTimestamp;
        int bodyBytes = 1
                + Varints.sizeOf(timestampDelta)
                + Varints.sizeOf(count)
                + sizeOfBytes(keyBytes)
                + sizeOfBytes(valueBytes)
                + headerBytes;
        reserve(MAX_RECORD_OVERHEAD_BYTES + bodyBytes);
        putVarint(bodyBytes);
        putByte(0);
        putVarint(timestampDelta);
        putVarint(count);
        count++;
    }

    private static int sizeOfBytes(int length) {
        return Varints.sizeOf(length) + Math.max(length, 0);
    }

    private static int sizeOfHeaders(List<RecordHeader> headers) {
        int size = Varints.sizeOf(headers.size());
        for (int i = 0; i < headers.size(); i++) {
            byte[] value = headers.get(i).value();
            size += sizeOfBytes(utf8(headers.get(i)).length) + sizeOfBytes(value == null ? NULL : value.length);
        }
        return size;
    }

    private void putHeaders(List<RecordHeader> headers) {
        putVarint(headers.size());
        for (int i = 0; i < headers.size(); i++) {
            byte[] key = utf8(headers.get(i));
            putVarint(key.length);
            putBytes(key);
            byte[] value = headers.get(i).value();
            putVarint(value == null ? NULL : value.length);
            if (value != null) {
                putBytes(value);
            }
        }
    }

    private static byte[] utf8(RecordHeader header) {
        return header.key().getBytes(StandardCharsets.UTF_8);
    }

    private void putBytes(byte[] bytes) {
        putBytes(bytes, 0, bytes.length);
    }

    private void putBytes(byte[] bytes, int from, int length) {
        if (array != null) {
            System.arraycopy(bytes, from, array, at, length);
        } else {
            buffer.put(at, bytes, from, length);
        }
        at += length;
    }

    private void putBytes(ByteBuffer bytes, int from, int length) {
        buffer.put(at, bytes, from, length);
        at += length;
    }

    private void putByte(int value) {
        if (array != null) {
            array[at++] = (byte) value;
        } else {
            buffer.put(at++, (byte) value);
        }
    }

    private void putVarint(long value) {
        long rest = Varints.zigZag(value);
        while ((rest & ~0x7FL) != 0) {
            putByte((int) rest | 0x80);
            rest >>>= 7;
        }
        putByte((int) rest);
    }

    /** Replaces the records in the buffer with their compressed form. */
    private void compressRecords() {
        BoundedBytes into = compressed;
        if (into == null) {
            into = new BoundedBytes(Integer.MAX_VALUE - 8);
            compressed = into;
        }
        into.clear();
        int plainBytes = at - BatchView.HEADER_BYTES;
        if (buffer.hasArray()) {
            compression.compressQuickly(
                    buffer.array(), buffer.arrayOffset() + BatchView.HEADER_BYTES, plainBytes, into);
        } else {
            plain = plain.length < plainBytes ? new byte[plainBytes] : plain;
            buffer.get(BatchView.HEADER_BYTES, plain, 0, plainBytes);
            compression.compressQuickly(plain, 0, plainBytes, into);
        }
        at = BatchView.HEADER_BYTES;
        reserve(into.size());
        putBytes(into.array(), 0, into.size());
    }

    private void reserve(int more) {
        long needed = (long) at + more;
        if (needed > buffer.capacity()) {
            grow(needed);
        }
    }

    private void grow(long needed) {
        if (needed > Integer.MAX_VALUE - 8) {
            throw new IllegalArgumentException(
                    "Expected a batch below 2 GiB, but with the next record it would have " + needed + " bytes");
        }
        int capacity = (int) Math.min(Integer.MAX_VALUE - 8, Math.max(needed, buffer.capacity() * 2L));
        ByteBuffer larger = buffer.isDirect() ? ByteBuffer.allocateDirect(capacity) : ByteBuffer.allocate(capacity);
        writeTo(larger.put(0, buffer, 0, at));
    }
}
