package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents the response to LeaveGroup, with one entry for each member in the request, in the same order.
 *
 * @param members empty if {@code error} is not NONE
 */
public record LeaveResponse(ErrorCode error, List<LeftMember> members) {
    /** Describes the result for one member. */
    public record LeftMember(String memberId, @Nullable String groupInstanceId, ErrorCode error) {}

    /** Returns the response for an error of the whole request. */
    public static LeaveResponse failed(ErrorCode error) {
        return new LeaveResponse(error, List.of());
    }
}
