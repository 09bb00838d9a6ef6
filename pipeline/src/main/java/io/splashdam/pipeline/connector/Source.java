package io.splashdam.pipeline.connector;

import java.io.IOException;

/**
 * Reads records from an external system. Used by one thread only.
 *
 * <p>After a restart, the source is opened at the last committed offsets. It must then return exactly the records after
 * them. The source must limit how much it reads ahead.
 */
public interface Source extends AutoCloseable {
    /**
     * Passes the next records, and the source offsets that follow them, to {@code output}. Returns soon if there are no
     * new records.
     *
     * @param maxBytes the approximate maximum size of the records of this call
     * @throws RetriableFailure when reading may succeed later, from the last committed offsets
     * @throws IOException for any other failure, with one line that names the source, the position in it and the remedy
     */
    void poll(SourceOutput output, long maxBytes) throws IOException;

    /**
     * Receives an action that makes the next poll happen before {@code poll.interval.ms} has passed. Any thread may run
     * the action when there is new input. Called once, before the first poll.
     */
    default void setWakeUp(Runnable wakeUp) {}

    /**
     * Called after a commit: all records that were passed on so far are durable, so the source may delete or move its
     * input. This call is missing if the process is killed after the commit. The source must then repeat the step when
     * it is opened again.
     */
    default void onCommitted() throws IOException {}

    /**
     * Returns true if the source has found input that it has not passed on yet. The next records are then a
     * {@linkplain SourceOutput#beginLoad load}. Windows and starting pipelines wait until this is false, so input that
     * arrives meanwhile should not count.
     */
    default boolean hasBacklog() {
        return false;
    }

    /** Returns true if the source has ended and will return no more records. */
    default boolean isExhausted() {
        return false;
    }

    @Override
    void close() throws IOException;
}
