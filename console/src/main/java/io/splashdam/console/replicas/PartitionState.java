package io.splashdam.console.replicas;

import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of a partition. Immutable.
 *
 * @param leader the id of the leader, or -1 if there is none
 * @param replicas the first is the preferred leader
 * @param elr the eligible leader replicas (KIP-966)
 */
public record PartitionState(
        String topic, int partition, int leader, List<Integer> replicas, List<Integer> isr, List<Integer> elr) {
    /** Converts the description of the admin client. */
    public static PartitionState of(String topic, TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return new PartitionState(
                topic,
                partition.partition(),
                leader == null ? -1 : leader.id(),
                ids(partition.replicas()),
                ids(partition.isr()),
                ids(partition.elr()));
    }

    private static List<Integer> ids(@Nullable List<Node> nodes) {
        return nodes == null ? List.of() : nodes.stream().map(Node::id).toList();
    }

    /** Returns the topic and the number. */
    public TopicPartition id() {
        return new TopicPartition(topic, partition);
    }

    /** Returns the first replica. */
    public int preferredLeader() {
        return replicas.get(0);
    }
}
