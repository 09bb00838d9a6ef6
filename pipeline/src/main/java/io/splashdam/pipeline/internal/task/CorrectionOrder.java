package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes a sink read the corrections of a rollback before any new result.
 *
 * <p>Owned by the thread of the {@link SinkTask}.
 */
final class CorrectionOrder {
    /** The ends of the unread corrections of a rollback. They precede new results, which can be in other partitions. */
    private final Map<TopicPartition, Long> correctionEnds = new HashMap<>();

    private final Map<TopicPartition, Long> afterCorrections = new HashMap<>();

    /** Notes that a partition has unread corrections before an offset. Called before {@link #onAssigned}. */
    void add(TopicPartition partition, long end) {
        correctionEnds.put(partition, end);
    }

    /** Notes the offset at which the sink starts to read a partition. */
    void onAssigned(TopicPartition partition, long start) {
        afterCorrections.put(partition, correctionEnds.getOrDefault(partition, start));
    }

    /** Returns false while the records of a partition have to wait for the corrections in other partitions. */
    boolean admits(TopicPartition partition) {
        return correctionEnds.isEmpty() || correctionEnds.containsKey(partition);
    }

    /** Returns the offset before which the records of an admitted partition may be written. */
    long end(TopicPartition partition) {
        return correctionEnds.getOrDefault(partition, Long.MAX_VALUE);
    }

    /**
     * Moves the source back to the records that have had to wait, if this batch has the last corrections.
     *
     * @param end the result of {@link #end} for the partition of the batch
     */
    void onRead(SourceBatch batch, long end, RecordSource source) {
        if (batch.nextOffset() >= end && correctionEnds.remove(batch.partition(), end) && correctionEnds.isEmpty()) {
            afterCorrections.forEach(source::seek);
        }
    }
}
