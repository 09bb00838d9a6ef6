package io.splashdam.broker.simulation.cluster;

import org.jspecify.annotations.Nullable;

/** Checks that only one process ever leads a leader epoch. A restarted broker is another process. */
final class OneLeaderPerEpoch implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) {
        int epoch = seen.replica().leaderEpoch();
        Long first = seen.replica().isLeader() ? seen.history().leaders.putIfAbsent(epoch, seen.brokerEpoch()) : null;
        return first == null || first == seen.brokerEpoch()
                ? null
                : "leads epoch " + epoch + ", as the process with broker epoch " + first + " did";
    }

    @Override
    public boolean holdsAfterLoss() {
        return true;
    }
}
