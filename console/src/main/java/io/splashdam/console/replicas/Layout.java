package io.splashdam.console.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The state of the cluster from which a plan is made, and against which it is checked before anything changes. */
public record Layout(
        Map<Integer, Node> brokers,
        Map<TopicPartition, PartitionState> partitions,
        Map<TopicPartition, Reassignment> running,
        ReplicaSizes sizes) {
    /** Reads the whole cluster. */
    public static Layout read(LayoutReader cluster) {
        // During a reassignment, a partition has the old and the new replicas. They must not be mistaken for its
        // replication factor if the reassignment begins or ends between two requests.
        Map<TopicPartition, Reassignment> running = cluster.reassignments();
        var partitions = cluster.partitions(cluster.topics());
        running.putAll(cluster.reassignments());
        running.keySet().retainAll(partitions.keySet());
        return new Layout(cluster.brokers(), partitions, running, cluster.sizes(cluster.onlineBrokers()));
    }

    /** Returns the replicas that a partition will have if no further reassignment is started. */
    public List<Integer> target(TopicPartition id) {
        Reassignment reassignment = running.get(id);
        return reassignment == null ? partition(id).replicas() : reassignment.target();
    }

    /** Returns the moves that lead to these replicas. */
    public List<Move> moves(Map<TopicPartition, List<Integer>> plan) {
        List<Move> moves = new ArrayList<>();
        plan.forEach((id, to) -> {
            Reassignment reassignment = running.get(id);
            moves.add(new Move(id, reassignment == null ? partition(id).replicas() : reassignment.original(), to));
        });
        return moves;
    }

    /** Returns whether a move is neither complete nor running. */
    public boolean isNew(Move move) {
        return !target(move.id()).equals(move.to());
    }

    /** Refuses a move that would wait for a broker that is down. */
    public void requireFeasible(Move move) {
        move.to().forEach(this::broker);
        boolean isShrinking = move.to().size() < move.from().size();
        (isShrinking ? move.to() : move.adding()).forEach(this::requireOnline);
        if (partition(move.id()).leader() < 0 && !Set.copyOf(move.to()).equals(Set.copyOf(move.from()))) {
            throw new PlanException(
                    PlanException.Kind.OFFLINE,
                    move.id() + " has no leader from which to copy",
                    "nothing was changed; start one of the brokers " + move.from() + ", or select other topics");
        }
    }

    void requireOnline(int id) {
        if (broker(id).isFenced()) {
            throw new PlanException(
                    PlanException.Kind.OFFLINE,
                    "broker " + id + " is fenced",
                    "nothing was changed; start it, or choose another");
        }
    }

    Node broker(int id) {
        Node broker = brokers.get(id);
        if (broker == null) {
            throw new PlanException(
                    PlanException.Kind.NOT_FOUND, "there is no broker " + id, "the brokers are " + brokers.keySet());
        }
        return broker;
    }

    private PartitionState partition(TopicPartition id) {
        PartitionState state = partitions.get(id);
        if (state == null) {
            throw new PlanException(
                    PlanException.Kind.NOT_FOUND,
                    "there is no partition " + id,
                    "`splashdam topics --describe` shows all partitions");
        }
        return state;
    }
}
