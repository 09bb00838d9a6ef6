package io.splashdam.streams.engine.log;

import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.MemberSettings;
import io.splashdam.streams.engine.plan.SubTopologyTopics;
import io.splashdam.streams.processor.TaskId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Represents a member of an application's group, which shares the application's tasks with other members. It is a
 * source whose partitions change with each rebalance. Used by one thread, except {@link #wakeup}.
 */
public interface GroupMember extends RecordSource {
    /**
     * Receives the assignments of a member. Its methods are called by the member's thread during {@link
     * RecordSource#poll}.
     */
    interface Listener {
        /**
         * Called when tasks are assigned to this member. It receives their records after it has {@linkplain #assign
         * assigned} their partitions.
         */
        void onAssigned(Set<TaskId> tasks);

        /**
         * Called when tasks are revoked, because another member gets them. The implementation must commit their work
         * and close them before it returns.
         */
        void onRevoked(Set<TaskId> tasks);

        /** Called when the group has removed this member. Uncommitted work must not be committed any more. */
        void onLost();

        /** Called when the standby tasks change. Their stores follow those of other members. */
        void onStandbyTasks(Set<TaskId> tasks);

        /** Called when a member has requested all members to stop. */
        void onShutdownRequested();
    }

    /** Provides the data that a member sends to its group. All methods may be called by any thread. */
    interface Context {
        /** Returns all tasks of the application and their inputs. */
        GroupLayout layout();

        /** Returns the id of the process. It stays the same after a restart with the same state directory. */
        String processId();

        /** Returns the position of each task's stores in this process, as a sum of changelog offsets. */
        Map<TaskId, Long> storedPositions();

        /** Returns the last known ends of the changelogs of open stores, as a sum of offsets for each task. */
        Map<TaskId, Long> knownEnds();

        /** Returns the version of the topology. */
        GroupVersion version();

        /** Returns the settings of the group. */
        MemberSettings settings();

        /** Returns the topics of the sub-topologies. */
        List<SubTopologyTopics> topics();

        /** Requests a check whether the source topics have changed, and does not wait for it. */
        void checkTopics();

        /**
         * Returns the {@code host:port} where the stores of this process can be queried. Empty if they cannot be
         * queried.
         */
        String server();

        /** Called after each rebalance with the tasks of all instances. */
        void onRebalanced(List<HostTasks> hosts);
    }

    /** Joins the group. After that, each poll may call the listener. Must be called once, before the first poll. */
    void join(Collection<String> topics, Listener listener);

    /** Stops reading the partitions of tasks that this member keeps, until they are {@linkplain #assign assigned} again. */
    void suspend(Set<TaskId> tasks);

    /** Returns a transaction that the group coordinator rejects if this member has been removed from the group. */
    OutputTransaction transaction();

    /** Returns false during a rebalance, when a commit may be rejected. */
    boolean canCommit();

    /**
     * Leaves the group, so that other members get the tasks of this one at once. Must be called before {@link #close}.
     */
    void leave();

    /** Keeps the tasks reserved for a restart of this instance. Must be called before {@link #close}. */
    default void remain() {}

    /**
     * Requests all members to stop, and waits for a limited time until the group knows it. The listener is not called
     * any more. Only {@link #close} may be called afterwards.
     */
    void requestShutdown();
}
