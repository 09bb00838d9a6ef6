package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.consumer.CurrentAssignment;
import io.splashdam.broker.coordinator.group.consumer.MemberState;
import java.util.HashMap;
import java.util.Map;

/**
 * Holds the current assignment of a member of a streams group.
 *
 * @param epoch the member epoch; -2 while a static member is away
 * @param previousEpoch the epoch that the member still has if it has missed the last response
 * @param assigned the tasks that the member should run
 * @param revoking the tasks that the member must give up and has not given up yet
 * @param activeSince the epoch in which each active task of both kinds was assigned; it fences offset commits
 */
public record CurrentTasks(
        int epoch,
        int previousEpoch,
        MemberState state,
        Tasks assigned,
        Tasks revoking,
        Map<GroupTask, Integer> activeSince) {
    /** The assignment of a new member. */
    static final CurrentTasks JOINING = new CurrentTasks(0, 0, MemberState.STABLE, Tasks.NONE, Tasks.NONE, Map.of());

    boolean isReconciledTo(int assignmentEpoch) {
        return state == MemberState.STABLE && epoch == assignmentEpoch;
    }

    /** Returns the assignment of a static member that has left for a restart. It keeps its tasks. */
    CurrentTasks away() {
        Map<GroupTask, Integer> since = new HashMap<>();
        assigned.active().forEach(task -> since.put(task, 0));
        return new CurrentTasks(
                CurrentAssignment.LEAVE_GROUP_STATIC_MEMBER_EPOCH, previousEpoch, state, assigned, Tasks.NONE, since);
    }

    /** Returns the assignment with which a static member rejoins. */
    CurrentTasks rejoined() {
        return new CurrentTasks(0, 0, state, assigned, revoking, activeSince);
    }

    long sizeBytes() {
        return assigned.sizeBytes() + revoking.sizeBytes() + (long) GroupMemory.ELEMENT_BYTES * activeSince.size();
    }
}
