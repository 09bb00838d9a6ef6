package io.splashdam.broker.record;

import java.nio.ByteBuffer;

/**
 * Rewrites a batch without some of its records, as Kafka's log cleaner does. Offsets, sequence numbers, producer id,
 * leader epoch and compression stay the same. Consumers only see a gap in the offsets.
 *
 * <pre>{@code
 * rewriter.begin(batch, BatchRewriter.SAME_HORIZON);
 * while (cursor.next()) {
 *     if (isRetained) rewriter.keep(cursor.record());
 * }
 * ByteBuffer smaller = rewriter.build();
 * }</pre>
 *
 * <p>Owned by one thread. The buffer of the result is reused for the next batch.
 */
public final class BatchRewriter {
    /** Keeps the delete horizon of the batch as it is, whether set or not. */
    public static final long SAME_DELETE_HORIZON = -1;

    private static final long NO_TIMESTAMP = -1;

    private final BoundedBytes plain = new BoundedBytes(Integer.MAX_VALUE - 8);
    private final BoundedBytes packed = new BoundedBytes(Integer.MAX_VALUE - 8);
    private final BatchView view = new BatchView();
    private final byte[] header = new byte[BatchView.HEADER_BYTES];
    private BatchView batch = view;
    private ByteBuffer result = ByteBuffer.allocate(0);
    private boolean isShifted;
    private long baseTimestampMs;
    private long maxTimestampMs;
    private int count;

    /**
     * Begins to rewrite a batch.
     *
     * @param batch must not change until {@link #build} returns
     * @param deleteHorizonMs the time from which on tombstones and transaction markers of the batch may be deleted, or
     *     {@link #SAME_DELETE_HORIZON}. As in Kafka, it replaces the base timestamp, and an attribute bit marks it
     *     (KIP-534).
     */
    public void begin(BatchView batch, long deleteHorizonMs) {
        this.batch = batch;
        plain.clear();
        isShifted = deleteHorizonMs != SAME_DELETE_HORIZON;
        baseTimestampMs = isShifted ? deleteHorizonMs : batch.baseTimestamp();
        maxTimestampMs = NO_TIMESTAMP;
        count = 0;
        plain.write(header, 0, header.length);
    }

    /** Retains a record. The records must be passed in the order of the batch, by a cursor that reads it. */
    public void retain(RecordView record) {
        count++;
        maxTimestampMs = Math.max(maxTimestampMs, record.timestampMs());
        if (isShifted) {
            rewrite(record);
        } else {
            write(record.buffer(), record.position(), record.sizeBytes());
        }
    }

    /** Writes the record with a new timestamp delta, because the base timestamp has changed. */
    private void rewrite(RecordView record) {
        long timestampDelta = record.timestampMs() - baseTimestampMs;
        int offsetDelta = (int) (record.offset() - batch.baseOffset());
        int tailBytes = record.position() + record.sizeBytes() - record.tailPosition();
        putVarlong(Varints.zigZag((long) 1 + Varints.sizeOf(timestampDelta) + Varints.sizeOf(offsetDelta) + tailBytes));
        plain.write(0);
        putVarlong(Varints.zigZag(timestampDelta));
        putVarlong(Varints.zigZag((long) offsetDelta));
        write(record.buffer(), record.tailPosition(), tailBytes);
    }

    private void putVarlong(long zigZagged) {
        long rest = zigZagged;
        while ((rest & ~0x7FL) != 0) {
            plain.write((int) (rest | 0x80) & 0xFF);
            rest >>>= 7;
        }
        plain.write((int) rest);
    }

    private void write(ByteBuffer from, int at, int bytes) {
        plain.reserve(bytes);
        from.get(at, plain.array(), plain.size(), bytes);
        plain.advance(bytes);
    }

    /**
     * Completes the batch with the retained records, of which there must be at least one. The result is valid until the
     * next call of {@link #begin}.
     */
    public ByteBuffer build() {
        if (count == 0) {
            throw new IllegalStateException("Expected at least one retained record, but there is none");
        }
        int attributes = batch.attributes() | (isShifted ? BatchView.DELETE_HORIZON_BIT : 0);
        long max = batch.isLogAppendTime() ? batch.maxTimestamp() : maxTimestampMs;
        return finish(pack(), attributes, baseTimestampMs, max, count);
    }

    private BoundedBytes pack() {
        if (batch.compressionId() == Compression.NONE.id()) {
            return plain;
        }
        packed.clear();
        packed.write(header, 0, header.length);
        Compression.of(batch.compressionId())
                .compress(plain.array(), header.length, plain.size() - header.length, packed);
        return packed;
    }

    /**
     * Returns the batch without any records. Its header still contains the offsets and the last sequence number of the
     * producer.
     */
    public ByteBuffer empty(BatchView emptied) {
        batch = emptied;
        plain.clear();
        plain.write(header, 0, header.length);
        int attributes = emptied.attributes() & ~BatchView.COMPRESSION_MASK & ~BatchView.DELETE_HORIZON_BIT;
        return finish(plain, attributes, NO_TIMESTAMP, emptied.maxTimestamp(), 0);
    }

    private ByteBuffer finish(BoundedBytes bytes, int attributes, long baseTimestamp, long maxTimestamp, int records) {
        ByteBuffer into = ByteBuffer.wrap(bytes.array(), 0, bytes.size());
        into.put(0, batch.buffer(), batch.position(), BatchView.HEADER_BYTES);
        into.putInt(BatchView.LENGTH, bytes.size() - BatchView.LOG_OVERHEAD_BYTES);
        into.putShort(BatchView.ATTRIBUTES, (short) attributes);
        into.putLong(BatchView.BASE_TIMESTAMP, baseTimestamp);
        into.putLong(BatchView.MAX_TIMESTAMP, maxTimestamp);
        into.putInt(BatchView.COUNT, records);
        into.putInt(BatchView.CRC, view.wrap(into, 0).computedCrc());
        result = into;
        return into;
    }

    /** Returns the last batch that {@link #build} or {@link #empty} created. */
    public ByteBuffer result() {
        return result.duplicate();
    }
}
