package org.apache.kafka.streams.processor.internals;

/** Holds the states of threads for libraries such as kstreamplify. The engine's threads are not of this class. */
public final class StreamThread {
    private StreamThread() {}

    /** The values of {@code ThreadMetadata.threadState()}. */
    public enum State {
        CREATED,
        STARTING,
        PARTITIONS_REVOKED,
        PARTITIONS_ASSIGNED,
        RUNNING,
        PENDING_SHUTDOWN,
        DEAD;

        /** Returns true between the start of a thread and its shutdown. */
        public boolean isAlive() {
            return this != CREATED && this != PENDING_SHUTDOWN && this != DEAD;
        }
    }
}
