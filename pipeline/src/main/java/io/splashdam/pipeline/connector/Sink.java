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
 * returns them. Otherwise it is at least once, and the target can recognize a repeated record by {@link SinkRecord#id}.
 */
public interface Sink extends AutoCloseable {
    /**
     * Returns the offsets that {@link #write} has stored in the target, by partition. A missing partition is read from its
     * beginning. Called after the sink has been opened. The result is absent if the target stores no offsets. The sink then
     * continues at the committed offsets of its consumer group.
     *
     * @throws IOException as for {@link SinkConnector#open}
     */
    default Optional<Map<TopicPartition, Long>> positions() throws IOException {
        return Optional.empty();
    }

    /**
     * Writes the records atomically if the target supports it. When the method returns, the records are durable in the
     * target, except for {@link BufferingSink#unsavedOffsets}.
     *
     * @param records may be empty, if only the offsets change
     * @param nextOffsets the offsets to continue from after this call, by partition. It may contain partitions that
     *     have no record here, and lacks those that have not advanced
     * @throws RejectedRecords when the target rejects some of the records. The caller then calls the method again
     *     without them. The sink may have written records before the first rejected one, and skips those in the next
     *     call
     * @throws RetriableFailure when the call may succeed later. The caller then opens a new sink and continues from its
     *     {@link #positions}. If the target does not store offsets, the exception can say which records were written
     *     ({@link RetriableFailure#withWrittenOffsets})
     * @throws IOException for any other failure, with one line that says what failed, where, and what to do
     */
    void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) throws IOException, RejectedRecords;

    /** Releases all resources. Called once, also after a failure, but not if the process is killed. */
    @Override
    default void close() throws IOException {}
}
