package io.splashdam.streams.processor.assignment;

import io.splashdam.streams.processor.TaskId;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds the tasks that are assigned to an instance. Not thread-safe. */
public class KafkaStreamsAssignment {
    private final ProcessId processId;
    private final Map<TaskId, AssignedTask> tasks;
    private final @Nullable Instant followupRebalanceDeadline;

    private KafkaStreamsAssignment(ProcessId processId, Map<TaskId, AssignedTask> tasks, @Nullable Instant deadline) {
        this.processId = processId;
        this.tasks = new TreeMap<>(tasks);
        this.followupRebalanceDeadline = deadline;
    }

    /**
     * Creates the assignment of an instance.
     *
     * @throws IllegalStateException if a task is both active and a standby
     */
    public static KafkaStreamsAssignment of(ProcessId processId, Set<AssignedTask> assignment) {
        return new KafkaStreamsAssignment(
                processId, assignment.stream().collect(Collectors.toMap(AssignedTask::id, task -> task)), null);
    }

    /** Returns a copy with which the instance begins another rebalance at the given time. */
    public KafkaStreamsAssignment withFollowupRebalance(Instant rebalanceDeadline) {
        return new KafkaStreamsAssignment(processId, tasks, Objects.requireNonNull(rebalanceDeadline));
    }

    /** Returns the id of the instance. */
    public ProcessId processId() {
        return processId;
    }

    /** Returns a read-only view of the tasks. */
    public Map<TaskId, AssignedTask> tasks() {
        return Collections.unmodifiableMap(tasks);
    }

    /** Adds a task, or changes its type. */
    public void assignTask(AssignedTask newTask) {
        tasks.put(newTask.id(), newTask);
    }

    /** Removes the task with the same id, whatever its type is. */
    public void removeTask(AssignedTask removedTask) {
        tasks.remove(removedTask.id());
    }

    /** Returns the time at which the instance begins another rebalance, if there is one. */
    public Optional<Instant> followupRebalanceDeadline() {
        return Optional.ofNullable(followupRebalanceDeadline);
    }

    @Override
    public String toString() {
        return "KafkaStreamsAssignment{" + processId + ", " + tasks.values() + ", " + followupRebalanceDeadline() + "}";
    }

    /** Holds a task and its role in an instance. Immutable. */
    public static class AssignedTask {
        private final TaskId id;
        private final Type type;

        /** Describes the role of a task. */
        public enum Type {
            /** The instance processes its records. */
            ACTIVE,
            /** The instance keeps a copy of its stores. */
            STANDBY
        }

        /** Creates an assigned task. */
        public AssignedTask(TaskId id, Type taskType) {
            this.id = id;
            this.type = taskType;
        }

        /** Returns the id of the task. */
        public TaskId id() {
            return id;
        }

        /** Returns the role of the task. */
        public Type type() {
            return type;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof AssignedTask that && id.equals(that.id) && type == that.type;
        }

        @Override
        public int hashCode() {
            return 31 * id.hashCode() + type.ordinal();
        }

        @Override
        public String toString() {
            return "AssignedTask{" + type + ", " + id + "}";
        }
    }
}
