package io.splashdam.engine.app;

import io.splashdam.streams.TaskMetadata;
import io.splashdam.streams.ThreadMetadata;
import java.util.Set;

/** Implements {@link ThreadMetadata}. */
record ThreadDescription(
        String threadName, String threadState, Set<TaskMetadata> activeTasks, Set<TaskMetadata> standbyTasks)
        implements ThreadMetadata {}
