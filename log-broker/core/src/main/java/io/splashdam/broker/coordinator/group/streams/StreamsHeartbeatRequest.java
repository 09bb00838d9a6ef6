package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.RequestSize;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Represents a StreamsGroupHeartbeat request. A field that is null or -1 has not changed since the last heartbeat.
 *
 * @param memberEpoch 0 to join, -1 to leave, -2 if a static member leaves and will rejoin
 * @param endpointEpoch the epoch of the endpoint information that the member has received last
 * @param topology only sent when the member joins
 * @param activeTasks the active tasks that the member runs; null if and only if the other two kinds are null
 * @param isShutdownRequested whether all instances of the application should stop
 */
public record StreamsHeartbeatRequest(
        String groupId,
        String memberId,
        int memberEpoch,
        int endpointEpoch,
        @Nullable String instanceId,
        @Nullable String rackId,
        int rebalanceTimeoutMs,
        @Nullable GroupTopology topology,
        @Nullable SortedSet<GroupTask> activeTasks,
        @Nullable SortedSet<GroupTask> standbyTasks,
        @Nullable SortedSet<GroupTask> warmupTasks,
        @Nullable String processId,
        @Nullable UserEndpoint endpoint,
        @Nullable SortedMap<String, String> clientTags,
        @Nullable SortedMap<GroupTask, Long> taskOffsets,
        @Nullable SortedMap<GroupTask, Long> taskEndOffsets,
        boolean isShutdownRequested,
        String clientId,
        String clientHost) {

    /** Returns whether the member joins or rejoins. */
    public boolean isJoining() {
        return memberEpoch == 0;
    }

    /** Returns whether the member leaves, for good or for a restart. */
    public boolean isLeaving() {
        return memberEpoch < 0;
    }

    /** Returns the tasks that the member runs, or null if they have not changed. */
    @Nullable
    Tasks owned() {
        return activeTasks == null || standbyTasks == null || warmupTasks == null
                ? null
                : new Tasks(activeTasks, standbyTasks, warmupTasks);
    }

    /** Returns the estimated memory usage of this request. */
    public int sizeBytes() {
        Tasks owned = owned();
        long bytes = RequestSize.BASE_BYTES + groupId.length() + memberId.length();
        bytes += MemberMetadata.NONE.updatedBy(this).sizeBytes()
                + TaskOffsets.NONE.updatedBy(this).sizeBytes();
        bytes += (topology == null ? 0 : topology.sizeBytes()) + (owned == null ? 0 : owned.sizeBytes());
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }
}
