package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Budget;

/** Holds the error of a rejected request, with a message for the client. */
public record GroupError(ErrorCode error, String message) {
    /** The error for a request whose records do not fit into one batch. */
    public static final GroupError TOO_LARGE =
            new GroupError(ErrorCode.UNKNOWN_SERVER_ERROR, "The group is too large to be stored in one batch.");

    /** Returns the error for a request that exceeds {@code group.coordinator.members.max.bytes}. */
    public static GroupError outOfMemory(Budget budget) {
        return new GroupError(ErrorCode.GROUP_MAX_SIZE_REACHED, budget.message());
    }
}
