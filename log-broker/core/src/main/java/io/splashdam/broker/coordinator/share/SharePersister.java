package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Owner;
import java.util.concurrent.CompletionStage;

/**
 * Reads and writes the state of share partitions at their share coordinator, which may run on another broker.
 *
 * <p>Thread-safe. No method blocks. A result is completed by any thread, within a limited time, and never
 * exceptionally. It has a retriable error if the coordinator could not be reached. After a failed write, the change may
 * or may not be stored.
 */
public interface SharePersister {
    /**
     * Holds a state, which is {@link ShareState#NONE} if there is an error.
     *
     * @param leaderEpoch the stored leader epoch in a summary, and otherwise 0
     */
    record Result(ErrorCode error, ShareState state, int leaderEpoch) {
        /** Creates a result that is not a summary. */
        public Result(ErrorCode error, ShareState state) {
            this(error, state, 0);
        }

        /** Returns a result without a state. */
        public static Result of(ErrorCode error) {
            return new Result(error, ShareState.NONE);
        }
    }

    /**
     * Creates or resets the state, for the group coordinator.
     *
     * @param startOffset may be {@link ShareState#UNKNOWN}
     * @param owner the user for whom a new state is counted
     */
    CompletionStage<ErrorCode> initialize(SharePartitionKey key, int stateEpoch, long startOffset, Owner owner);

    /**
     * Reads the state for the leader of the partition, and fences the leaders of earlier epochs. The result has no
     * delivery complete count. The error is INVALID_REQUEST if the state is not initialized.
     */
    CompletionStage<Result> read(SharePartitionKey key, int leaderEpoch);

    /**
     * Stores a change, and completes when it is committed. The start offset never decreases. A batch replaces what is
     * stored for its offsets if it has a higher delivery count, or the same count and a later {@link DeliveryState}. The
     * order of concurrent writes therefore does not matter.
     */
    CompletionStage<ErrorCode> write(SharePartitionKey key, int leaderEpoch, ShareState change);

    /** Reads the state without its batches, and fences no leader. A missing state is {@link ShareState#NONE}. */
    CompletionStage<Result> readSummary(SharePartitionKey key);

    /** Deletes the state. */
    CompletionStage<ErrorCode> delete(SharePartitionKey key);
}
