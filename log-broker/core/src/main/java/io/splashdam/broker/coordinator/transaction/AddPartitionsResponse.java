package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import java.util.Set;

/**
 * Represents the response to a request that adds or verifies partitions.
 *
 * @param error the error for all partitions, or NONE
 * @param missing if there is no error, the partitions that do not belong to the transaction
 */
public record AddPartitionsResponse(ErrorCode error, Set<TopicPartition> missing) {
    /** Returns the response for an error, or for success if {@code error} is NONE. */
    public static AddPartitionsResponse failed(ErrorCode error) {
        return new AddPartitionsResponse(error, Set.of());
    }

    /** Returns the error for one partition, or NONE. */
    public ErrorCode of(TopicPartition partition) {
        return !error.isNone() || !missing.contains(partition) ? error : ErrorCode.TRANSACTION_ABORTABLE;
    }
}
