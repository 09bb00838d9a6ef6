package io.splashdam.broker.coordinator;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import java.util.function.Supplier;

/** Maps a group id or a transactional id to the partition of the internal topic that stores it. Thread-safe. */
@FunctionalInterface
public interface ShardPartitioner {
    /** The partition of all keys while a cluster does not have the internal topic. */
    int NO_PARTITION = -1;

    /** Returns the partition of a key, or {@link #NO_PARTITION}. */
    int partitionFor(String key);

    /** Returns Kafka's mapping for the topic in the metadata, on which all brokers of a cluster must agree. */
    static ShardPartitioner ofCluster(Supplier<ClusterImage> image, String internalTopic) {
        return key -> {
            TopicImage topic = image.get().topic(internalTopic);
            return topic == null ? NO_PARTITION : of(topic.partitions()).partitionFor(key);
        };
    }

    /** Returns Kafka's mapping for a topic with this number of partitions. */
    static ShardPartitioner of(int partitions) {
        return key -> (key.hashCode() == Integer.MIN_VALUE ? 0 : Math.abs(key.hashCode())) % partitions;
    }
}
