package io.splashdam.broker.coordinator.group.offset;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Represents an OffsetFetch request for one group. A request for several groups (version 8 and later) is split into
 * several of these.
 *
 * @param memberId only set by members of the consumer protocol (version 9 and later); ignored by classic groups
 * @param memberEpoch -1 without a member
 * @param partitions the partitions to return; null for all partitions with a committed offset
 * @param requireStable whether an offset with a pending transaction fails with UNSTABLE_OFFSET_COMMIT (KIP-447)
 */
public record FetchOffsetsRequest(
        String groupId,
        @Nullable String memberId,
        int memberEpoch,
        @Nullable List<OffsetKey> partitions,
        boolean requireStable) {

    /**
     * Identifies a partition whose offset is requested.
     *
     * @param topicId the current id of the topic; null if the topic does not exist
     */
    public record OffsetKey(String topic, @Nullable UUID topicId, int partition) {}

    /** Returns a request that does not come from a member. */
    public static FetchOffsetsRequest of(String groupId, @Nullable List<OffsetKey> partitions) {
        return new FetchOffsetsRequest(groupId, null, -1, partitions, false);
    }
}
