package io.splashdam.broker.coordinator;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.AtomicGroupCallback;
import java.nio.ByteBuffer;

/**
 * Represents a transaction that is written to all its partitions in one atomic step. The records of a shard are one
 * part of it.
 *
 * <p>{@link #onAccepted} is called first, on the shard's thread. Afterwards exactly one of these is called: the reply
 * that was passed to {@link #tryPublish}, or {@link #onRejected}.
 */
public interface AtomicWrite {
    /** Called when the shard has accepted the request, before anything is published. */
    void onAccepted();

    /**
     * Publishes the whole transaction to the ring. Called when all earlier writes of the shard have been published.
     *
     * @param to the shard's partition of the internal topic
     * @param batch the shard's records, as a transactional batch
     * @param reply receives the result, before the caller that waits for the transaction receives it
     * @return false if the ring is full; the call must be repeated when the ring has free space
     */
    boolean tryPublish(Partition to, ByteBuffer batch, AtomicGroupCallback reply);

    /** Called when the transaction could not be published. Nothing of it was written. */
    void onRejected(ErrorCode error, String message);
}
