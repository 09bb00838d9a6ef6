package io.splashdam.streams.engine.metrics;

/** The states that Kafka Streams reports for a thread. Their order is that of the metric {@code thread-state}. */
public enum ThreadState {
    CREATED,
    STARTING,
    /** Never reported, because a thread continues to process the tasks that it keeps. */
    PARTITIONS_REVOKED,
    /** The stores of assigned tasks are being restored. */
    PARTITIONS_ASSIGNED,
    RUNNING,
    PENDING_SHUTDOWN,
    DEAD
}
