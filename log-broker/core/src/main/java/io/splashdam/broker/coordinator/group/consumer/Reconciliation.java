package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.assignor.Assignment;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Brings the current assignment of a member one step closer to its target assignment (KIP-848). The member first
 * revokes the partitions that it must give up. Then it receives partitions that other members have released. This
 * ensures that a partition never has two owners.
 *
 * <pre>
 *   assigned ∖ target  → pending revocation; while the member still owns any of them: UNREVOKED, with the old epoch
 *   target ∖ assigned  → assigned now, unless another member owns the partition: then UNRELEASED, with the new epoch
 * </pre>
 *
 * <p>Pure. Used for one step only.
 */
final class Reconciliation {
    private final ConsumerMember member;
    private final int targetEpoch;
    private final Assignment target;
    private final Set<UUID> topicIds;
    private final PartitionOwners owners;
    private final @Nullable Assignment reported;

    /** Knows which partitions have an owner. A member owns a partition until it has revoked it. */
    @FunctionalInterface
    interface PartitionOwners {
        boolean isOwned(UUID topicId, int partition);
    }

    /**
     * Creates a step for one member.
     *
     * @param topicIds the ids of the existing topics that the member subscribes to
     * @param reported the partitions that the member reports as owned; null if they have not changed
     */
    Reconciliation(
            ConsumerMember member,
            int targetEpoch,
            Assignment target,
            Set<UUID> topicIds,
            PartitionOwners owners,
            @Nullable Assignment reported) {
        this.member = member;
        this.targetEpoch = targetEpoch;
        this.target = target;
        this.topicIds = topicIds;
        this.owners = owners;
        this.reported = reported;
    }

    /**
     * Returns the member's state after this step, which is the current state if nothing changes. Returns null if the
     * member must rejoin because its state is unknown.
     */
    @Nullable
    CurrentAssignment step(boolean hasSubscriptionChanged) {
        CurrentAssignment current = member.current();
        return switch (current.state()) {
            case STABLE -> {
                if (current.epoch() != targetEpoch) {
                    yield computeNextAssignment(current.epoch());
                }
                yield hasSubscriptionChanged ? revokeUnsubscribed() : current;
            }
            case UNREVOKED_PARTITIONS -> {
                if (!mayOwn(current.pendingRevocation())) {
                    yield computeNextAssignment(current.epoch());
                }
                yield hasSubscriptionChanged ? revokeUnsubscribed() : current;
            }
            case UNRELEASED_PARTITIONS -> computeNextAssignment(current.epoch());
            case UNKNOWN -> reported != null && reported.isEmpty() ? computeNextAssignment(targetEpoch) : null;
        };
    }

    /** Returns false if the member has reported that it owns none of these partitions. */
    private boolean mayOwn(OwnedPartitions partitions) {
        return reported == null || partitions.intersects(reported);
    }

    /**
     * Revokes the partitions of topics that the member does not subscribe to any more. This does not require a new
     * target assignment.
     */
    private CurrentAssignment revokeUnsubscribed() {
        CurrentAssignment current = member.current();
        SortedMap<UUID, SortedMap<Integer, Integer>> kept = new TreeMap<>();
        SortedMap<UUID, SortedMap<Integer, Integer>> revoked = copy(current.pendingRevocation());
        current.assigned().epochs().forEach((topicId, partitions) -> {
            if (topicIds.contains(topicId)) {
                kept.put(topicId, partitions);
            } else {
                revoked.computeIfAbsent(topicId, id -> new TreeMap<>()).putAll(partitions);
            }
        });
        if (kept.size() == current.assigned().epochs().size()) {
            return current;
        }
        OwnedPartitions pending = OwnedPartitions.of(revoked);
        return mayOwn(pending)
                ? current.next(current.epoch(), MemberState.UNREVOKED_PARTITIONS, OwnedPartitions.of(kept), pending)
                : current.next(current.epoch(), current.state(), OwnedPartitions.of(kept), current.pendingRevocation());
    }

    private static SortedMap<UUID, SortedMap<Integer, Integer>> copy(OwnedPartitions owned) {
        SortedMap<UUID, SortedMap<Integer, Integer>> copy = new TreeMap<>();
        owned.epochs().forEach((topicId, partitions) -> copy.put(topicId, new TreeMap<>(partitions)));
        return copy;
    }

    /** Computes the next assignment on the way to the target assignment. */
    private CurrentAssignment computeNextAssignment(int epoch) {
        CurrentAssignment current = member.current();
        SortedMap<UUID, SortedMap<Integer, Integer>> assigned = new TreeMap<>();
        SortedMap<UUID, SortedMap<Integer, Integer>> pending = new TreeMap<>();
        SortedMap<UUID, SortedMap<Integer, Integer>> free = new TreeMap<>();
        boolean isWaiting = false;
        SortedSet<UUID> all = new TreeSet<>(target.partitions().keySet());
        all.addAll(current.assigned().epochs().keySet());
        for (UUID topicId : all) {
            Set<Integer> wanted = topicIds.contains(topicId) ? target.of(topicId) : Set.of();
            SortedMap<Integer, Integer> held = current.assigned().of(topicId);
            held.forEach((partition, since) -> (wanted.contains(partition) ? assigned : pending)
                    .computeIfAbsent(topicId, id -> new TreeMap<>())
                    .put(partition, since));
            for (int partition : wanted) {
                if (held.containsKey(partition)) {
                    continue;
                }
                boolean isFree = !owners.isOwned(topicId, partition)
                        || current.pendingRevocation().contains(topicId, partition);
                if (isFree) {
                    free.computeIfAbsent(topicId, id -> new TreeMap<>()).put(partition, targetEpoch);
                }
                isWaiting |= !isFree;
            }
        }
        OwnedPartitions toRevoke = OwnedPartitions.of(pending);
        if (!toRevoke.isEmpty() && mayOwn(toRevoke)) {
            return current.next(epoch, MemberState.UNREVOKED_PARTITIONS, OwnedPartitions.of(assigned), toRevoke);
        }
        free.forEach((topicId, partitions) ->
                assigned.computeIfAbsent(topicId, id -> new TreeMap<>()).putAll(partitions));
        MemberState state = isWaiting ? MemberState.UNRELEASED_PARTITIONS : MemberState.STABLE;
        return current.next(targetEpoch, state, OwnedPartitions.of(assigned), OwnedPartitions.NONE);
    }
}
