package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;

/** Waits until records are committed. Exactly one method is called, with the lock of the leader. It must not block. */
public interface CommitCallback {
    /** Called when all in-sync replicas have the records. */
    void onCommitted();

    /** Called when the wait has ended without success. The records may still be committed later. */
    void onNotCommitted(ErrorCode error, String message);

    /** Returns whether the wait continues while fewer replicas are in sync than required. See {@code AppendCallback}. */
    default boolean waitsBelowMinIsr() {
        return false;
    }
}
