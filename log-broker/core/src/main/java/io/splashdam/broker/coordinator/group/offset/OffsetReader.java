package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest.OffsetKey;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse.FetchedOffset;
import io.splashdam.broker.coordinator.group.offset.GroupStore.StoredOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetFetch, which returns the committed offsets of a group. An unknown group has no committed offsets; this
 * is not an error.
 */
public final class OffsetReader {
    private OffsetReader() {}

    /** Returns the offsets of the requested partitions, or of all partitions if the request's list is null. */
    public static FetchOffsetsResponse fetch(GroupStore store, FetchOffsetsRequest request) {
        ErrorCode error = check(store.epochGroup(request.groupId()), request);
        if (!error.isNone()) {
            return FetchOffsetsResponse.failed(error);
        }
        List<OffsetKey> partitions = request.partitions();
        return new FetchOffsetsResponse(
                ErrorCode.NONE, partitions == null ? all(store, request) : some(store, request, partitions));
    }

    /**
     * Checks the member id and epoch. A removed member must not start reading partitions that now belong to other
     * members.
     */
    private static ErrorCode check(@Nullable EpochGroup group, FetchOffsetsRequest request) {
        String memberId = request.memberId();
        if (group == null || !group.commitsOffsets() || memberId == null && request.memberEpoch() < 0) {
            return ErrorCode.NONE;
        }
        EpochGroup.Member member = memberId == null ? null : group.member(memberId);
        if (member == null) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        return request.memberEpoch() == member.epoch() ? ErrorCode.NONE : OffsetCommitter.staleEpoch(member);
    }

    private static List<FetchedOffset> all(GroupStore store, FetchOffsetsRequest request) {
        List<FetchedOffset> fetched = new ArrayList<>();
        store.offsets(request.groupId())
                .forEach((topic, partitions) -> partitions.forEach((partition, stored) -> fetched.add(
                        isUnstable(store, request, topic, partition)
                                ? unstable(topic, stored.offset().topicId(), partition)
                                : found(topic, partition, stored.offset()))));
        return fetched;
    }

    /** Returns whether the client must wait for the end of a transaction before it reads this offset (KIP-447). */
    private static boolean isUnstable(GroupStore store, FetchOffsetsRequest request, String topic, int partition) {
        return request.requireStable() && store.isPending(request.groupId(), topic, partition);
    }

    private static List<FetchedOffset> some(GroupStore store, FetchOffsetsRequest request, List<OffsetKey> partitions) {
        String groupId = request.groupId();
        List<FetchedOffset> fetched = new ArrayList<>(partitions.size());
        for (OffsetKey each : partitions) {
            StoredOffset stored = store.offset(groupId, each.topic(), each.partition());
            UUID topicId = each.topicId() == null ? CommittedOffset.NO_TOPIC_ID : each.topicId();
            if (isUnstable(store, request, each.topic(), each.partition())) {
                fetched.add(unstable(each.topic(), topicId, each.partition()));
                continue;
            }
            // If the topic was deleted and created again, the old offset is invalid for the new topic.
            fetched.add(
                    stored != null && stored.offset().belongsTo(topicId)
                            ? found(each.topic(), each.partition(), stored.offset())
                            : missing(each, topicId));
        }
        return fetched;
    }

    private static FetchedOffset found(String topic, int partition, CommittedOffset offset) {
        return new FetchedOffset(
                topic,
                offset.topicId(),
                partition,
                offset.offset(),
                offset.leaderEpoch(),
                offset.metadata(),
                ErrorCode.NONE);
    }

    private static FetchedOffset missing(OffsetKey key, UUID topicId) {
        return none(key.topic(), topicId, key.partition(), ErrorCode.NONE);
    }

    private static FetchedOffset unstable(String topic, UUID topicId, int partition) {
        return none(topic, topicId, partition, ErrorCode.UNSTABLE_OFFSET_COMMIT);
    }

    private static FetchedOffset none(String topic, UUID topicId, int partition, ErrorCode error) {
        return new FetchedOffset(
                topic, topicId, partition, FetchOffsetsResponse.NO_OFFSET, FetchOffsetsResponse.NO_EPOCH, "", error);
    }
}
