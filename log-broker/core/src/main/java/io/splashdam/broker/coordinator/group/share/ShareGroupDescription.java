package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes one share group.
 *
 * @param message explains the error; null if there is none
 * @param state Kafka's name of the state
 * @param initialized the partitions that have state at the share coordinator
 */
public record ShareGroupDescription(
        ErrorCode error,
        @Nullable String message,
        String groupId,
        String state,
        int epoch,
        int assignmentEpoch,
        List<ShareMember> members,
        Assignment initialized) {
    /** The name of the only assignor. */
    public static final String ASSIGNOR = ShareAssignor.NAME;

    /** Returns the description of a group, which does not change with the group. */
    public static ShareGroupDescription of(ShareGroup group) {
        return new ShareGroupDescription(
                ErrorCode.NONE,
                null,
                group.groupId(),
                group.state(),
                group.epoch(),
                group.assignmentEpoch(),
                List.copyOf(group.members()),
                group.statePartitions().initialized());
    }

    /** Returns the initialized partitions, sorted by topic id and number. */
    public List<SharePartitionKey> sharePartitions() {
        List<SharePartitionKey> keys = new ArrayList<>();
        initialized
                .partitions()
                .forEach((topicId, numbers) ->
                        numbers.forEach(number -> keys.add(new SharePartitionKey(groupId, topicId, number))));
        return keys;
    }

    /** Returns the description for an error. */
    public static ShareGroupDescription failed(ErrorCode error, @Nullable String message, String groupId) {
        return new ShareGroupDescription(error, message, groupId, "", 0, 0, List.of(), Assignment.EMPTY);
    }
}
