package io.splashdam.broker.ring;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Owner;

/**
 * Receives the result of an append. Either {@link #onAppended} or {@link #onRejected} is called, exactly once: on a
 * thread of the ring, or in a cluster on any thread. It must not block. The caller may reuse the buffer with the batches
 * from then on.
 */
public interface AppendCallback {
    /** Returns the user for whom the producer is counted, if the partition does not know it yet. */
    default Owner owner() {
        return Owner.NONE;
    }

    /** Called on the append thread directly before the append. Any result but NONE rejects it with that error. */
    default ErrorCode checkPrecondition() {
        return ErrorCode.NONE;
    }

    /**
     * Called when the batches are as durable as their topic requires, on all replicas that the rule requires.
     *
     * @param baseOffset the offset of the first record
     * @param logAppendTimeMs the log append time of the records, or -1 if they keep the timestamps of the producer
     */
    void onAppended(long baseOffset, long logAppendTimeMs);

    /** Called when the append failed. */
    void onRejected(ErrorCode error, String message);

    /** Called on the flush thread if the append starts to wait for followers. The buffer may already be reused then. */
    default void onWaitingForFollowers() {}

    /**
     * Returns whether the append keeps waiting if the ISR shrinks below {@code min.insync.replicas}. A producer would
     * send its records again after an error. Coordinators must not wait, because other work queues behind them.
     */
    default boolean waitsBelowMinIsr() {
        return false;
    }

    /** Returns how long the append may wait for followers while the high watermark stands still. */
    default long timeoutMs() {
        return 30_000;
    }
}
