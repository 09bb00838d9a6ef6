package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.assignor.Assignment;
import org.jspecify.annotations.Nullable;

/**
 * Represents the response to ConsumerGroupHeartbeat.
 *
 * @param message explains the error; null if there is none
 * @param memberId empty if there is an error
 * @param heartbeatIntervalMs the time until the next heartbeat is expected
 * @param assignment the partitions that the member may read from now on; null if they have not changed
 */
public record ConsumerHeartbeatResponse(
        ErrorCode error,
        @Nullable String message,
        String memberId,
        int memberEpoch,
        int heartbeatIntervalMs,
        @Nullable Assignment assignment) {

    /** Returns the response for an error. */
    public static ConsumerHeartbeatResponse failed(ErrorCode error, @Nullable String message) {
        return new ConsumerHeartbeatResponse(error, message, "", 0, 0, null);
    }

    /** Returns a response with the code and the message of an error. */
    public static ConsumerHeartbeatResponse failed(GroupError groupError) {
        return failed(groupError.error(), groupError.message());
    }
}
