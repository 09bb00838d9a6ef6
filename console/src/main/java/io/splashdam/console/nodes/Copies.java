package io.splashdam.console.nodes;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.replicas.Move;
import io.splashdam.console.replicas.Reassignment;
import io.splashdam.console.replicas.ReplicaSizes;
import io.splashdam.console.replicas.ThrottledReplicas;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Describes the replicas that running reassignments are copying, whoever has started them. Pure.
 *
 * @param largest the partitions with the most bytes
 */
record Copies(int partitions, long bytes, long copiedBytes, boolean isThrottled, List<Copy> largest) {
    private static final int MAX_ROWS = 50;

    record Copy(String topic, int partition, List<Integer> from, List<Integer> adding, long bytes, long copiedBytes) {}

    static Copies of(Snapshot snapshot) {
        List<Move> moves = moves(snapshot.image());
        ReplicaSizes sizes = sizes(moves.isEmpty() ? List.of() : snapshot.nodes());
        List<Copy> all = moves.stream()
                .map(move -> new Copy(
                        move.id().topic(),
                        move.id().partition(),
                        move.from(),
                        move.adding(),
                        move.bytesToCopy(sizes),
                        move.bytesCopied(sizes)))
                .sorted(Comparator.comparingLong(Copy::bytes).reversed())
                .toList();
        Set<String> throttled = Set.copyOf(throttledTopics(snapshot.image()));
        return new Copies(
                all.size(),
                all.stream().mapToLong(Copy::bytes).sum(),
                all.stream().mapToLong(Copy::copiedBytes).sum(),
                all.stream().anyMatch(copy -> throttled.contains(copy.topic())),
                all.stream().limit(MAX_ROWS).toList());
    }

    /** The metadata of a broker does not say which replicas will be removed. */
    private static List<Move> moves(ClusterImage image) {
        List<Move> moves = new ArrayList<>();
        for (TopicImage topic : image.topics()) {
            for (int number = 0; number < topic.assignment().size(); number++) {
                PartitionImage state = topic.assignment().get(number);
                if (!state.adding().isEmpty()) {
                    moves.add(Move.of(
                            new Reassignment(topic.name(), number, state.replicas(), state.adding(), List.of())));
                }
            }
        }
        return moves;
    }

    private static ReplicaSizes sizes(List<NodeState> nodes) {
        Map<Integer, Map<TopicPartition, Long>> byNode = new HashMap<>();
        for (NodeState node : nodes) {
            NodeReport report = node.report();
            if (report != null) {
                Map<TopicPartition, Long> sizes = byNode.computeIfAbsent(node.id(), id -> new HashMap<>());
                report.replicas()
                        .forEach(each -> sizes.put(new TopicPartition(each.topic(), each.partition()), each.bytes()));
            }
        }
        return new ReplicaSizes(byNode);
    }

    /** Returns the topics that still have the throttle of a reassignment, although none is running. */
    static List<String> leftoverThrottles(ClusterImage image) {
        return image.isCluster() && moves(image).isEmpty() ? throttledTopics(image) : List.of();
    }

    /** Reassignments write entries of the form {@code PARTITION:BROKER}. An operator's {@code *} does not count. */
    private static List<String> throttledTopics(ClusterImage image) {
        return image.topics().stream()
                .filter(topic -> topic.configs()
                                .getOrDefault(ThrottledReplicas.LEADERS, "")
                                .contains(":")
                        || topic.configs()
                                .getOrDefault(ThrottledReplicas.FOLLOWERS, "")
                                .contains(":"))
                .map(TopicImage::name)
                .toList();
    }
}
