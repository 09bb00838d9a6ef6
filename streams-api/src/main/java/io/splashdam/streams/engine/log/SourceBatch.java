package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.source.RecipientHeader;
import org.jspecify.annotations.Nullable;

/**
 * Holds records of one partition as they were read by a source.
 *
 * <p>Owned by the source, which reuses the batch at the next poll. The {@linkplain RecordBatch#origin origin} of a row
 * is its offset relative to {@link #baseOffset}.
 */
public final class SourceBatch {
    private final RecordBatch records = new RecordBatch();
    private TopicPartition partition = new TopicPartition("", -1);
    private long baseOffset;
    private long nextOffset;
    private long bytes;
    private long round;
    private long queuedMs;

    /** Clears the batch and prepares it for records of {@code partition} from {@code baseOffset}. */
    public RecordBatch begin(TopicPartition partition, long baseOffset) {
        this.partition = partition;
        this.baseOffset = baseOffset;
        this.nextOffset = baseOffset;
        this.bytes = 0;
        records.clear();
        return records;
    }

    /**
     * Completes the batch after its records have been added.
     *
     * @param nextOffset the next offset to be read; there may be a gap after the last record, for example because of a
     *     transaction marker
     */
    public void end(long nextOffset, long bytes) {
        this.nextOffset = nextOffset;
        this.bytes = bytes;
    }

    /** Replaces the content by a copy of another batch, which stays valid when the source reuses that one. */
    public void copyFrom(SourceBatch read, long ofRound) {
        begin(read.partition, read.baseOffset).copyFrom(read.records);
        end(read.nextOffset, read.bytes);
        round = ofRound;
    }

    /** Returns an empty batch, to which records of another one are {@linkplain #add added}. */
    public static SourceBatch from(TopicPartition partition, long baseOffset, long round) {
        SourceBatch batch = new SourceBatch();
        batch.begin(partition, baseOffset);
        batch.round = round;
        return batch;
    }

    /** Adds a copy of a record. */
    public void add(SourceBatch read, int index) {
        records.add(read.records, index, Math.toIntExact(read.offset(index) - baseOffset));
    }

    /** See {@link io.splashdam.streams.engine.order.Merge.Input#round}. */
    public long round() {
        return round;
    }

    public void setRound(long ofRound) {
        round = ofRound;
    }

    /** Returns the wall-clock time since which the records have waited for their task. */
    public long queuedMs() {
        return queuedMs;
    }

    public void setQueuedMs(long nowMs) {
        queuedMs = nowMs;
    }

    /** Returns the offset of a row, or {@link #nextOffset} if the index is the number of rows. */
    public long offset(int index) {
        return index < records.count() ? baseOffset + records.origin(index) : nextOffset;
    }

    /** Returns the number of records. */
    public int count() {
        return records.count();
    }

    public long timestampMs(int index) {
        return records.timestampMs(index);
    }

    /** Makes a {@linkplain Row#reusable reusable} row refer to the bytes of a record, without copying them. */
    public Row wrap(int index, Row reusable) {
        records.keys().wrap(index, StandardCodecs.BYTE_ARRAY, reusable.key());
        records.values().wrap(index, StandardCodecs.BYTE_ARRAY, reusable.value());
        return reusable.reuse(records.timestampMs(index), records.headers(index), null);
    }

    /** Returns the partition from which the records were read. */
    public TopicPartition partition() {
        return partition;
    }

    /** Returns the records. */
    public RecordBatch records() {
        return records;
    }

    /** Returns the offset to which the origins of the records are relative. */
    public long baseOffset() {
        return baseOffset;
    }

    /** Returns the offset from which reading continues. */
    public long nextOffset() {
        return nextOffset;
    }

    /** Returns the size of the records in bytes, as reported by the source. */
    public long bytes() {
        return bytes;
    }

    /** Returns the only reader that takes a record, or null if all do. See {@link RecipientHeader}. */
    public @Nullable String recipient(int index) {
        RecordBatch records = records();
        return records.hasOtherHeaders(index) ? RecipientHeader.find(records.otherHeaders(index)) : null;
    }
}
