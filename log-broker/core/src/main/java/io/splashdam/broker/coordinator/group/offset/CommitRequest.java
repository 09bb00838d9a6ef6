package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.coordinator.RequestSize;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Represents an OffsetCommit request for existing topics.
 *
 * @param generation the generation or member epoch; -1 for administrators and consumers without group management
 * @param memberId empty if the generation is -1
 * @param retentionMs the requested retention time (versions 2 to 4); -1 for the broker's default
 * @param supportsMemberEpochs whether the request has version 9 or later, which members of the consumer protocol must
 *     use
 * @param offsets the offsets to commit; the response has the same order
 */
public record CommitRequest(
        String groupId,
        int generation,
        String memberId,
        @Nullable String groupInstanceId,
        long retentionMs,
        boolean supportsMemberEpochs,
        List<PartitionCommit> offsets) {
    /** The value of {@code retentionMs} that selects the broker's retention time. */
    public static final long BROKER_RETENTION = -1L;

    /** Creates a request of version 9 or later. */
    public CommitRequest(
            String groupId,
            int generation,
            String memberId,
            @Nullable String groupInstanceId,
            long retentionMs,
            List<PartitionCommit> offsets) {
        this(groupId, generation, memberId, groupInstanceId, retentionMs, true, offsets);
    }

    /**
     * Holds the offset to commit for one partition.
     *
     * @param topicId the current id of the topic. It is stored with the offset, so that a new topic with the same name
     *     does not inherit the offset.
     * @param leaderEpoch -1 if unknown
     * @param metadata the client's metadata; null is the same as empty
     */
    public record PartitionCommit(
            String topic,
            UUID topicId,
            int partition,
            long offset,
            int leaderEpoch,
            @Nullable String metadata) {}

    /** Returns the estimated memory usage of this request. */
    public int sizeBytes() {
        int bytes = RequestSize.BASE_BYTES + groupId.length() + memberId.length();
        for (PartitionCommit each : offsets) {
            String metadata = each.metadata();
            bytes += RequestSize.ELEMENT_BYTES + (metadata == null ? 0 : metadata.length());
        }
        return bytes;
    }
}
