package io.splashdam.console.replicas;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;

/** Starts and cancels reassignments. Each request is idempotent, and ignores topics that have been deleted. Thread-safe. */
public record Mover(LayoutReader cluster) {
    /** Starts the moves. */
    public void start(List<Move> moves) {
        alter(moves, move -> Optional.of(new NewPartitionReassignment(move.to())));
    }

    /** Restores the original replicas of those moves that are still running. */
    public void cancel(List<Move> moves) {
        alter(moves, move -> Optional.empty());
    }

    private void alter(List<Move> moves, Function<Move, Optional<NewPartitionReassignment>> change) {
        var request = moves.stream().collect(Collectors.toMap(Move::id, change));
        cluster.admin().alterPartitionReassignments(request).values().forEach((id, result) -> {
            if (LayoutReader.exists(result)
                    && !(LayoutReader.failureOf(result) instanceof NoReassignmentInProgressException)) {
                cluster.await(result, "changing the reassignment of " + id);
            }
        });
    }

    /** Completes moves, because the controller keeps a leader that remains a replica. If an election fails, the leader stays. */
    public void electPreferredLeaders(List<Move> moves) {
        cluster.await(
                cluster.admin()
                        .electLeaders(ElectionType.PREFERRED, Move.ids(moves))
                        .partitions(),
                "electing preferred leaders");
    }
}
