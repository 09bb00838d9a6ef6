package io.splashdam.streams.engine.log;

import io.splashdam.streams.processor.TaskId;
import java.util.HashSet;
import java.util.Set;

/**
 * Describes the tasks of an instance.
 *
 * @param server the address where the instance can be queried, from its setting {@code application.server}; empty if
 *     there is none
 * @param active the tasks that it runs or is about to run
 * @param standby the tasks of which it keeps standby copies
 */
public record HostTasks(String server, Set<TaskId> active, Set<TaskId> standby) {
    /** Copies the collections, so that the record is immutable. */
    public HostTasks {
        active = Set.copyOf(active);
        standby = Set.copyOf(standby);
    }

    /** Returns this instance with the tasks of another of its members added. */
    public HostTasks merge(HostTasks other) {
        Set<TaskId> allActive = new HashSet<>(active);
        Set<TaskId> allStandby = new HashSet<>(standby);
        allActive.addAll(other.active);
        allStandby.addAll(other.standby);
        return new HostTasks(server, allActive, allStandby);
    }
}
