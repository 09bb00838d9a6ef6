package io.splashdam.engine.task;

import io.splashdam.engine.operator.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Implements an in-memory partition of a repartition topic. It collects records with new keys from any task and passes
 * them to the task that owns these keys, within the same process and the same commit.
 *
 * <p>Owned by the thread that runs both tasks.
 */
public final class LocalPartition {
    private static final int FULL_BYTES = 1 << 20;

    private @Nullable TaskInput reader;
    private final RecordBatch pending = new RecordBatch();

    /** Sets the input of the task that reads this partition. Must be called once, before the first {@link #drain}. */
    public void setReader(TaskInput source) {
        reader = source;
    }

    RecordBatch pending() {
        return pending;
    }

    boolean isFull() {
        return pending.isFull() || pending.keys().ownBytes() + pending.values().ownBytes() > FULL_BYTES;
    }

    /** Passes the collected records to the downstream task. Returns false if there were none. */
    public boolean drain() {
        if (pending.count() == 0) {
            return false;
        }
        TaskInput behind = reader;
        if (behind == null) {
            throw new IllegalStateException("Expected a task that reads this in-memory partition, but there is none");
        }
        behind.acceptRepartitioned(pending);
        pending.clear();
        return true;
    }

    /** Discards the collected records. */
    public void clear() {
        pending.clear();
    }
}
