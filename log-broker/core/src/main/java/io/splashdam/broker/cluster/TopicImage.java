package io.splashdam.broker.cluster;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Holds the metadata of a topic.
 *
 * @param id the unique id of the topic. A topic that is created again with the same name gets a new id (KIP-516).
 * @param name the name of the topic
 * @param partitions the number of partitions, which are numbered from 0
 * @param configs the settings of the topic itself, without the defaults of the broker
 * @param createdAtStart the start of this node in which the topic was created; see {@link #leaderEpoch}
 * @param assignment the state of each partition in a cluster; empty on a single node. Use {@link ClusterImage#partition}
 */
public record TopicImage(
        UUID id,
        String name,
        int partitions,
        Map<String, String> configs,
        int createdAtStart,
        List<PartitionImage> assignment) {
    /** Creates a topic of a single node. */
    public TopicImage(UUID id, String name, int partitions, Map<String, String> configs, int createdAtStart) {
        this(id, name, partitions, configs, createdAtStart, List.of());
    }

    /** Creates a topic of a cluster. */
    public TopicImage(UUID id, String name, Map<String, String> configs, List<PartitionImage> assignment) {
        this(id, name, assignment.size(), configs, 0, List.copyOf(assignment));
    }

    /** Checks that the topic has at least one partition, and copies its settings. */
    public TopicImage {
        if (partitions < 1) {
            throw new IllegalArgumentException(
                    "Expected at least one partition for topic " + name + ", but found " + partitions);
        }
        configs = Map.copyOf(configs);
    }

    /** Returns whether this is the topic of a coordinator or of the schema registry. */
    public boolean isInternal() {
        return isInternal(name);
    }

    /** Returns whether a topic with this name is internal. */
    public static boolean isInternal(String name) {
        return name.equals(ClusterImage.OFFSETS_TOPIC)
                || name.equals(ClusterImage.TRANSACTIONS_TOPIC)
                || name.equals(ClusterImage.SHARE_STATE_TOPIC)
                || name.equals(ClusterImage.SCHEMAS_TOPIC);
    }

    /**
     * Returns the leader epoch of all partitions during the given start of the node. The epoch increases with each
     * start. Clients can therefore detect that a power failure has removed records of a topic with {@code
     * durability=os} (KIP-320).
     */
    public int leaderEpoch(int start) {
        return start - createdAtStart;
    }

    TopicImage withPartitions(int count) {
        return new TopicImage(id, name, count, configs, createdAtStart);
    }

    TopicImage withConfigs(Map<String, String> changed) {
        return new TopicImage(id, name, partitions, changed, createdAtStart, assignment);
    }
}
