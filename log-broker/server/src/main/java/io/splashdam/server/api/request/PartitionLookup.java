package io.splashdam.server.api.request;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.server.wire.RequestedTopic;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partitions that requests name, or the reason why this broker cannot serve them. Thread-safe.
 *
 * @param images returns the current metadata of the cluster
 * @param controlPlane the connection to the controllers of the cluster; null on a single node
 */
public record PartitionLookup(
        Supplier<ClusterImage> images,
        Partitions partitions,
        @Nullable ControlPlane controlPlane,
        DynamicBrokerConfig config) {

    public @Nullable TopicImage topic(String name) {
        return images.get().topic(name);
    }

    public @Nullable TopicImage topic(UUID id) {
        return images.get().topic(id);
    }

    public @Nullable TopicImage topic(RequestedTopic wanted) {
        String name = wanted.name();
        return name == null ? topic(wanted.id()) : topic(name);
    }

    /** Returns the partition, or null if this broker is not its leader. */
    public @Nullable Partition partition(String topic, int partition) {
        return partition(topic(topic), partition);
    }

    public @Nullable Partition partition(@Nullable TopicImage topic, int partition) {
        return topic == null ? null : partitions.leader(topic.id(), partition);
    }

    /** Returns the partition in any role, or null if this broker does not host it or has handed it over. */
    public @Nullable Partition replica(RequestedTopic wanted, int partition) {
        TopicImage found = topic(wanted);
        Partition replica = found == null ? null : partitions.of(found.id(), partition);
        return replica == null || partitions.isHandedOver(replica) ? null : replica;
    }

    /** Returns the error for a partition that this broker does not lead. */
    public ErrorCode errorOfMissing(String topic, int partition) {
        return errorOfMissing(RequestedTopic.named(topic), partition);
    }

    public ErrorCode errorOfMissing(RequestedTopic wanted, int partition) {
        if (wanted.name() == null && topic(wanted) == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        return controlPlane != null && stateOf(wanted, partition) != null
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Returns the leader and replicas of a partition, or null if it does not exist. */
    public @Nullable PartitionImage stateOf(RequestedTopic wanted, int partition) {
        TopicImage topic = topic(wanted);
        return topic == null || partition < 0 || partition >= topic.partitions()
                ? null
                : images.get().partition(topic, partition);
    }

    /**
     * Returns whether another broker may lead the partition without this one knowing it, because neither the controller
     * nor the followers have been heard for a session. An application that restores its state from the offsets of such
     * a leader would process records twice.
     */
    public boolean mayBeReplaced(@Nullable Partition partition) {
        Leadership leadership = partition == null ? null : partition.leadership();
        ClusterConfig cluster = config.current().cluster();
        return leadership != null
                && cluster != null
                && controlPlane != null
                && !controlPlane.hasSession()
                && !leadership.isFollowedWithin(cluster.sessionTimeoutMs());
    }
}
