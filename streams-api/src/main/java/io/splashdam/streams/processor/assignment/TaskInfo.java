package io.splashdam.streams.processor.assignment;

import io.splashdam.streams.processor.TaskId;
import java.util.Set;

/** Describes a task that has to be assigned. */
public interface TaskInfo {
    /** Returns the id of the task. */
    TaskId id();

    /** Returns true if the task has stores. */
    boolean isStateful();

    /** Returns the names of the task's stores. */
    Set<String> stateStoreNames();

    /** Returns the task's source and changelog partitions. */
    Set<TaskTopicPartition> topicPartitions();
}
