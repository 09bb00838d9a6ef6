package io.splashdam.broker.replication;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.PartitionImage;
import java.util.List;

/**
 * Decides whether a replica steps aside or returns (docs/internals/design/damage.md). It compares the metadata with the
 * condition of the replica, so requests that were lost, delayed or based on old metadata are corrected by later ones.
 *
 * @param self the id of this broker
 * @param state the partition
 * @param brokers looks up the registrations of brokers
 */
public record AsideRules(int self, PartitionImage state, InSyncReplicas.Brokers brokers) {
    /** Specifies what a replica is able to do, from the most to the least. */
    public enum Condition {
        /** It can lead and follow. */
        SOUND,
        /** It can follow, but another replica should lead. */
        FOLLOWING,
        /** It has all its records, but should neither lead nor count as in sync. */
        HINDERED,
        /** It has copied lost records, and only waits for the leader to confirm that it is in sync. */
        COPIED,
        /** It may lack committed records. */
        INCOMPLETE,
        /** It is incomplete, and is only elected to add a successor to the ISR (docs/internals/design/damage.md). */
        HANDING_OVER
    }

    /** Specifies the request to the controller. */
    public enum Step {
        NONE,
        LEAVE,
        RETURN
    }

    /**
     * Returns the next request.
     *
     * @param isUsed whether the log has had records or has been in sync. That of a replaced disk must not lead
     * @param wasAside whether this process has seen the replica aside. Otherwise an empty one may be on a replaced disk,
     *     and still be listed as the last in-sync replica by a controller without eligible leaders
     */
    public Step next(Condition condition, boolean isUsed, boolean wasAside) {
        if (condition == Condition.HANDING_OVER
                && (state.awaits(self) || state.isr().equals(List.of(self)))) {
            return state.leader() == self ? Step.NONE : Step.RETURN;
        }
        if (condition.compareTo(Condition.COPIED) >= 0) {
            boolean mayBeInSync = condition == Condition.COPIED && hasJoined();
            return !isAside() || (isInSync() && !mayBeInSync) ? Step.LEAVE : Step.NONE;
        }
        if (state.leader() == PartitionImage.NO_LEADER) {
            // The controller elects a replica not when it returns, but at the next request.
            boolean isDue = isAside() || (isActive(self) && (isUsed || wasAside));
            return isDue && isLastResort(isUsed) ? Step.RETURN : Step.NONE;
        }
        if (condition == Condition.SOUND) {
            return isAside() && isInSync() ? Step.RETURN : Step.NONE;
        }
        boolean isDue = !isAside() || (isInSync() && condition == Condition.HINDERED);
        return isDue && (hasOtherLeader() || hasSuccessor()) ? Step.LEAVE : Step.NONE;
    }

    private boolean isLastResort(boolean isUsed) {
        boolean isEligible = isInSync() || state.eligibleLeaders().contains(self);
        return (state.awaits(self) && (isEligible || isUsed)) || (isUsed && isAside());
    }

    /**
     * Returns whether the controller could elect another replica. If the leader is in sync alone, that is an eligible
     * one.
     */
    public boolean hasSuccessor() {
        List<Integer> candidates = state.isr().size() > 1 ? state.isr() : state.eligibleLeaders();
        return candidates.stream()
                .anyMatch(id -> id != self
                        && isActive(id)
                        && state.replicas().contains(id)
                        && !state.asideReplicas().contains(id));
    }

    private boolean isActive(int id) {
        BrokerImage broker = brokers.of(id);
        return broker != null && broker.isActive();
    }

    /** Returns whether the controller does not elect this replica. */
    public boolean isAside() {
        return state.asideReplicas().contains(self);
    }

    /** Returns whether this replica is in the ISR. */
    public boolean isInSync() {
        return state.isr().contains(self);
    }

    /**
     * Returns whether a leader has added this replica to the ISR, rather than an election. That leader may be gone, if
     * this has completed a reassignment.
     */
    public boolean hasJoined() {
        return isInSync() && state.leader() != self && !state.isRecovering();
    }

    /** Returns whether two other replicas are in sync. A single one may have damage that has not been found yet. */
    public boolean hasTwoOtherCopies() {
        return hasOtherLeader()
                && state.isr().stream()
                                .filter(id ->
                                        id != self && !state.asideReplicas().contains(id))
                                .count()
                        >= 2;
    }

    /** Returns whether another replica leads. */
    public boolean hasOtherLeader() {
        return state.isOnline() && state.leader() != self;
    }
}
