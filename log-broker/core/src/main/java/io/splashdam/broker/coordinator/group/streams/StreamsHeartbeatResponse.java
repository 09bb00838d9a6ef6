package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.group.consumer.GroupError;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents a StreamsGroupHeartbeat response.
 *
 * @param message explains the error; null if there is none
 * @param heartbeatIntervalMs 0 if the member has left
 * @param tasks the tasks that the member should run; null if they have not changed
 * @param endpoints the partitions of all members with an endpoint; null if the member has them already
 * @param missingTopics the internal topics that the broker should create
 */
public record StreamsHeartbeatResponse(
        ErrorCode error,
        @Nullable String message,
        String memberId,
        int memberEpoch,
        int heartbeatIntervalMs,
        List<StreamsStatus> statuses,
        @Nullable Tasks tasks,
        int endpointEpoch,
        @Nullable List<EndpointPartitions> endpoints,
        List<InternalTopic> missingTopics) {

    /** Returns the response for an error. */
    public static StreamsHeartbeatResponse failed(ErrorCode error, @Nullable String message) {
        return new StreamsHeartbeatResponse(error, message, "", 0, 0, List.of(), null, 0, null, List.of());
    }

    /** Returns the response for a rejected request. */
    public static StreamsHeartbeatResponse failed(GroupError groupError) {
        return failed(groupError.error(), groupError.message());
    }

    /** Returns the response for a member that has left. */
    public static StreamsHeartbeatResponse left(StreamsHeartbeatRequest request) {
        return new StreamsHeartbeatResponse(
                ErrorCode.NONE,
                null,
                request.memberId(),
                request.memberEpoch(),
                0,
                List.of(),
                null,
                0,
                null,
                List.of());
    }
}
