package io.splashdam.broker.coordinator;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Represents the internal topic of a coordinator, with one log per partition. */
public interface ShardLog {
    /**
     * Appends one batch at the end of the partition: the records, or the marker if {@code transaction} is an end
     * marker. Batches are appended in the order of the calls.
     *
     * <p>Returns immediately. {@code whenKnown} is called exactly once with the outcome, on any thread, possibly before
     * this method returns. {@code Committed} implies that all batches appended to this partition before are committed
     * too.
     */
    void append(
            int partition,
            List<CoordinatorRecord> records,
            @Nullable TransactionWrite transaction,
            Consumer<AppendOutcome> whenKnown);

    /**
     * Returns whether {@link #load} would read every record that is committed or may still be committed. That is not so
     * while the end of a replicated log waits for its followers.
     */
    default boolean isLoadable() {
        return true;
    }

    /**
     * Returns an action that deletes the records that are committed now. The action returns immediately, and may have
     * no effect, for example after the leader has changed.
     */
    default Runnable prepareDeletion(int partition) {
        throw new UnsupportedOperationException("Expected a log that can be pruned, but found " + this);
    }

    /**
     * Reads the whole partition and passes its records to {@code into}, in order. Blocks until the end is reached. Must
     * not be called while an append to the partition is in progress.
     */
    void load(int partition, LogReplay into) throws IOException;
}
