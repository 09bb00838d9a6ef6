package io.splashdam.streams;

import java.util.Set;

/** Describes a stream thread; see {@link KafkaStreams#metadataForLocalThreads}. Immutable. */
public interface ThreadMetadata {

    /** Returns the name of the thread. */
    String threadName();

    /** Returns {@code STARTING}, {@code PARTITIONS_ASSIGNED}, {@code RUNNING}, {@code PENDING_SHUTDOWN} or {@code DEAD}. */
    String threadState();

    /** Returns its active tasks. */
    Set<TaskMetadata> activeTasks();

    /** Returns its standby tasks. Those of the instance are all reported for the first thread. */
    Set<TaskMetadata> standbyTasks();

    /** Returns the {@code client.id} of its consumer. */
    String consumerClientId();

    /** Returns the {@code client.id} of the instance's first restore consumer. Further ones have a number appended. */
    String restoreConsumerClientId();

    /** Returns the {@code client.id} of its producer. */
    Set<String> producerClientIds();

    /** Returns the {@code client.id} of the instance's admin client. */
    String adminClientId();
}
