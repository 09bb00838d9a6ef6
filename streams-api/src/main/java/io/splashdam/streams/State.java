package io.splashdam.streams;

/** Describes the lifecycle of a {@link StreamsApp}. */
public enum State {
    /** It has not been started. */
    CREATED,
    /** Tasks are being assigned, or their stores restored. */
    REBALANCING,
    /** It is processing records. */
    RUNNING,
    /** It is being closed. */
    PENDING_SHUTDOWN,
    /** It has been closed. */
    NOT_RUNNING,
    /** It has stopped after an error. */
    ERROR;

    /** Returns true after the shutdown. */
    public boolean hasEnded() {
        return this == NOT_RUNNING || this == ERROR;
    }

    /** Returns true between the start and the shutdown. */
    public boolean isRunningOrRebalancing() {
        return this == RUNNING || this == REBALANCING;
    }
}
