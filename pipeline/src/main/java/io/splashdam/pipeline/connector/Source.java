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
     * <p>The first poll begins a {@linkplain SourceOutput#beginSnapshot snapshot}, and so does each poll after one that has returned true.
     * A run ends the source with the first poll that returns false. A service continues to poll it.
     *
     * @param maxBytes the approximate maximum size of the records of this call
     * @return true if the source has a backlog: existing input that it has not passed on yet, as after a full page. Windows and a
     *     starting pipeline wait for the backlog, so input that keeps arriving should not count
     * @throws RetriableFailure when reading may succeed later, from the last committed offsets
     * @throws IOException for any other failure, with one line that names the source, the position in it and the remedy
     */
    boolean poll(SourceOutput output, long maxBytes) throws IOException;

    /**
     * Called after a commit: all records that were passed on so far are durable, so the source may delete or move its
     * input. This call is missing if the process is killed after the commit. The source must then repeat the step when
     * it is opened again.
     */
    default void onCommitted() throws IOException {}

    /** Releases all resources. Called once, also after a failure, but not if the process is killed. */
    @Override
    default void close() throws IOException {}
}
