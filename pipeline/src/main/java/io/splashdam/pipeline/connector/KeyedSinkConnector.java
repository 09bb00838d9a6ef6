package io.splashdam.pipeline.connector;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Describes a target in which each record replaces or deletes a row, so that writing a record again does no harm. Immutable.
 *
 * <p>If records of several partitions write a row, the sink does not get those that are older than the row.
 *
 * <p>Only such a sink receives the corrections after a rollback. If the log was restored from a backup,
 * {@link Sink#write} is called without records to set the positions back.
 */
public interface KeyedSinkConnector extends SinkConnector {
    /**
     * Returns the fields of a JSON value that name its row, or an empty list if the key of the record names the row. The result
     * is absent if this target only appends, as a table without a key does.
     *
     * @throws IOException if the target has to be asked, and is not available
     */
    Optional<List<String>> keyFields() throws IOException;

    /** Returns the {@link #keyFields} if they are known without asking the target. A preview compares the rows by them. */
    default Optional<List<String>> declaredKeyFields() {
        return Optional.empty();
    }
}
