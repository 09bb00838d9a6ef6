package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Provides a reusable view of the header of a record batch in a buffer. It reads all fields and modifies some of them
 * in place. {@link #wrap} moves the view to another batch.
 *
 * <p>Not thread-safe. The view does not change the position and limit of the buffer.
 */
public final class BatchView {
    /** The size of the batch header, which precedes the records. */
    public static final int HEADER_BYTES = 61;

    /** The size of the fields that the batch length does not include: the base offset and the length itself. */
    public static final int LOG_OVERHEAD_BYTES = 12;

    /** The magic byte of message format v2. */
    public static final byte MAGIC = 2;

    /** The producer id of a batch without an idempotent producer. */
    public static final long NO_PRODUCER_ID = -1L;

    /** The producer epoch of a batch without an idempotent producer. */
    public static final short NO_PRODUCER_EPOCH = -1;
    /** The base sequence of a batch without an idempotent producer. */
    public static final int NO_SEQUENCE = -1;

    static final int BASE_OFFSET = 0;
    static final int LENGTH = 8;
    static final int LEADER_EPOCH = 12;
    static final int MAGIC_AT = 16;
    static final int CRC = 17;

    /** The position of the attributes, from which on the checksum covers the batch. */
    public static final int ATTRIBUTES = 21;

    static final int LAST_OFFSET_DELTA = 23;
    static final int BASE_TIMESTAMP = 27;
    static final int MAX_TIMESTAMP = 35;
    static final int PRODUCER_ID = 43;
    static final int PRODUCER_EPOCH = 51;
    static final int BASE_SEQUENCE = 53;
    static final int COUNT = 57;

    static final int COMPRESSION_MASK = 0x07;
    static final int LOG_APPEND_TIME_BIT = 0x08;
    static final int TRANSACTIONAL_BIT = 0x10;
    static final int CONTROL_BIT = 0x20;
    static final int DELETE_HORIZON_BIT = 0x40;

    /**
     * Splashdam's own attribute, in a bit that Kafka does not use. After a crash, the batch is only valid if the
     * journal entry that contains it is complete.
     */
    static final int JOURNAL_ENTRY_BIT = 0x8000;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private ByteBuffer buffer = NOTHING;
    private int at;

    /** Moves this view to the batch that begins at {@code position}. The buffer must be big-endian. */
    public BatchView wrap(ByteBuffer buffer, int position) {
        this.buffer = buffer;
        this.at = position;
        return this;
    }

    /** Returns the buffer that contains the batch. */
    public ByteBuffer buffer() {
        return buffer;
    }

    /** Returns the index in {@link #buffer} at which the batch begins. */
    public int position() {
        return at;
    }

    /** Returns whether the buffer contains all bytes of the header. */
    public boolean hasHeader() {
        return buffer.limit() - at >= HEADER_BYTES;
    }

    /** Returns whether the buffer contains the complete batch, and the batch length is plausible. */
    public boolean isComplete() {
        return hasHeader() && sizeBytes() >= HEADER_BYTES && sizeBytes() <= buffer.limit() - at;
    }

    /** Returns the offset of the first record. */
    public long baseOffset() {
        return buffer.getLong(at + BASE_OFFSET);
    }

    /**
     * Returns the size of the batch in bytes, including the header. The value is meaningless if the data is damaged;
     * check {@link #isComplete} first.
     */
    public int sizeBytes() {
        return buffer.getInt(at + LENGTH) + LOG_OVERHEAD_BYTES;
    }

    /** Returns the epoch of the leader that appended the batch. */
    public int leaderEpoch() {
        return buffer.getInt(at + LEADER_EPOCH);
    }

    /** Returns the version of the message format. */
    public byte magic() {
        return buffer.get(at + MAGIC_AT);
    }

    /** Returns the checksum in the header. */
    public int crc() {
        return buffer.getInt(at + CRC);
    }

    /** Returns the attribute bits: compression, timestamp type, transactional, control and delete horizon. */
    public short attributes() {
        return buffer.getShort(at + ATTRIBUTES);
    }

    /** Returns the difference between the last and the first offset. */
    public int lastOffsetDelta() {
        return buffer.getInt(at + LAST_OFFSET_DELTA);
    }

    /** Returns the offset of the last record. Compaction may have removed the record itself. */
    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    /** Returns the offset after the last record. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    /** Returns the timestamp that the deltas of the records refer to, in milliseconds. */
    public long baseTimestamp() {
        return buffer.getLong(at + BASE_TIMESTAMP);
    }

    /** Returns the largest timestamp of the records, in milliseconds. */
    public long maxTimestamp() {
        return buffer.getLong(at + MAX_TIMESTAMP);
    }

    /** Returns the producer id, or {@link #NO_PRODUCER_ID}. */
    public long producerId() {
        return buffer.getLong(at + PRODUCER_ID);
    }

    /** Returns the producer epoch, or {@link #NO_PRODUCER_EPOCH}. */
    public short producerEpoch() {
        return buffer.getShort(at + PRODUCER_EPOCH);
    }

    /** Returns the sequence number of the first record, or {@link #NO_SEQUENCE}. */
    public int baseSequence() {
        return buffer.getInt(at + BASE_SEQUENCE);
    }

    /**
     * Returns the sequence number of the last record, or {@link #NO_SEQUENCE}. Sequence numbers wrap from {@link
     * Integer#MAX_VALUE} to 0.
     */
    public int lastSequence() {
        int base = baseSequence();
        return base == NO_SEQUENCE ? NO_SEQUENCE : Sequences.plus(base, lastOffsetDelta());
    }

    /** Returns the number of records. After compaction, it may be less than {@code lastOffsetDelta() + 1}. */
    public int count() {
        return buffer.getInt(at + COUNT);
    }

    /** Returns whether an idempotent or transactional producer wrote the batch. */
    public boolean hasProducerId() {
        return producerId() > NO_PRODUCER_ID;
    }

    /** Returns the id of the compression codec: 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd. See {@link Compression}. */
    public int compressionId() {
        return attributes() & COMPRESSION_MASK;
    }

    /** Returns whether the timestamps are those of the append, not of the producer. */
    public boolean isLogAppendTime() {
        return (attributes() & LOG_APPEND_TIME_BIT) != 0;
    }

    /** Returns whether the batch belongs to a transaction. */
    public boolean isTransactional() {
        return (attributes() & TRANSACTIONAL_BIT) != 0;
    }

    /** Returns whether the batch contains a transaction marker instead of data. */
    public boolean isControl() {
        return (attributes() & CONTROL_BIT) != 0;
    }

    /** Returns whether the base timestamp is a delete horizon (KIP-534). */
    public boolean hasDeleteHorizon() {
        return (attributes() & DELETE_HORIZON_BIT) != 0;
    }

    /**
     * Returns whether the batch is only valid together with the journal entry that contains it. If recovery does not
     * find the complete entry, it removes the batch.
     */
    public boolean isBoundToJournalEntry() {
        return (attributes() & JOURNAL_ENTRY_BIT) != 0;
    }

    /** Computes the checksum of the batch, which can be compared with {@link #crc}. Requires {@link #isComplete}. */
    public int computedCrc() {
        CRC32C crc = new CRC32C();
        ByteBuffer covered = buffer.duplicate();
        covered.limit(at + sizeBytes()).position(at + ATTRIBUTES);
        crc.update(covered);
        return (int) crc.getValue();
    }

    /** Returns whether the batch is complete, has message format v2 and a correct checksum. */
    public boolean isValid() {
        return isComplete() && magic() == MAGIC && lastOffsetDelta() >= 0 && computedCrc() == crc();
    }

    /** Writes the base offset and the leader epoch into the header. The checksum does not cover these fields. */
    public void assignOffset(long baseOffset, int leaderEpoch) {
        buffer.putLong(at + BASE_OFFSET, baseOffset);
        buffer.putInt(at + LEADER_EPOCH, leaderEpoch);
    }

    /** Sets the timestamp of all records to {@code timestampMs} (log append time), and updates the checksum. */
    public void stampLogAppendTime(long timestampMs) {
        buffer.putShort(at + ATTRIBUTES, (short) (attributes() | LOG_APPEND_TIME_BIT));
        buffer.putLong(at + MAX_TIMESTAMP, timestampMs);
        buffer.putInt(at + CRC, computedCrc());
    }

    /** Writes the producer's fields into the header, marks the batch as transactional, and updates the checksum. */
    public void stampTransaction(long producerId, short producerEpoch, int baseSequence) {
        buffer.putShort(at + ATTRIBUTES, (short) (attributes() | TRANSACTIONAL_BIT));
        stampProducer(producerId, producerEpoch, baseSequence);
    }

    /** Makes this the batch of an idempotent producer, and updates the checksum. */
    public void stampProducer(long producerId, short producerEpoch, int baseSequence) {
        buffer.putLong(at + PRODUCER_ID, producerId);
        buffer.putShort(at + PRODUCER_EPOCH, producerEpoch);
        buffer.putInt(at + BASE_SEQUENCE, baseSequence);
        buffer.putInt(at + CRC, computedCrc());
    }

    /** Marks the batch as valid only together with the journal entry that will contain it, and updates the checksum. */
    public void bindToJournalEntry() {
        buffer.putShort(at + ATTRIBUTES, (short) (attributes() | JOURNAL_ENTRY_BIT));
        buffer.putInt(at + CRC, computedCrc());
    }

    /** Replaces an incorrect maximum timestamp, and updates the checksum. */
    void correctMaxTimestamp(long timestampMs) {
        buffer.putLong(at + MAX_TIMESTAMP, timestampMs);
        buffer.putInt(at + CRC, computedCrc());
    }

    /**
     * Changes the compression and the size in the header after the records were compressed again, and updates the
     * checksum.
     */
    void setCompression(Compression compression, int sizeBytes) {
        buffer.putInt(at + LENGTH, sizeBytes - LOG_OVERHEAD_BYTES);
        buffer.putShort(at + ATTRIBUTES, (short) ((attributes() & ~COMPRESSION_MASK) | compression.id()));
        buffer.putInt(at + CRC, computedCrc());
    }

    /** Returns the bytes of the batch as a slice that shares the buffer's memory. */
    public ByteBuffer slice() {
        ByteBuffer whole = buffer.duplicate();
        whole.limit(at + sizeBytes()).position(at);
        return whole.slice();
    }

    @Override
    public String toString() {
        return hasHeader()
                ? "batch with offsets " + baseOffset() + " to " + lastOffset() + " (" + sizeBytes()
                        + " bytes, producer id " + producerId() + ", epoch " + producerEpoch() + ", sequence "
                        + baseSequence() + ")"
                : "batch with an incomplete header";
    }
}
