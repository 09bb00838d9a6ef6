package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.PartitionMetadata;
import java.util.UUID;

/** Identifies a share partition: a partition of a topic as one share group sees it. */
public record SharePartitionKey(String groupId, UUID topicId, int partition) {
    /** Returns the text that determines the share coordinator, and that FindCoordinator takes as its key. */
    public String coordinatorKey() {
        return groupId + ':' + PartitionMetadata.encode(topicId) + ':' + partition;
    }

    /** Returns whether the metadata has the partition. */
    public boolean existsIn(ClusterImage image) {
        TopicImage topic = image.topic(topicId);
        return topic != null && partition >= 0 && partition < topic.partitions();
    }
}
