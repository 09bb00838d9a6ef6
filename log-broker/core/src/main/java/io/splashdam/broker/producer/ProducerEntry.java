package io.splashdam.broker.producer;

import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Sequences;
import java.util.Arrays;

/**
 * The state of one producer in a partition. Owned by the append thread.
 *
 * <p>Contains the last five batches in a circular buffer, because a producer has at most five requests in flight and
 * can retry any of them.
 */
final class ProducerEntry {
    static final int RETAINED_BATCHES = 5;
    static final long NO_TRANSACTION = -1L;
    static final int NO_COORDINATOR_EPOCH = -1;
    static final long JUST_USED = Long.MAX_VALUE;
    private static final byte NO_BATCH = -1;
    private static final int LONGS_PER_BATCH = 3;
    private static final long[] NO_BATCHES = {};

    final long producerId;
    short epoch = BatchView.NO_PRODUCER_EPOCH;
    int coordinatorEpoch = NO_COORDINATOR_EPOCH;
    long lastTimestampMs = -1L;
    long transactionFirstOffset = NO_TRANSACTION;

    /** The user for whom this entry is counted. Only the leader that has admitted the producer knows it. */
    Owner owner = Owner.NONE;

    /** The number of the append group for which a copy of this entry was saved. */
    int savedInGroup;

    /** The monotonic time at which {@link IdleProducers} first saw the last batch. Clients choose the other timestamps. */
    long idleSinceMs = JUST_USED;

    private byte newest = NO_BATCH;
    private byte batches;

    /**
     * For each batch: its last sequence number and offset delta in one value, its last offset, and its timestamp. Grows
     * with the second batch, because short-lived producers often write only one.
     */
    private long[] values = NO_BATCHES;

    ProducerEntry(long producerId) {
        this.producerId = producerId;
    }

    ProducerEntry copy() {
        ProducerEntry copy = new ProducerEntry(producerId);
        copy.epoch = epoch;
        copy.coordinatorEpoch = coordinatorEpoch;
        copy.lastTimestampMs = lastTimestampMs;
        copy.transactionFirstOffset = transactionFirstOffset;
        copy.newest = newest;
        copy.batches = batches;
        copy.values = values.clone();
        copy.owner = owner;
        return copy;
    }

    boolean hasBatches() {
        return batches > 0;
    }

    boolean hasTransaction() {
        return transactionFirstOffset != NO_TRANSACTION;
    }

    boolean hasMarker() {
        return coordinatorEpoch != NO_COORDINATOR_EPOCH;
    }

    int batches() {
        return batches;
    }

    /** Returns the index of a batch in the circular buffer; {@code age} 0 is the newest batch. */
    int slot(int age) {
        return Math.floorMod(newest - age, RETAINED_BATCHES);
    }

    int lastSequence(int slot) {
        return (int) (values[slot * LONGS_PER_BATCH] >> Integer.SIZE);
    }

    int firstSequence(int slot) {
        return Sequences.minus(lastSequence(slot), offsetDelta(slot));
    }

    int offsetDelta(int slot) {
        return (int) values[slot * LONGS_PER_BATCH];
    }

    long lastOffset(int slot) {
        return values[slot * LONGS_PER_BATCH + 1];
    }

    long firstOffset(int slot) {
        return lastOffset(slot) - offsetDelta(slot);
    }

    long timestampMs(int slot) {
        return values[slot * LONGS_PER_BATCH + 2];
    }

    int lastSequence() {
        return batches == 0 ? BatchView.NO_SEQUENCE : lastSequence(newest);
    }

    /** Returns the index of the batch with exactly these sequence numbers, or -1. */
    int find(int firstSequence, int lastSequence) {
        for (int age = 0; age < batches; age++) {
            int slot = slot(age);
            if (lastSequence(slot) == lastSequence && firstSequence(slot) == firstSequence) {
                return slot;
            }
        }
        return NO_BATCH;
    }

    /** Changes the epoch. Sequence numbers start again with each new epoch. */
    void moveToEpoch(short newEpoch) {
        if (newEpoch != epoch) {
            epoch = newEpoch;
            forgetBatches();
        }
    }

    void forgetBatches() {
        batches = 0;
    }

    void addBatch(int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        newest = (byte) ((newest + 1) % RETAINED_BATCHES);
        batches = (byte) Math.min(batches + 1, RETAINED_BATCHES);
        int at = newest * LONGS_PER_BATCH;
        if (at >= values.length) {
            values = Arrays.copyOf(values, (at == 0 ? 1 : RETAINED_BATCHES) * LONGS_PER_BATCH);
        }
        values[at] = (long) lastSequence << Integer.SIZE | Integer.toUnsignedLong(offsetDelta);
        values[at + 1] = lastOffset;
        values[at + 2] = timestampMs;
    }

    private boolean sameBatches(ProducerEntry other) {
        if (batches != other.batches) {
            return false;
        }
        for (int age = 0; age < batches; age++) {
            int mine = slot(age);
            int theirs = other.slot(age);
            if (lastSequence(mine) != other.lastSequence(theirs)
                    || lastOffset(mine) != other.lastOffset(theirs)
                    || offsetDelta(mine) != other.offsetDelta(theirs)
                    || timestampMs(mine) != other.timestampMs(theirs)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof ProducerEntry other
                && producerId == other.producerId
                && epoch == other.epoch
                && coordinatorEpoch == other.coordinatorEpoch
                && lastTimestampMs == other.lastTimestampMs
                && transactionFirstOffset == other.transactionFirstOffset
                && sameBatches(other);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(new long[] {producerId, epoch, lastTimestampMs, transactionFirstOffset});
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("producer " + producerId + "/" + epoch);
        for (int age = batches - 1; age >= 0; age--) {
            int slot = slot(age);
            text.append(" [sequences ").append(firstSequence(slot)).append("..").append(lastSequence(slot));
            text.append(" at ")
                    .append(firstOffset(slot))
                    .append("..")
                    .append(lastOffset(slot))
                    .append(']');
        }
        return hasTransaction() ? text + " transaction from " + transactionFirstOffset : text.toString();
    }
}
