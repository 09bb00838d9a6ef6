package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the leaders of partitions by their names. Thread-safe. */
public final class Leaders {
    private final Supplier<ClusterImage> image;
    private final Partitions partitions;

    /** Creates a view of the current metadata and of the partitions of this broker. */
    public Leaders(Supplier<ClusterImage> image, Partitions partitions) {
        this.image = image;
        this.partitions = partitions;
    }

    boolean isCluster() {
        return image.get().isCluster();
    }

    boolean isThisBroker(int brokerId) {
        return image.get().nodeId() == brokerId;
    }

    /** Returns the state of a partition, or null if it does not exist. */
    @Nullable
    PartitionImage stateOf(TopicPartition name) {
        ClusterImage now = image.get();
        TopicImage topic = now.topic(name.topic());
        return topic == null || name.partition() < 0 || name.partition() >= topic.partitions()
                ? null
                : now.partition(topic, name.partition());
    }

    boolean exists(SharePartitionKey key) {
        return key.existsIn(image.get());
    }

    boolean isLeader(int brokerId, TopicPartition name) {
        PartitionImage state = stateOf(name);
        return state != null && state.leader() == brokerId;
    }

    /** Returns a partition, or null unless this broker leads it. */
    public @Nullable Partition local(TopicPartition name) {
        TopicImage topic = image.get().topic(name.topic());
        return topic == null ? null : partitions.leader(topic.id(), name.partition());
    }
}
