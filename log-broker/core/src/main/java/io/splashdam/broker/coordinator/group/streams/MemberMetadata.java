package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.GroupMemory;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a member of a streams group has reported about itself.
 *
 * @param instanceId null unless the member is static
 * @param topologyEpoch the epoch of the topology that the member runs
 * @param processId identifies the instance of the application, which has one member for each stream thread
 * @param endpoint null if the instance does not answer interactive queries
 * @param clientTags describe the location of the instance
 */
public record MemberMetadata(
        @Nullable String instanceId,
        @Nullable String rackId,
        String clientId,
        String clientHost,
        int rebalanceTimeoutMs,
        int topologyEpoch,
        String processId,
        @Nullable UserEndpoint endpoint,
        SortedMap<String, String> clientTags) {
    /** The metadata of a member that has not reported anything. */
    static final MemberMetadata NONE =
            new MemberMetadata(null, null, "", "", -1, -1, "", null, Collections.emptySortedMap());

    /** Returns the metadata after a heartbeat, which omits the fields that have not changed. */
    MemberMetadata updatedBy(StreamsHeartbeatRequest request) {
        GroupTopology topology = request.topology();
        return new MemberMetadata(
                request.instanceId() == null ? instanceId : request.instanceId(),
                request.rackId() == null ? rackId : request.rackId(),
                request.clientId(),
                request.clientHost(),
                request.rebalanceTimeoutMs() == -1 ? rebalanceTimeoutMs : request.rebalanceTimeoutMs(),
                topology == null ? topologyEpoch : topology.epoch(),
                Objects.requireNonNullElse(request.processId(), processId),
                request.endpoint() == null && !request.isJoining() ? endpoint : request.endpoint(),
                Objects.requireNonNullElse(request.clientTags(), clientTags));
    }

    /** Returns whether the fields that an assignment depends on are equal. */
    boolean isAssignedLike(MemberMetadata other) {
        return topologyEpoch == other.topologyEpoch
                && Objects.equals(rackId, other.rackId)
                && processId.equals(other.processId)
                && clientTags.equals(other.clientTags);
    }

    long sizeBytes() {
        long bytes = GroupMemory.MEMBER_BYTES
                + GroupMemory.bytesOf(clientId)
                + GroupMemory.bytesOf(clientHost)
                + GroupMemory.bytesOf(processId);
        bytes += GroupMemory.bytesOf(instanceId) + GroupMemory.bytesOf(rackId);
        return bytes
                + (endpoint == null ? 0 : GroupMemory.bytesOf(endpoint.host()))
                + GroupTopology.sizeBytes(clientTags);
    }
}
