package io.splashdam.broker.replication;

import io.splashdam.broker.replication.ReplicaLog.State;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Chooses the leader of a partition that has no eligible one, by the logs of its replicas (ADR 84).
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
        return mostAdvanced(each -> !wasLastLeader || logOf(self).isPrefixOf(each))
                .orElse(self);
    }

    /**
     * Returns a replica that certainly has all committed records. Each of them was on {@code requiredCopies} replicas,
     * so one is enough if fewer than that many can have had a record that it lacks.
     */
    public OptionalInt withAllCommitted(int replicas, int requiredCopies) {
        OptionalInt best = mostAdvanced(each -> true);
        if (best.isEmpty()) {
            return best;
        }
        long covered = logs.values().stream()
                .filter(each -> each.state() == State.COMPLETE && each.isPrefixOf(logOf(best.getAsInt())))
                .count();
        return replicas - covered < requiredCopies ? best : OptionalInt.empty();
    }

    /**
     * Returns the replica that continues this one, after an interrupted handover. Returns none while another one may
     * have later records.
     */
    public OptionalInt continuation(int replicas) {
        long usable = logs.values().stream()
                .filter(each -> each.state() != State.INCOMPLETE)
                .count();
        return usable == replicas - 1 ? mostAdvanced(logOf(self)::isPrefixOf) : OptionalInt.empty();
    }

    private OptionalInt mostAdvanced(Predicate<ReplicaLog> isCandidate) {
        OptionalInt best = logOf(self).state() == State.INCOMPLETE ? OptionalInt.empty() : OptionalInt.of(self);
        for (Map.Entry<Integer, ReplicaLog> each : logs.entrySet()) {
            ReplicaLog log = each.getValue();
            if (log.state() != State.INCOMPLETE
                    && isCandidate.test(log)
                    && (best.isEmpty() || logOf(best.getAsInt()).isBehind(log))) {
                best = OptionalInt.of(each.getKey());
            }
        }
        return best;
    }

    private ReplicaLog logOf(int id) {
        return Objects.requireNonNull(logs.get(id));
    }
}
