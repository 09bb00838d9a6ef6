package io.splashdam.streams.processor.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.state.HostInfo;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Describes an instance during a rebalance. The methods for lags throw an {@link UnsupportedOperationException} unless
 * lags were requested from {@link ApplicationState#kafkaStreamsStates}.
 */
public interface KafkaStreamsState {
    /** Returns the id of the instance. */
    ProcessId processId();

    /** Returns the number of its stream threads. */
    int numProcessingThreads();

    /** Returns the member ids of its consumers. */
    SortedSet<String> consumerClientIds();

    /** Returns the tasks that it runs now. */
    SortedSet<TaskId> previousActiveTasks();

    /** Returns the other tasks of which it has state. */
    SortedSet<TaskId> previousStandbyTasks();

    /**
     * Returns the number of changelog offsets by which its stores of a task are behind. The result is -2 if it runs the
     * task, and -3 if the ends of the changelogs are unknown.
     *
     * @throws IllegalStateException if the task has no stores
     */
    long lagFor(TaskId task);

    /** Returns the stateful tasks that one of its consumers runs or has state of, the smallest lag first. */
    SortedSet<TaskId> prevTasksByLag(String consumerClientId);

    /** Returns {@link #lagFor} of all stateful tasks. */
    Map<TaskId, Long> statefulTasksToLagSums();

    /** Returns its {@code application.server}, if it has one. */
    Optional<HostInfo> hostInfo();

    /** Returns its settings that begin with {@code client.tag.}, without that prefix. */
    Map<String, String> clientTags();

    /** Returns its {@code client.rack}, if it has one. */
    Optional<String> rackId();
}
