package io.splashdam.broker.replication;

import io.splashdam.broker.replication.ReplicaLog.State;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * Chooses the leader of a partition that has no eligible one, by the logs of its replicas
 * (docs/internals/design/damage.md).
 *
 * @param self the id of this broker, which is preferred among equal logs
 * @param logs by broker id: the log of this broker, and of those that have responded
 */
public record LogComparison(int self, SortedMap<Integer, ReplicaLog> logs) {
    /**
     * Returns the replica that loses the fewest records after an unclean election of this one.
     *
     * @param wasLastLeader whether this replica was the last leader. A log that differs from it then has uncommitted
     *     records, even if they are of a later epoch
     */
    public int mostAdvanced(boolean wasLastLeader) {
        int best = self;
        for (int id : candidates()) {
            if (logOf(best).isBehind(logOf(id))
                    && (!wasLastLeader || logOf(self).isPrefixOf(logOf(id)))) {
                best = id;
            }
        }
        return best;
    }

    /**
     * Returns a replica that certainly has all committed records. Each of them was on {@code requiredCopies} replicas,
     * so one is enough if fewer than that many can have had a record that it lacks.
     */
    public OptionalInt withAllCommitted(int replicas, int requiredCopies) {
        for (int id : candidates()) {
            ReplicaLog candidate = logOf(id);
            long contained = logs.values().stream()
                    .filter(each -> each.state() == State.COMPLETE && each.isPrefixOf(candidate))
                    .count();
            // Earlier records may have been committed with a lower min.insync.replicas.
            boolean isLongEnough =
                    logs.values().stream().allMatch(each -> each.highWatermark() <= candidate.endOffset());
            if (replicas - contained < requiredCopies && isLongEnough) {
                return OptionalInt.of(id);
            }
        }
        return OptionalInt.empty();
    }

    /** Returns the replica with the highest end offset, even if it cannot lead. One that can is preferred. */
    public int longest() {
        return Collections.max(
                logs.keySet(),
                Comparator.comparingLong((Integer id) -> logOf(id).endOffset()).thenComparing(candidates()::contains));
    }

    /** Returns the replicas that have responded and can lead. */
    public List<Integer> candidates() {
        return logs.keySet().stream()
                .filter(id -> logOf(id).state() != State.INCOMPLETE)
                .toList();
    }

    private ReplicaLog logOf(int id) {
        return Objects.requireNonNull(logs.get(id));
    }
}
