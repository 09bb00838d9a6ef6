package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents the response to JoinGroup.
 *
 * @param generation -1 if there is an error
 * @param protocolType null if there is an error; not sent before version 7
 * @param protocolName null if there is an error; sent as an empty string before version 7
 * @param leader the member id of the leader; empty if there is an error
 * @param skipAssignment whether the leader must not compute a new assignment
 * @param members all members if the receiver is the leader, otherwise empty
 */
public record JoinResponse(
        ErrorCode error,
        int generation,
        @Nullable String protocolType,
        @Nullable String protocolName,
        String leader,
        boolean skipAssignment,
        String memberId,
        List<JoinedMember> members) {

    /**
     * Describes a member, as sent to the leader.
     *
     * @param metadata the member's subscription for the chosen protocol
     */
    public record JoinedMember(String memberId, @Nullable String groupInstanceId, byte[] metadata) {}

    /** Returns the response for an error. */
    public static JoinResponse failed(ErrorCode error, String memberId) {
        return new JoinResponse(error, -1, null, null, "", false, memberId, List.of());
    }
}
