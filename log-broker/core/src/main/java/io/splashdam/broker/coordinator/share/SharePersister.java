package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.concurrent.CompletionStage;

/**
 * Reads and writes the state of share partitions at their share coordinator, which may run on another broker.
 *
 * <p>Thread-safe. No method blocks. A result is completed by any thread, within a limited time, and never
 * exceptionally. It has a retriable error if the coordinator could not be reached. After a failed write, the change may
 * or may not be stored.
 */
public interface SharePersister {
    /** Holds a state, which is {@link ShareState#NONE} if there is an error. */
    record Result(ErrorCode error, ShareState state) {}

    /** Creates or resets the state, for the group coordinator. The start offset may be {@link ShareState#UNKNOWN}. */
    CompletionStage<ErrorCode> initialize(SharePartitionKey key, int stateEpoch, long startOffset);

    /** Reads the state for the leader of the partition, and fences the leaders of earlier epochs. */
    CompletionStage<Result> read(SharePartitionKey key, int leaderEpoch);

    /** Stores a change. Its batches replace what is stored for their offsets. Completes when it is committed. */
    CompletionStage<ErrorCode> write(SharePartitionKey key, int leaderEpoch, ShareState change);

    /** Reads the state without its batches, and fences no leader. */
    CompletionStage<Result> readSummary(SharePartitionKey key);

    /** Deletes the state. */
    CompletionStage<ErrorCode> delete(SharePartitionKey key);
}
