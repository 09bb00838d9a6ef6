package io.splashdam.pipeline.internal.task;

import io.splashdam.streams.engine.log.LoadState;
import java.time.InstantSource;
import java.util.BitSet;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records of a source name a load, and what each transaction records about that load (ADR 177). A load
 * without records is not recorded. Owned by the thread of the source.
 */
final class SourceLoads {
    private final String pipeline;
    private final String source;
    private final InstantSource clock;
    private final BitSet namedPartitions = new BitSet();

    /** The state that the open transaction continues. It is open from the first record of a load on. */
    private LoadState state = LoadState.NONE;

    /** True while the records that the source passes on belong to a load. */
    private boolean isLoading;

    SourceLoads(String pipeline, String source, InstantSource clock) {
        this.pipeline = pipeline;
        this.source = source;
        this.clock = clock;
    }

    /** Continues from the last commit. An interrupted load keeps its number, because readers are waiting for it. */
    void resume(LoadState committed) {
        state = committed;
        isLoading = committed.isOpen();
        namedPartitions.clear();
    }

    /** Returns true if a load has records, and its end has not been recorded. */
    boolean isOpen() {
        return state.isOpen();
    }

    /** Lets the next records belong to a load. Has no effect during a load. */
    void begin() {
        isLoading = true;
    }

    /** Called after each poll. Returns true if a commit has to record the end of a load now. */
    boolean onPolled(boolean hasBacklog) {
        isLoading &= hasBacklog;
        return state.isOpen() && !isLoading;
    }

    /**
     * Returns the header for the next record of a partition, or null. Only its first record in a transaction needs one.
     *
     * @param isBounded false in a service
     */
    @Nullable
    Header header(int partition, boolean isBounded) {
        if (!isLoading || namedPartitions.get(partition)) {
            return null;
        }
        if (!state.isOpen()) {
            // The time keeps the numbers ascending even if the offsets have been deleted.
            state = new LoadState(Math.max(state.number() + 1, clock.millis()), 0, true);
        }
        return state.header(pipeline, source, isBounded);
    }

    /** Called when a record with the {@link #header} has been appended. */
    void onNamed(int partition) {
        namedPartitions.set(partition);
    }

    /** Returns what the transaction that commits now has to record, or null if it belongs to no load. */
    @Nullable
    LoadState commit() {
        namedPartitions.clear();
        if (!state.isOpen()) {
            return null;
        }
        state = new LoadState(state.number(), state.transactions() + 1, isLoading);
        return state;
    }
}
