package io.splashdam.broker.ring;

import io.splashdam.broker.cluster.ErrorCode;

/**
 * Receives the result of an atomic append. Exactly one method is called, exactly once; the same rules as for {@link
 * AppendCallback} apply.
 */
public interface AtomicGroupCallback {
    /**
     * Called when the whole group is durable.
     *
     * @param baseOffsets the offset of the first record of each part, in the order of the group
     */
    void onAppended(long[] baseOffsets);

    /** Called when the append failed. No batch of the group is in any log. */
    void onRejected(ErrorCode error, String message);
}
