package io.splashdam.broker.coordinator.group.classic;

import io.splashdam.broker.coordinator.RequestSize;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents a JoinGroup request.
 *
 * @param memberId empty if the member is new
 * @param groupInstanceId the instance id of a static member (KIP-345), otherwise null
 * @param clientHost the client's address in Java's format, such as {@code /127.0.0.1}
 * @param rebalanceTimeoutMs how long the group waits for this member to rejoin; the session timeout before version 1
 * @param requireKnownMemberId whether a new dynamic member must first receive a member id (KIP-394; version 4 and
 *     later)
 * @param supportsSkippingAssignment whether the client supports {@code skipAssignment} (KIP-814; version 9 and later)
 * @param reason why the client joins, for the log; may be empty
 */
public record JoinRequest(
        String groupId,
        String memberId,
        @Nullable String groupInstanceId,
        String clientId,
        String clientHost,
        int sessionTimeoutMs,
        int rebalanceTimeoutMs,
        String protocolType,
        List<MemberProtocol> protocols,
        boolean requireKnownMemberId,
        boolean supportsSkippingAssignment,
        String reason) {

    /** Returns the estimated memory usage of this request. */
    public int sizeBytes() {
        int bytes = RequestSize.BASE_BYTES + groupId.length() + memberId.length() + clientId.length() + reason.length();
        for (MemberProtocol protocol : protocols) {
            bytes += RequestSize.ELEMENT_BYTES + protocol.metadata().length;
        }
        return bytes;
    }
}
