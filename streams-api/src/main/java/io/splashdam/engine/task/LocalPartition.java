package io.splashdam.engine.task;

import io.splashdam.engine.operator.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Implements an in-memory partition of a repartition topic. It collects records with new keys from any task and passes
 * them to the task that owns these keys, within the same process and the same commit.
 *
 * <p>Owned by the thread that runs the reading task. A task on a worker thread writes to a {@linkplain #proxy proxy}.
 */
public final class LocalPartition {
    private static final int FULL_BYTES = 1 << 20;

    private final Receiver receiver;
    private @Nullable TaskInput reader;
    private @Nullable RecordBatch pending;

    /** Takes the batches of a partition. Called by the thread that writes to the partition. */
    public interface Receiver {
        /** Returns an empty batch for the next records. */
        RecordBatch emptyBatch();

        /** Takes a batch that is not empty. The writer does not use it again. */
        void take(RecordBatch batch);
    }

    /** Creates a partition that passes its records to its {@linkplain #setReader reader}. */
    public LocalPartition() {
        RecordBatch only = new RecordBatch();
        this.receiver = new Receiver() {
            @Override
            public RecordBatch emptyBatch() {
                return only;
            }

            @Override
            public void take(RecordBatch batch) {
                deliver(batch);
                batch.clear();
            }
        };
    }

    private LocalPartition(Receiver receiver) {
        this.receiver = receiver;
    }

    /** Returns a partition whose receiver has to {@linkplain #deliver deliver} the records to the actual partition. */
    public static LocalPartition proxy(Receiver receiver) {
        return new LocalPartition(receiver);
    }

    /** Sets the input of the task that reads this partition. Must be called once, before the first {@link #drain}. */
    public void setReader(TaskInput source) {
        reader = source;
    }

    /** Returns the batch to which the next record must be added. A full batch is passed on first. */
    RecordBatch pending() {
        RecordBatch batch = pending;
        if (batch != null
                && (batch.isFull() || batch.keys().ownBytes() + batch.values().ownBytes() > FULL_BYTES)) {
            drain();
            batch = null;
        }
        if (batch == null) {
            batch = receiver.emptyBatch();
            pending = batch;
        }
        return batch;
    }

    /** Passes the collected records on. Returns false if there were none. */
    public boolean drain() {
        RecordBatch batch = pending;
        if (batch == null) {
            return false;
        }
        receiver.take(batch);
        pending = null;
        return true;
    }

    /** Lets the downstream task process a batch. */
    public void deliver(RecordBatch batch) {
        TaskInput behind = reader;
        if (behind == null) {
            throw new IllegalStateException("Expected a task that reads this in-memory partition, but there is none");
        }
        behind.acceptRepartitioned(batch);
    }
}
