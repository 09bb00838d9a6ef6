package io.splashdam.streams.processor.assignment.internals;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.ApplicationState;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.processor.assignment.TaskAssignor.AssignmentError;
import io.splashdam.streams.processor.assignment.TaskInfo;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds the errors in the result of an assignor. */
public final class AssignmentCheck {
    private AssignmentCheck() {}

    /** Returns the first error. Errors of tasks come before those of processes, as in Kafka Streams. */
    public static AssignmentError of(ApplicationState state, Collection<KafkaStreamsAssignment> assignments) {
        Map<TaskId, TaskInfo> tasks = state.allTasks();
        Set<TaskId> active = new HashSet<>();
        Set<ProcessId> assigned = new HashSet<>();
        boolean hasStatelessStandby = false;
        for (KafkaStreamsAssignment assignment : assignments) {
            assigned.add(assignment.processId());
            for (AssignedTask task : assignment.tasks().values()) {
                TaskInfo known = tasks.get(task.id());
                if (known == null) {
                    return AssignmentError.UNKNOWN_TASK_ID;
                }
                if (task.type() == AssignedTask.Type.STANDBY) {
                    hasStatelessStandby |= !known.isStateful();
                } else if (!active.add(task.id())) {
                    return AssignmentError.ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES;
                }
            }
        }
        Set<ProcessId> processes = state.kafkaStreamsStates(false).keySet();
        if (hasStatelessStandby) {
            return AssignmentError.INVALID_STANDBY_TASK;
        }
        if (!assigned.containsAll(processes)) {
            return AssignmentError.MISSING_PROCESS_ID;
        }
        return processes.containsAll(assigned) ? AssignmentError.NONE : AssignmentError.UNKNOWN_PROCESS_ID;
    }
}
