package io.splashdam.app.reassign;

import io.splashdam.console.replicas.Move;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.console.replicas.Reassignment;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** How far a move is. */
enum MoveState {
    /** It has not been started. */
    PLANNED,
    /** The controller waits for new replicas to catch up. */
    RUNNING,
    /** The partition has the planned replicas. */
    COMPLETE,
    /** This command has restored the original replicas. */
    CANCELLED,
    /** The topic has been deleted. */
    DELETED,
    /** The partition has other replicas than planned, or is being moved to others. */
    DIFFERENT;

    static MoveState of(
            Move move, @Nullable Reassignment running, @Nullable PartitionState partition, boolean isCancelled) {
        if (running != null) {
            return running.target().equals(move.to()) ? RUNNING : DIFFERENT;
        }
        if (partition == null) {
            return DELETED;
        }
        // A broker with old metadata also shows the planned replicas of a cancelled move that only added some.
        if (partition.replicas().equals(move.to())
                && (!isCancelled || partition.isr().containsAll(move.adding()))) {
            return COMPLETE;
        }
        return isCancelled && partition.replicas().equals(move.from()) ? CANCELLED : DIFFERENT;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
