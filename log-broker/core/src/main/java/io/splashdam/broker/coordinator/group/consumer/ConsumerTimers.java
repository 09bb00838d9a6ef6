package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the state of a group with the consumer or streams protocol that is not stored in the log: the deadlines of its members on
 * the monotonic clock, and the metadata that the group was last checked against.
 *
 * <p>Owned by its {@code GroupShard}.
 */
public final class ConsumerTimers {
    /** Images are only compared. The references are weak, so that idle groups do not keep a former image each. */
    private static final WeakReference<ClusterImage> NO_IMAGE = new WeakReference<>(null);

    private final Map<String, Deadlines> members = new HashMap<>();

    /** The metadata that was last checked for changes of the subscribed topics; none after the group was loaded. */
    WeakReference<ClusterImage> checkedImage = NO_IMAGE;

    /** The metadata that the regular expressions were last evaluated on. */
    WeakReference<ClusterImage> resolvedImage = NO_IMAGE;

    /** The earliest time of the next evaluation. It limits the load if there are many topics and groups. */
    long resolveNotBeforeMs = Long.MIN_VALUE;

    /** The deadlines of one member. */
    private static final class Deadlines {
        long sessionMs = ClassicMember.NEVER;
        long rebalanceMs = ClassicMember.NEVER;
        int rebalanceEpoch;
        long joinMs = ClassicMember.NEVER;
        long syncMs = ClassicMember.NEVER;

        long earliestMs() {
            return Math.min(Math.min(sessionMs, rebalanceMs), Math.min(joinMs, syncMs));
        }
    }

    /** Requires a new check of the metadata. Called when the changes of the last check were discarded. */
    public void resetMetadataCheck() {
        checkedImage = NO_IMAGE;
        resolvedImage = NO_IMAGE;
        resolveNotBeforeMs = Long.MIN_VALUE;
    }

    private Deadlines of(String memberId) {
        return members.computeIfAbsent(memberId, id -> new Deadlines());
    }

    /** Sets the time at which the member's session expires. */
    public void setSessionDeadline(String memberId, long deadlineMs) {
        of(memberId).sessionMs = deadlineMs;
    }

    /** Sets the time by which the member must revoke partitions and leave {@code epoch}. */
    public void setRebalanceDeadline(String memberId, int epoch, long deadlineMs) {
        Deadlines deadlines = of(memberId);
        deadlines.rebalanceMs = deadlineMs;
        deadlines.rebalanceEpoch = epoch;
    }

    private boolean isRebalancing(String memberId, int epoch) {
        Deadlines deadlines = of(memberId);
        return deadlines.rebalanceMs != ClassicMember.NEVER && deadlines.rebalanceEpoch == epoch;
    }

    /**
     * Starts the rebalance timeout when a member has to revoke something in a new epoch, and stops it when the member has
     * nothing to revoke.
     */
    public void updateRebalanceDeadline(String memberId, int epoch, MemberState state, long deadlineMs) {
        if (state != MemberState.UNREVOKED_PARTITIONS) {
            clearRebalanceDeadline(memberId);
        } else if (!isRebalancing(memberId, epoch)) {
            setRebalanceDeadline(memberId, epoch, deadlineMs);
        }
    }

    void clearRebalanceDeadline(String memberId) {
        of(memberId).rebalanceMs = ClassicMember.NEVER;
    }

    /** Sets the time by which a member with the classic protocol must rejoin. Does nothing if a time is set already. */
    void setJoinDeadlineIfAbsent(String memberId, long deadlineMs) {
        Deadlines deadlines = of(memberId);
        if (deadlines.joinMs == ClassicMember.NEVER) {
            deadlines.joinMs = deadlineMs;
        }
    }

    void clearJoinDeadline(String memberId) {
        of(memberId).joinMs = ClassicMember.NEVER;
    }

    /** Sets the time by which a member with the classic protocol must send SyncGroup. */
    void setSyncDeadline(String memberId, long deadlineMs) {
        of(memberId).syncMs = deadlineMs;
    }

    void clearSyncDeadline(String memberId) {
        of(memberId).syncMs = ClassicMember.NEVER;
    }

    /** Removes all deadlines of a member. */
    public void remove(String memberId) {
        members.remove(memberId);
    }

    /** Returns the earliest deadline of any member, or {@link ClassicMember#NEVER} if there is none. */
    public long nextDeadlineMs() {
        long next = ClassicMember.NEVER;
        for (Deadlines deadlines : members.values()) {
            next = Math.min(next, deadlines.earliestMs());
        }
        return next;
    }

    /** Returns the earliest deadline of one member, or {@link ClassicMember#NEVER} if it has none. */
    public long nextDeadlineOf(String memberId) {
        Deadlines deadlines = members.get(memberId);
        return deadlines == null ? ClassicMember.NEVER : deadlines.earliestMs();
    }

    /** Identifies a member whose deadline has passed, and the reason for its removal. */
    public record Expired(String memberId, String reason) {}

    /** Returns the members whose deadlines have passed. Also removes the timers of former members. */
    public List<Expired> expired(EpochGroup group, long nowMs) {
        members.keySet().removeIf(memberId -> group.member(memberId) == null);
        List<Expired> expired = new ArrayList<>();
        members.forEach((memberId, deadlines) -> {
            EpochGroup.Member member = group.member(memberId);
            if (deadlines.rebalanceMs <= nowMs && member != null && member.epoch() != deadlines.rebalanceEpoch) {
                deadlines.rebalanceMs = ClassicMember.NEVER;
            }
            if (deadlines.sessionMs <= nowMs) {
                expired.add(new Expired(memberId, "did not send a heartbeat in time"));
            } else if (deadlines.rebalanceMs <= nowMs) {
                expired.add(new Expired(memberId, "did not revoke its partitions in time"));
            } else if (deadlines.joinMs <= nowMs) {
                expired.add(new Expired(memberId, "did not rejoin in time"));
            } else if (deadlines.syncMs <= nowMs) {
                expired.add(new Expired(memberId, "did not send SyncGroup in time"));
            }
        });
        return expired;
    }

    /** Returns whether the regular expressions have to be evaluated again, because the topics may have changed. */
    @SuppressWarnings("ReferenceEquality")
    boolean isResolutionDue(ClusterImage image, long nowMs) {
        return resolvedImage.get() != image && nowMs >= resolveNotBeforeMs;
    }
}
