package io.splashdam.pipeline.connector;

import io.splashdam.state.remedy.Remedy;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Describes an external system to read from. Immutable; a new {@link Source} is opened after each failure. */
public interface SourceConnector {
    /**
     * Opens the source at the last committed offsets.
     *
     * @param committed the last offset that was passed to {@link SourceOutput#setOffset}, by source partition. A source
     *     partition that was never read is missing
     * @throws RetriableFailure when the call may succeed later
     * @throws IOException for any other failure, with one line that says what failed, where, and what to do
     */
    Source open(Map<String, String> committed) throws IOException;

    /** Returns the type of the connector with its file, table or host, for people. It must not contain credentials. */
    default String system() {
        return getClass().getSimpleName();
    }

    /** Returns a source offset as the console shows it, or an empty string to leave it out. */
    default String position(String sourcePartition, String offset) {
        return sourcePartition + ": " + offset;
    }

    /** Returns the settings with which the topic of this source is created, unless the user gives others. */
    default Map<String, String> topicDefaults() {
        return Map.of();
    }

    /** Returns true if all keys are text, also numeric ids. A pipeline then refuses a table that expects binary numbers. */
    default boolean hasTextKeys() {
        return false;
    }

    /**
     * Returns true if this source copies another log with its timestamps. Its records can then be old, and its partitions
     * advance at different speeds, so applications with state wait until the existing records have been copied.
     */
    default boolean copiesLog() {
        return false;
    }

    /**
     * Returns the settings that determine the records, such as a path and a format. If the text changes, the source
     * counts as changed. It must not contain credentials, timeouts or sizes of batches.
     */
    default String fingerprint() {
        return system();
    }

    /**
     * Returns a copy for a topic that the pipeline reads only as a table without event times. Such a source may pass on
     * an edit of its input as new, changed and deleted rows.
     */
    default SourceConnector asTable() {
        return this;
    }

    /** Returns a copy that can read its topic. The pipeline calls this before {@link #open}, {@link #review} and {@link #accept}. */
    default SourceConnector withHistory(SourceHistory history) {
        return this;
    }

    /**
     * Compares the input with what has been read, and changes nothing. Called at each start, so it has to be fast if
     * nothing has changed. The result is empty if the source cannot read all its input again, as for a log that rotates. A
     * recalculation then keeps the topic.
     *
     * @param committed as for {@link #open}
     */
    default Optional<InputReview> review(Map<String, String> committed) throws IOException {
        return Optional.empty();
    }

    /**
     * Returns the offsets with which {@link #review} finds no edits and no revisions. An edited file of a mirror then continues
     * at its present end. A feed ignores its corrected lines, and passes on its new ones.
     *
     * @param committed as for {@link #open}
     * @return all offsets, including those that stay the same
     */
    default Map<String, String> accept(Map<String, String> committed) throws IOException {
        return committed;
    }

    /**
     * Returns a copy of this connector that ends when there is no more input.
     *
     * @throws IllegalArgumentException if this source never ends
     */
    default SourceConnector once() {
        throw new IllegalArgumentException("this source has no end; " + Remedy.SERVE);
    }

    /** Returns the internal side of this object, for Splashdam's own modules. The result is not part of the public API. */
    default <T> Optional<T> unwrap(Class<T> type) {
        return Optional.empty();
    }
}
