package io.splashdam.broker.coordinator.group.classic;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds a generation of a classic group, as stored in the log. It is written when the leader has sent the assignments,
 * when a static member has rejoined with a new member id, and when the last member has left.
 *
 * @param protocol null if there are no members
 * @param leader null if there are no members
 * @param stateTimestampMs wall-clock time of the change; -1 if unknown
 */
public record StoredGroup(
        String protocolType,
        int generation,
        @Nullable String protocol,
        @Nullable String leader,
        long stateTimestampMs,
        List<StoredMember> members) {

    /** Describes a member of the stored generation. Two members are equal if all fields have the same content. */
    public record StoredMember(
            String memberId,
            @Nullable String groupInstanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            byte[] subscription,
            byte[] assignment) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof StoredMember that
                    && memberId.equals(that.memberId)
                    && Objects.equals(groupInstanceId, that.groupInstanceId)
                    && clientId.equals(that.clientId)
                    && clientHost.equals(that.clientHost)
                    && rebalanceTimeoutMs == that.rebalanceTimeoutMs
                    && sessionTimeoutMs == that.sessionTimeoutMs
                    && Arrays.equals(subscription, that.subscription)
                    && Arrays.equals(assignment, that.assignment);
        }

        @Override
        public int hashCode() {
            return memberId.hashCode();
        }
    }
}
