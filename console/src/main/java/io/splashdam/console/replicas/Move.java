package io.splashdam.console.replicas;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The change of one partition's replicas.
 *
 * @param from the replicas before any running reassignment
 */
public record Move(TopicPartition id, List<Integer> from, List<Integer> to) {
    /** Returns the move of a running reassignment. */
    public static Move of(Reassignment running) {
        return new Move(new TopicPartition(running.topic(), running.partition()), running.original(), running.target());
    }

    /** Returns the partitions of the moves. */
    public static Set<TopicPartition> ids(List<Move> moves) {
        return moves.stream().map(Move::id).collect(Collectors.toSet());
    }

    /** Returns the brokers that get a copy. */
    public List<Integer> adding() {
        return to.stream().filter(broker -> !from.contains(broker)).toList();
    }

    /** Returns the size of all new replicas when they are complete. */
    public long bytesToCopy(ReplicaSizes sizes) {
        return sizes.largest(id, from) * adding().size();
    }

    /** Returns the current size of the new replicas. */
    public long bytesCopied(ReplicaSizes sizes) {
        return Math.min(
                bytesToCopy(sizes),
                adding().stream().mapToLong(broker -> sizes.of(id, broker)).sum());
    }
}
