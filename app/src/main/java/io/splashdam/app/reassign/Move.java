package io.splashdam.app.reassign;

import io.splashdam.app.layout.Reassignment;
import io.splashdam.app.layout.ReplicaSizes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The change of one partition's replicas.
 *
 * @param from the replicas before any running reassignment
 */
record Move(TopicPartition id, List<Integer> from, List<Integer> to) {
    static Move of(Reassignment running) {
        return new Move(new TopicPartition(running.topic(), running.partition()), running.original(), running.target());
    }

    static Set<TopicPartition> ids(List<Move> moves) {
        return moves.stream().map(Move::id).collect(Collectors.toSet());
    }

    List<Integer> adding() {
        return to.stream().filter(broker -> !from.contains(broker)).toList();
    }

    long bytesToCopy(ReplicaSizes sizes) {
        return sizes.largest(id, from) * adding().size();
    }

    long bytesCopied(ReplicaSizes sizes) {
        return Math.min(
                bytesToCopy(sizes),
                adding().stream().mapToLong(broker -> sizes.of(id, broker)).sum());
    }
}
