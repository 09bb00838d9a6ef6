package io.splashdam.broker.log;

import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.producer.CompletedTransaction;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Batches of one log that have offsets but have not been written yet. Owned by the append thread. */
final class StagedBatches {
    private final BatchView view = new BatchView();
    private final List<ByteBuffer> buffers = new ArrayList<>();
    private final List<AbortedTransaction> aborts = new ArrayList<>();
    private long nextOffset;
    private int sizeBytes;
    private long maxTimestampMs = Segment.NO_TIMESTAMP;

    StagedBatches(long nextOffset) {
        this.nextOffset = nextOffset;
    }

    boolean isEmpty() {
        return buffers.isEmpty();
    }

    /** Returns the offset that the next record will get. */
    long nextOffset() {
        return nextOffset;
    }

    int sizeBytes() {
        return sizeBytes;
    }

    /**
     * Returns the greatest timestamp of the records, or {@link Segment#NO_TIMESTAMP} if there are only transaction
     * markers.
     */
    long maxTimestampMs() {
        return maxTimestampMs;
    }

    /** Returns the transactions whose abort markers are among the batches. */
    List<AbortedTransaction> aborts() {
        return aborts;
    }

    ByteBuffer[] buffers() {
        return buffers.toArray(new ByteBuffer[0]);
    }

    /**
     * Adds batches: assigns their offsets and leader epoch in place, and updates {@code producers}. Returns the first
     * offset.
     */
    long add(ByteBuffer batches, ProducerStates producers, int leaderEpoch, TimestampType timestamps, long nowMs) {
        long baseOffset = nextOffset;
        boolean isStamped = timestamps == TimestampType.LOG_APPEND_TIME;
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            view.wrap(batches, at);
            view.assignOffset(nextOffset, leaderEpoch);
            if (isStamped && !view.isControl()) {
                view.stampLogAppendTime(nowMs);
            }
            applyView(producers);
        }
        keep(batches);
        return baseOffset;
    }

    /** Adds batches of the leader with the offsets and leader epochs that they have, and updates {@code producers}. */
    void addCopied(ByteBuffer batches, ProducerStates producers) {
        for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
            if (view.wrap(batches, at).baseOffset() < nextOffset) {
                throw new IllegalStateException("Expected a batch at or above offset " + nextOffset
                        + ", but it begins at " + view.baseOffset());
            }
            applyView(producers);
        }
        keep(batches);
    }

    private void applyView(ProducerStates producers) {
        CompletedTransaction completed = producers.append(view);
        if (completed != null && completed.isAborted()) {
            aborts.add(AbortedTransaction.of(completed));
        }
        // A marker has the current time. It must not make a segment with old records look expired.
        if (!view.isControl()) {
            maxTimestampMs = Math.max(maxTimestampMs, view.maxTimestamp());
        }
        nextOffset = view.nextOffset();
    }

    private void keep(ByteBuffer batches) {
        buffers.add(batches.duplicate());
        sizeBytes += batches.remaining();
    }

    /** Applies the batches again to producer states that have been reset. */
    void applyTo(ProducerStates producers) {
        for (ByteBuffer buffer : buffers) {
            for (int at = buffer.position(); at < buffer.limit(); at += view.sizeBytes()) {
                producers.append(view.wrap(buffer, at));
            }
        }
    }

    /** Removes all batches, because they have been written or discarded. The next record gets {@code offset}. */
    void clear(long offset) {
        buffers.clear();
        aborts.clear();
        maxTimestampMs = Segment.NO_TIMESTAMP;
        sizeBytes = 0;
        nextOffset = offset;
    }
}
