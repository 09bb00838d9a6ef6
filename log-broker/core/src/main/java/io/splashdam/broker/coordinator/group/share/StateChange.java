package io.splashdam.broker.coordinator.group.share;

import io.splashdam.broker.coordinator.share.SharePartitionKey;
import java.util.Map;

/**
 * Describes what the share coordinator must do for a share group. A group has at most one change in progress.
 *
 * @param stateEpoch the group epoch, which is higher than in earlier changes of these partitions. The share coordinator therefore rejects an earlier
 *     initialization that arrives late, which would erase the progress of the group
 * @param startOffsets the partitions, each with its new start offset or -1
 */
public record StateChange(String groupId, Kind kind, int stateEpoch, Map<SharePartitionKey, Long> startOffsets) {
    /** Lists the reasons for a change. */
    public enum Kind {
        /** A member subscribes to partitions that have no state yet. */
        INITIALIZE,

        /** An administrator sets start offsets. */
        RESET,

        /** An administrator deletes the state of some topics. */
        DELETE_OFFSETS,

        /** An administrator deletes the group. */
        DELETE_GROUP
    }

    /** Returns whether the state of the partitions is deleted. Otherwise, it is initialized. */
    public boolean isDeletion() {
        return kind == Kind.DELETE_OFFSETS || kind == Kind.DELETE_GROUP;
    }
}
