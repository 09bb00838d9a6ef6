package io.splashdam.streams;

import java.util.Set;

/** Describes a stream thread; see {@link KafkaStreams#metadataForLocalThreads}. Immutable. */
public interface ThreadMetadata {

    /** Returns the name of the thread. */
    String threadName();

    /** Returns {@code STARTING} while its stores are restored, and then {@code RUNNING} or {@code DEAD}. */
    String threadState();

    /** Returns its active tasks. */
    Set<TaskMetadata> activeTasks();

    /** Returns its standby tasks. Those of the instance are all reported for the first thread. */
    Set<TaskMetadata> standbyTasks();
}
