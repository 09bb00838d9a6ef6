package io.splashdam.streams.processor.assignment;

import io.splashdam.streams.processor.TaskId;
import java.util.Map;

/** Describes the instances and the tasks of an application during a rebalance. */
public interface ApplicationState {
    /**
     * Returns the instances in the group.
     *
     * @param computeTaskLags true if their lags are needed, which requires requests to the brokers
     */
    Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags);

    /** Returns the settings of the instance that leads the group. */
    AssignmentConfigs assignmentConfigs();

    /** Returns all tasks. */
    Map<TaskId, TaskInfo> allTasks();
}
