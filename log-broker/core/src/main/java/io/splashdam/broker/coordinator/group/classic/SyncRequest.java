package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.coordinator.RequestSize;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents a SyncGroup request.
 *
 * @param protocolType null before version 5
 * @param protocolName null before version 5
 * @param assignments the assignments of all members if the leader sends the request, otherwise empty
 */
public record SyncRequest(
        String groupId,
        int generation,
        String memberId,
        @Nullable String groupInstanceId,
        @Nullable String protocolType,
        @Nullable String protocolName,
        List<MemberAssignment> assignments) {

    /** Represents the leader's assignment for one member, which the broker does not interpret. */
    public record MemberAssignment(String memberId, byte[] assignment) {}

    /** Returns the estimated memory usage of this request. */
    public int sizeBytes() {
        int bytes = RequestSize.BASE_BYTES + groupId.length() + memberId.length();
        for (MemberAssignment each : assignments) {
            bytes += RequestSize.ELEMENT_BYTES + each.memberId().length() + each.assignment().length;
        }
        return bytes;
    }
}
