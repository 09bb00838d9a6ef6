package io.splashdam.broker.coordinator.group.streams;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Holds the tasks of one member by role. The sets must not be changed after the tasks were passed on.
 *
 * @param active the tasks that process records
 * @param standby the tasks that keep a copy of the state
 * @param warmup the tasks that copy the state in order to become active. As in Kafka 4.4, the assignor creates none.
 */
public record Tasks(SortedSet<GroupTask> active, SortedSet<GroupTask> standby, SortedSet<GroupTask> warmup) {
    /** No tasks. */
    public static final Tasks NONE =
            new Tasks(Collections.emptySortedSet(), Collections.emptySortedSet(), Collections.emptySortedSet());

    /** Returns empty sets to which tasks can be added. */
    public static Tasks mutable() {
        return new Tasks(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    }

    /** Returns the active, standby and warm-up tasks, in this order. */
    public List<SortedSet<GroupTask>> roles() {
        return List.of(active, standby, warmup);
    }

    /** Returns whether there is no task in any role. */
    public boolean isEmpty() {
        return active.isEmpty() && standby.isEmpty() && warmup.isEmpty();
    }

    /** Returns whether the task is a standby or warm-up task. */
    boolean hasCopy(GroupTask task) {
        return standby.contains(task) || warmup.contains(task);
    }

    /** Returns whether all other tasks are contained, each in the same role. */
    boolean containsAll(Tasks other) {
        return active.containsAll(other.active)
                && standby.containsAll(other.standby)
                && warmup.containsAll(other.warmup);
    }

    /** Returns whether one of the other tasks is contained in the same role. */
    boolean containsAny(Tasks other) {
        return !Collections.disjoint(active, other.active)
                || !Collections.disjoint(standby, other.standby)
                || !Collections.disjoint(warmup, other.warmup);
    }

    long sizeBytes() {
        return GroupTask.sizeBytes(active) + GroupTask.sizeBytes(standby) + GroupTask.sizeBytes(warmup);
    }
}
