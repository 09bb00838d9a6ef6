package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.group.consumer.MemberState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes one step of a member from its current tasks towards its target.
 *
 * <p>A member first revokes the tasks that it loses, and only then gets new ones. A task is active on at most one member.
 * The members of one process share a state directory, so at most one of them has a task in any role. A task that only
 * changes its role on a member is never absent from the assignment, so that its state stays open.
 */
final class TaskReconciliation {
    private final CurrentTasks current;
    private final Tasks target;
    private final int targetEpoch;
    private final @Nullable Tasks owned;
    private final Set<GroupTask> activeElsewhere = new HashSet<>();
    private final Set<GroupTask> openInProcess = new HashSet<>();

    private final Tasks kept = Tasks.mutable();
    private final Tasks revoking = Tasks.mutable();
    private final Tasks granted = Tasks.mutable();
    private boolean isWaiting;

    private TaskReconciliation(StreamsGroup group, StreamsMember member, @Nullable Tasks owned) {
        this.current = member.current();
        this.target = group.target(member.memberId());
        this.targetEpoch = group.assignmentEpoch();
        this.owned = owned;
        for (StreamsMember other : group.members()) {
            boolean isSameProcess =
                    other.metadata().processId().equals(member.metadata().processId());
            // As in Kafka, the tasks that this member has just revoked are free from its next heartbeat on.
            block(other.current().revoking(), isSameProcess);
            if (!other.memberId().equals(member.memberId())) {
                block(other.current().assigned(), isSameProcess);
            }
        }
    }

    private void block(Tasks tasks, boolean isSameProcess) {
        activeElsewhere.addAll(tasks.active());
        if (isSameProcess) {
            tasks.roles().forEach(openInProcess::addAll);
        }
    }

    /**
     * Returns the next assignment of a member, or null if the member must rejoin.
     *
     * @param owned the tasks that the member reports; null if they have not changed
     */
    static @Nullable CurrentTasks step(StreamsGroup group, StreamsMember member, @Nullable Tasks owned) {
        CurrentTasks current = member.current();
        boolean isRevoking = current.state() == MemberState.UNREVOKED_PARTITIONS;
        if (current.isReconciledTo(group.assignmentEpoch()) || isRevoking && mayOwn(owned, current.revoking())) {
            return current;
        }
        if (current.state() == MemberState.UNKNOWN && (owned == null || !owned.isEmpty())) {
            return null;
        }
        return new TaskReconciliation(group, member, owned).next(isRevoking ? current.epoch() + 1 : current.epoch());
    }

    private static boolean mayOwn(@Nullable Tasks owned, Tasks tasks) {
        return owned == null || owned.containsAny(tasks);
    }

    private CurrentTasks next(int epochWhileRevoking) {
        compareActiveTasks();
        compareCopies(Tasks::standby);
        compareCopies(Tasks::warmup);
        if (!revoking.isEmpty() && mayOwn(owned, revoking)) {
            return result(epochWhileRevoking, MemberState.UNREVOKED_PARTITIONS, revoking);
        }
        kept.active().addAll(granted.active());
        kept.standby().addAll(granted.standby());
        kept.warmup().addAll(granted.warmup());
        kept.standby().removeAll(granted.active());
        kept.warmup().removeAll(granted.active());
        return result(targetEpoch, isWaiting ? MemberState.UNRELEASED_PARTITIONS : MemberState.STABLE, Tasks.NONE);
    }

    private void compareActiveTasks() {
        for (GroupTask task : current.assigned().active()) {
            (target.active().contains(task) ? kept : revoking).active().add(task);
        }
        for (GroupTask task : target.active()) {
            if (kept.active().contains(task)) {
                continue;
            }
            if (activeElsewhere.contains(task) || openInProcess.contains(task)) {
                isWaiting = true;
            } else {
                granted.active().add(task);
            }
        }
    }

    private void compareCopies(Function<Tasks, SortedSet<GroupTask>> role) {
        Tasks assigned = current.assigned();
        for (GroupTask task : role.apply(assigned)) {
            if (role.apply(target).contains(task) || target.active().contains(task)) {
                role.apply(kept).add(task);
            } else if (!target.hasCopy(task) || openInProcess.contains(task)) {
                role.apply(revoking).add(task);
            }
        }
        for (GroupTask task : role.apply(target)) {
            if (role.apply(assigned).contains(task)) {
                continue;
            }
            if (openInProcess.contains(task)) {
                isWaiting = true;
            } else {
                boolean isOpen = assigned.active().contains(task) || assigned.hasCopy(task);
                role.apply(isOpen ? kept : granted).add(task);
            }
        }
    }

    private CurrentTasks result(int epoch, MemberState state, Tasks toRevoke) {
        Map<GroupTask, Integer> since = new HashMap<>();
        for (Tasks tasks : List.of(kept, toRevoke)) {
            for (GroupTask task : tasks.active()) {
                since.put(task, current.activeSince().getOrDefault(task, targetEpoch));
            }
        }
        return new CurrentTasks(epoch, current.epoch(), state, kept, toRevoke, since);
    }
}
