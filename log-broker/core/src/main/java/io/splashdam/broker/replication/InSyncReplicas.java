package io.splashdam.broker.replication;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the leader of one epoch which replicas are in sync, and up to which offset they have all records.
 *
 * <p>Only the controller changes the ISR. While the outcome of a proposal is unknown, the controller may elect any replica
 * of the old or the new set, so the high watermark waits for both (KIP-497). Not thread-safe.
 */
public final class InSyncReplicas {
    /**
     * The time after a follower's last fetch for which the leader keeps its tombstones and markers
     * (docs/internals/design/damage.md).
     */
    public static final long DELETIONS_KEPT_MS = 600_000;

    private final UUID topicId;
    private final int partition;
    private final long epochStartOffset;
    private final long maxLagMs;
    private final Brokers brokers;
    private final Map<Integer, FollowerProgress> followers = new LinkedHashMap<>();
    private PartitionImage state;
    private int minIsr = 1;
    private @Nullable IsrChange proposal;

    /**
     * The followers that the controller has refused to add in this partition epoch. It may still accept a delayed earlier
     * attempt, so they count as in sync until the epoch changes. The leader causes that by proposing its ISR in another
     * order. An ISR of one has no other order, so it commits nothing until such a follower has joined or is moved away.
     */
    private final Set<Integer> refused = new HashSet<>();

    /** Whether the proposal has to be sent again, because no definite response has arrived. */
    private boolean isRetryDue;

    /** Whether the controller has refused a proposal since the last tick. */
    private boolean isBackingOff;

    /** Looks up the current registrations of brokers. */
    public interface Brokers {
        /** Returns a broker, or null if it is not registered. */
        @Nullable
        BrokerImage of(int id);
    }

    /**
     * Starts a leader epoch. Call {@link #update} next.
     *
     * @param epochStartOffset the leader's log end offset at its election
     * @param maxLagMs {@code replica.lag.time.max.ms}
     */
    public InSyncReplicas(
            UUID topicId, int partition, PartitionImage state, long epochStartOffset, long maxLagMs, Brokers brokers) {
        this.topicId = topicId;
        this.partition = partition;
        this.state = state;
        this.epochStartOffset = epochStartOffset;
        this.maxLagMs = maxLagMs;
        this.brokers = brokers;
    }

    /** Applies metadata of this leader epoch. It may be older than the controller's last response. */
    public void update(PartitionImage committed, int minInSyncReplicas, long nowMs) {
        if (committed.partitionEpoch() > state.partitionEpoch()) {
            proposal = null;
            refused.clear();
        }
        if (committed.partitionEpoch() >= state.partitionEpoch()) {
            state = committed;
        }
        minIsr = minInSyncReplicas;
        followers.keySet().retainAll(state.replicas());
        for (int id : state.replicas()) {
            if (id != state.leader() && !followers.containsKey(id)) {
                followers.put(id, new FollowerProgress(state.isr().contains(id), nowMs));
            }
        }
    }

    /** Notes the fetch of a follower whose log is a prefix of the leader's. Returns an error if it may not fetch. */
    public ErrorCode onFetch(FollowerFetch fetch, long leaderEnd, long nowMs) {
        FollowerProgress follower = followers.get(fetch.replicaId());
        if (follower == null) {
            // The follower may know of a reassignment before the leader does. Kafka's followers retry after this error.
            return ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
        BrokerImage broker = brokers.of(fetch.replicaId());
        long newestEpoch = Math.max(follower.brokerEpoch(), broker == null ? FollowerProgress.UNKNOWN : broker.epoch());
        if (fetch.brokerEpoch() != FollowerProgress.UNKNOWN && fetch.brokerEpoch() < newestEpoch) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        follower.onFetch(fetch, leaderEnd, nowMs);
        return ErrorCode.NONE;
    }

    /**
     * Proposes to add a follower if it has all committed records. The previous leader may have committed everything up to
     * the start of this epoch, even if the high watermark here is still lower. Returns null if there is nothing to send.
     */
    public @Nullable IsrChange expand(int replicaId, long highWatermark) {
        FollowerProgress follower = followers.get(replicaId);
        if (proposal != null || isBackingOff || follower == null || state.isr().contains(replicaId)) {
            return null;
        }
        if (follower.endOffset() < Math.max(highWatermark, epochStartOffset) || !isEligible(replicaId, follower)) {
            return null;
        }
        follower.onJoining();
        List<Integer> larger = new ArrayList<>(state.isr());
        larger.add(replicaId);
        return propose(larger);
    }

    /** Returns whether the follower's progress was reported by the process that is registered now (KIP-903). */
    private boolean isEligible(int id, FollowerProgress follower) {
        BrokerImage broker = brokers.of(id);
        return broker != null
                && broker.isActive()
                && follower.endOffset() != FollowerProgress.UNKNOWN
                && (follower.brokerEpoch() == FollowerProgress.UNKNOWN || follower.brokerEpoch() == broker.epoch());
    }

    /** Repeats an unanswered proposal, or proposes to remove lagging followers. Returns null if there is nothing to send. */
    public @Nullable IsrChange tick(long leaderEnd, long nowMs) {
        isBackingOff = false;
        if (proposal != null) {
            IsrChange repeated = isRetryDue ? proposal : null;
            isRetryDue = false;
            return repeated;
        }
        long sinceMs = nowMs - maxLagMs;
        List<Integer> smaller = isrWith(follower -> follower.hasCaughtUpSince(sinceMs, leaderEnd));
        if (smaller.size() < state.requiredInSync(minIsr)) {
            // Without the slow followers nothing would be committed, and they would join again at the high watermark.
            smaller = isrWith(
                    follower -> follower.hasCaughtUpSince(sinceMs, leaderEnd) || follower.hasAdvancedSince(sinceMs));
        }
        if (!refused.isEmpty()) {
            Collections.rotate(smaller, 1);
        }
        // A single replica leads at once after an unclean election. Any proposal ends its recovery (KIP-704).
        return smaller.equals(state.isr()) && !state.isRecovering() && !hasObsoleteEligibleLeaders()
                ? null
                : propose(smaller);
    }

    /** Returns the leader and the in-sync followers that meet a condition. */
    private List<Integer> isrWith(Predicate<FollowerProgress> condition) {
        List<Integer> isr = new ArrayList<>(state.isr());
        followers.forEach((id, follower) -> {
            if (!condition.test(follower)) {
                isr.remove(id);
            }
        });
        return isr;
    }

    /**
     * A reassignment to a single replica leaves the removed ones eligible, so they keep their logs and fall behind. Any
     * proposal makes the controller calculate the eligible leaders again.
     */
    private boolean hasObsoleteEligibleLeaders() {
        return !isUnderMinIsr() && !state.replicas().containsAll(state.eligibleLeaders());
    }

    private IsrChange propose(List<Integer> isr) {
        Map<Integer, Long> epochs = new LinkedHashMap<>();
        for (int id : isr) {
            FollowerProgress follower = followers.get(id);
            epochs.put(id, follower == null ? FollowerProgress.UNKNOWN : follower.brokerEpoch());
        }
        isRetryDue = false;
        proposal = new IsrChange(topicId, partition, state.leaderEpoch(), state.partitionEpoch(), epochs);
        return proposal;
    }

    /** Applies the controller's response to a proposal. */
    public void onResult(IsrChange change, IsrChange.Result result) {
        if (!change.equals(proposal)) {
            return;
        }
        switch (result.error()) {
            case NONE -> {
                if (result.leaderEpoch() == state.leaderEpoch()) {
                    state = stateAfter(result);
                    proposal = null;
                    refused.clear();
                }
            }
            case INELIGIBLE_REPLICA, OPERATION_NOT_ATTEMPTED -> {
                refused.addAll(change.isr().keySet());
                state.isr().forEach(refused::remove);
                proposal = null;
                isBackingOff = true;
            }
            case INVALID_UPDATE_VERSION, FENCED_LEADER_EPOCH, NEW_LEADER_ELECTED -> {
                // An earlier attempt may have succeeded. The proposal counts until the newer metadata arrives.
            }
            default -> isRetryDue = true;
        }
    }

    /** A response lacks the eligible leaders. Until the metadata arrives, any former in-sync replica may be one. */
    private PartitionImage stateAfter(IsrChange.Result result) {
        List<Integer> eligible = new ArrayList<>(state.replicas());
        eligible.removeIf(id -> result.isr().contains(id)
                || !(state.isr().contains(id) || state.eligibleLeaders().contains(id)));
        return new PartitionImage(
                state.replicas(),
                result.isr(),
                state.leader(),
                state.leaderEpoch(),
                result.partitionEpoch(),
                eligible,
                List.of(),
                state.asideReplicas(),
                state.adding(),
                false);
    }

    /**
     * Returns the offset to which the high watermark may advance, or -1. It does not advance below {@code
     * min.insync.replicas}, so the replicas that left the ISR last still have all committed records (KIP-966). It also
     * waits for a follower that is about to join, which could not reach it otherwise.
     */
    public long committableOffset(long leaderEnd, long nowMs) {
        if (isUnderMinIsr()) {
            return FollowerProgress.UNKNOWN;
        }
        long offset = leaderEnd;
        for (Map.Entry<Integer, FollowerProgress> each : followers.entrySet()) {
            FollowerProgress follower = each.getValue();
            if (mayBeInSync(each.getKey())
                    || (follower.hasCaughtUpSince(nowMs - maxLagMs, leaderEnd)
                            && isEligible(each.getKey(), follower))) {
                offset = Math.min(offset, follower.endOffset());
            }
        }
        return offset;
    }

    /** Returns the offset up to which {@code min.insync.replicas} of the in-sync replicas have all records, or -1. */
    public long offsetOfEnoughReplicas(long leaderEnd) {
        int required = state.requiredInSync(minIsr);
        long offset = FollowerProgress.UNKNOWN;
        for (int id : state.isr()) {
            long end = endOf(id, leaderEnd);
            int copies = 0;
            for (int other : state.isr()) {
                copies += endOf(other, leaderEnd) >= end ? 1 : 0;
            }
            offset = copies >= required ? Math.max(offset, end) : offset;
        }
        return offset;
    }

    private long endOf(int id, long leaderEnd) {
        FollowerProgress follower = followers.get(id);
        return follower == null ? leaderEnd : Math.min(leaderEnd, follower.endOffset());
    }

    /** Returns whether a commit needs a follower, however the ISR changes. */
    public boolean needsFollowers() {
        return state.requiredInSync(minIsr) > 1;
    }

    /** Returns whether every replica that the controller could elect instead has fetched at or after the given time. */
    public boolean isFollowedSince(long timeMs) {
        return !isUnderMinIsr()
                && followers.entrySet().stream()
                        .allMatch(each ->
                                !mayBeInSync(each.getKey()) || each.getValue().hasSentFetchSince(timeMs));
    }

    private boolean mayBeInSync(Integer id) {
        return state.isr().contains(id)
                || refused.contains(id)
                || (proposal != null && proposal.isr().containsKey(id));
    }

    /** Returns the lowest log start offset of the leader and the followers that are online (KIP-107). */
    public long lowWatermark(long leaderStart) {
        long offset = leaderStart;
        for (Map.Entry<Integer, FollowerProgress> each : followers.entrySet()) {
            BrokerImage broker = brokers.of(each.getKey());
            if (broker != null && !broker.isFenced()) {
                offset = Math.min(offset, each.getValue().startOffset());
            }
        }
        return offset;
    }

    /** Returns the lowest offset that a follower has fetched from recently, or {@code Long.MAX_VALUE}. */
    public long lowestFetchOffset(long nowMs) {
        return followers.values().stream()
                .filter(follower -> follower.fetchedMs() >= nowMs - DELETIONS_KEPT_MS)
                .mapToLong(FollowerProgress::endOffset)
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Returns whether fewer replicas are in sync than required. */
    public boolean isUnderMinIsr() {
        return state.isr().size() < state.requiredInSync(minIsr)
                || !awaitedFollowers().isEmpty();
    }

    /** Returns the refused followers that a leader which is alone in sync must wait for. */
    public Set<Integer> awaitedFollowers() {
        return state.isr().size() == 1 ? refused : Set.of();
    }

    /**
     * Returns the replica that a consumer in a rack should read an offset from (KIP-392). That is the most advanced in-sync
     * follower in the rack, unless there is none or the leader is in the rack too.
     */
    public int nearestReplica(String rack, long offset) {
        int nearest = state.leader();
        if (isActiveIn(rack, nearest)) {
            return nearest;
        }
        long bestEnd = offset - 1;
        for (int id : state.isr()) {
            FollowerProgress follower = followers.get(id);
            if (follower != null
                    && follower.startOffset() <= offset
                    && follower.endOffset() > bestEnd
                    && isActiveIn(rack, id)) {
                nearest = id;
                bestEnd = follower.endOffset();
            }
        }
        return nearest;
    }

    private boolean isActiveIn(String rack, int id) {
        BrokerImage broker = brokers.of(id);
        return broker != null && broker.isActive() && rack.equals(broker.rack());
    }

    /** Returns {@code min.insync.replicas}. */
    public int minIsr() {
        return minIsr;
    }

    /** Returns the newest state that the controller is known to have committed. */
    public PartitionImage state() {
        return state;
    }
}
