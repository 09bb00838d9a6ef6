package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes records to an external system. Used by one thread only.
 *
 * <p>Delivery is exactly once if the target stores the offsets together with the records, and {@link #positions}
 * returns them. Otherwise it is at least once, and the target receives {@link SinkRecord#id}, which is the same in
 * every attempt.
 */
public interface Sink extends AutoCloseable {
    /** Returns the offset of the next record to write, by partition. A missing partition is read from its beginning. */
    Map<TopicPartition, Long> positions();

    /** Returns true if the target stores the positions. They are then checked against the history of the log. */
    default boolean storesPositions() {
        return false;
    }

    /**
     * Returns true if each record replaces or deletes an entry by its key, so that writing it again does no harm. If the log
     * was restored from a backup, {@link #write} is then called without records to set the positions back. After a return
     * to a savepoint, only such a sink receives the corrections.
     */
    default boolean isIdempotent() {
        return false;
    }

    /**
     * Receives the offsets of each partition that returns to savepoints have withdrawn. {@link #write} does not get their
     * records. Called once, before the first record is written.
     */
    default void skipping(Map<TopicPartition, OffsetRanges> offsets) throws IOException {}

    /**
     * Names the fields of the JSON values that a sink writes to rows.
     *
     * @param key the fields that name the row which a record replaces; not empty
     * @param all the fields that are written, including those of the key
     */
    record RowFields(List<String> key, List<String> all) {
        /** Copies the lists. */
        public RowFields {
            key = List.copyOf(key);
            all = List.copyOf(all);
        }
    }

    /**
     * Returns the fields of the rows if the value of a record names the row that it replaces, and otherwise nothing. Called
     * after each write. The connector then reports a row that gets different values from two partitions.
     */
    default Optional<RowFields> rowFields() {
        return Optional.empty();
    }

    /**
     * Writes the records atomically if the target supports it. When the method returns, the records are durable in the
     * target.
     *
     * @param nextOffsets the offsets to continue from after this call, by partition. It may contain partitions that
     *     have no record here
     * @throws RejectedRecords when the target rejects some of the records. The caller then calls the method again
     *     without them. The sink may have written records before the first rejected one, and skips those in the next
     *     call
     * @throws RetriableFailure when the call may succeed later. The caller then opens a new sink and continues from its
     *     {@link #positions}. If the target does not store offsets, the exception says which records were written
     *     ({@link RetriableFailure#withWrittenOffsets})
     * @throws IOException for any other failure, with one line that says what failed, where, and what to do
     */
    void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) throws IOException, RejectedRecords;

    /**
     * Completes what has been written, if the target collects the records of several writes, as a file does. Called after
     * each write, and regularly while there is none. Failures are those of {@link #write}.
     *
     * @param isForced true if everything has to be completed, and false for only what is due at {@code nowMs}
     * @return true if nothing is left to complete
     */
    default boolean complete(long nowMs, boolean isForced) throws IOException {
        return true;
    }

    /**
     * Ends a {@linkplain SinkConnector.Context#replacement replacement}: the records of all calls of {@link #write} take the
     * place of the old results, atomically if the target supports it. Until then, these records need not be durable, and
     * {@link #complete} is not called. The sink is closed afterwards. After a failure or a crash, even one after this call,
     * the whole replacement is repeated.
     *
     * @param nextOffsets the offsets to continue from, for all partitions
     */
    default void publish(Map<TopicPartition, Long> nextOffsets) throws IOException {
        throw new UnsupportedOperationException(
                "Expected a sink that can replace its results, but " + this + " cannot");
    }

    @Override
    void close() throws IOException;
}
