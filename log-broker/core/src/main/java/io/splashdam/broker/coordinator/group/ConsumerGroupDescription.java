package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroupState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes one group for ConsumerGroupDescribe.
 *
 * @param message explains the error; null if there is none
 * @param assignorName the assignor that most members request, or the broker's default
 */
public record ConsumerGroupDescription(
        ErrorCode error,
        @Nullable String message,
        String groupId,
        ConsumerGroupState state,
        int epoch,
        int assignmentEpoch,
        String assignorName,
        List<DescribedMember> members) {

    /**
     * Describes a member of the group.
     *
     * @param assignment the partitions that the member owns, including those that it has not revoked yet
     * @param target the member's target assignment
     */
    public record DescribedMember(
            String memberId,
            @Nullable String instanceId,
            @Nullable String rackId,
            int epoch,
            String clientId,
            String clientHost,
            List<String> topicNames,
            @Nullable String topicRegex,
            Assignment assignment,
            Assignment target,
            boolean usesClassicProtocol) {}

    /** Returns the description for an error. */
    public static ConsumerGroupDescription failed(ErrorCode error, @Nullable String message, String groupId) {
        return new ConsumerGroupDescription(error, message, groupId, ConsumerGroupState.DEAD, 0, 0, "", List.of());
    }
}
