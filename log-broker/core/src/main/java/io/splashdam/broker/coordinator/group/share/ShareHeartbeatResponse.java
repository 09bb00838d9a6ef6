package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.assignor.Assignment;
import org.jspecify.annotations.Nullable;

/**
 * Represents a ShareGroupHeartbeat response.
 *
 * @param message explains the error; null if there is none
 * @param memberId null if there is an error
 * @param assignment null if the member has it already
 */
public record ShareHeartbeatResponse(
        ErrorCode error,
        @Nullable String message,
        @Nullable String memberId,
        int memberEpoch,
        int heartbeatIntervalMs,
        @Nullable Assignment assignment) {

    /** Returns the response for an error. */
    public static ShareHeartbeatResponse failed(ErrorCode error, @Nullable String message) {
        return new ShareHeartbeatResponse(error, message, null, 0, 0, null);
    }

    /** Returns the response for a member that has left. */
    public static ShareHeartbeatResponse left(ShareHeartbeatRequest request) {
        return new ShareHeartbeatResponse(ErrorCode.NONE, null, request.memberId(), request.memberEpoch(), 0, null);
    }
}
