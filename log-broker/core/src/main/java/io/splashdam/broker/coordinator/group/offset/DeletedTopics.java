package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.DecisionBuilder;
import java.util.Collections;

/** Deletes the committed offsets of topics that no longer exist. */
public final class DeletedTopics {
    private DeletedTopics() {}

    /** Deletes the offsets of a topic in all groups, except those of a new topic with the same name. */
    public static void deleteOffsets(String topic, GroupStore store, ClusterImage image, DecisionBuilder decision) {
        for (String groupId : store.groupsWithOffsets()) {
            store.offsets(groupId)
                    .getOrDefault(topic, Collections.emptySortedMap())
                    .forEach((partition, stored) -> {
                        if (image.topic(stored.offset().topicId()) == null) {
                            decision.append(OffsetCommitRecords.tombstone(groupId, topic, partition));
                        }
                    });
        }
    }

    /**
     * Deletes the offsets of topics that were deleted while a group had no coordinator or was swapped out.
     *
     * @param image must contain the election of this coordinator, and therefore all topics that earlier ones knew
     */
    public static void deleteMissedOffsets(
            String groupId, GroupStore store, ClusterImage image, DecisionBuilder decision) {
        store.offsets(groupId)
                .forEach((topic, partitions) -> partitions.forEach((partition, stored) -> {
                    TopicImage current = image.topic(topic);
                    boolean isDeleted = image.isCluster()
                            ? current == null || !stored.offset().belongsTo(current.id())
                            : image.isDeleted(stored.offset().topicId());
                    if (isDeleted) {
                        decision.append(OffsetCommitRecords.tombstone(groupId, topic, partition));
                    }
                }));
    }
}
