package io.splashdam.streams.engine.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.plan.order.Delivery;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory partition of a repartition topic. It collects records with new keys from any task, and passes them to
 * the task that owns these keys, within the same process and the same commit.
 *
 * <p>Owned by the stream thread.
 */
public final class LocalPartition {
    /** A batch is delivered between two input records, unless a single one causes more than this. */
    private static final int MAX_BYTES = 4 << 20;

    /** The choice between calls and batches is made again after so many records. */
    private static final int REVIEW_RECORDS = 4_096;

    /** A batch has to serialize its keys. That pays if one record in so many needs a lookup in RocksDB, because it can combine these lookups. */
    private static final int RECORDS_PER_MISS = 8;

    private final LocalPartitions all;
    private final int index;
    private final TopicPartition partition;
    private final Delivery delivery;
    private final RecordBatch pending = new RecordBatch();

    // For each pending record, where its input record was read. An error message names this position.
    private @Nullable TopicPartition[] read = new TopicPartition[1];
    private long[] readOffsets = new long[1];

    private long pendingBytes;
    private @Nullable TaskInput reader;
    private @Nullable LongConsumer queue;
    private int delivered;
    private boolean hasGotRecords;
    private boolean prefersBatches;
    private int sinceReview;
    private long missedKeys;

    LocalPartition(LocalPartitions all, int index, TopicPartition partition, Delivery delivery) {
        this.delivery = delivery;
        this.all = all;
        this.index = index;
        this.partition = partition;
    }

    /** Sets the input of the task that reads this partition. Must be called before the first record is added. */
    public void setReader(TaskInput input) {
        reader = input;
    }

    /** Returns true if the reader has got a record since the last call. */
    public boolean takeUse() {
        boolean isUsed = hasGotRecords;
        hasGotRecords = false;
        return isUsed;
    }

    boolean isQueued() {
        return queue != null;
    }

    /** Lets a sequencer decide when each record is delivered; see {@link Sequencer#exchange}. */
    void queueIn(Sequencer sequencer, int stage, boolean needsPositions) {
        Runnable next = this::deliverNext;
        all.addSequencer(sequencer);
        queue = addedBytes -> {
            all.onQueued(partition.topic(), addedBytes, !sequencer.hasExchanged());
            sequencer.exchange(stage, needsPositions, next);
        };
    }

    /** Returns true if the reader processes each record before its writer continues, so that {@link #pass} can be used. */
    boolean isCalled() {
        return queue == null
                && (delivery == Delivery.AT_ONCE
                        || (delivery == Delivery.ANY && pending.count() == 0 && !prefersBatches));
    }

    /** Lets the reading task process a record, without a copy. */
    void pass(Row sent, Field key, Field value, boolean isCleaned) {
        TaskInput input = reader();
        onRecord(input);
        input.read(sent, key, value, partition, isCleaned);
        input.process();
    }

    private void onRecord(TaskInput input) {
        hasGotRecords = true;
        if (++sinceReview == REVIEW_RECORDS) {
            long missedNow = input.missedKeys();
            prefersBatches = missedNow - missedKeys > REVIEW_RECORDS / RECORDS_PER_MISS;
            missedKeys = missedNow;
            sinceReview = 0;
        }
    }

    private TaskInput reader() {
        TaskInput input = reader;
        if (input == null) {
            throw new IllegalStateException("Expected a task that reads " + partition + ", but there is none");
        }
        return input;
    }

    void add(Row serialized, long keptBytes) {
        pending.add(serialized, keptBytes);
        Origin origin = serialized.origin();
        onAdded(origin == null ? null : origin.read(), origin == null ? 0 : origin.readOffset());
    }

    // References are written only if they change, because the garbage collector has to track each write.
    @SuppressWarnings("ReferenceEquality")
    private void onAdded(@Nullable TopicPartition readFrom, long readOffset) {
        int row = pending.count() - 1;
        if (row == read.length) {
            read = Arrays.copyOf(read, 2 * row);
            readOffsets = Arrays.copyOf(readOffsets, 2 * row);
        }
        if (read[row] != readFrom) {
            read[row] = readFrom;
        }

        readOffsets[row] = readOffset;
        long bytes = pending.sizeBytes();
        long addedBytes = bytes - pendingBytes;
        pendingBytes = bytes;
        if (queue != null) {
            queue.accept(addedBytes);
            return;
        }
        if (delivery == Delivery.AT_ONCE) {
            deliver();
            return;
        }
        if (row == 0) {
            all.onFilled(index);
        }
        all.onAdded(addedBytes);
        if (bytes > MAX_BYTES) {
            deliver();
        }
    }

    /** Lets the reading task process the pending records. They never come back to this partition. */
    void deliver() {
        while (pending.count() > 0) {
            deliverNext();
        }
    }

    /** Delivers the first pending record. */
    private void deliverNext() {
        TaskInput input = reader();
        int row = delivered++;
        onRecord(input);
        try {
            input.read(pending, row, partition, read[row], readOffsets[row]);

            input.process();
        } finally {
            if (delivered == pending.count()) {
                pending.clear();
                pendingBytes = 0;
                delivered = 0;
            }
        }
    }
}
