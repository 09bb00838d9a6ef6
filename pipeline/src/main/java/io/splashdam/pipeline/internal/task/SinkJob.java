package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.Sink;
import java.io.IOException;
import java.util.Map;

/**
 * Decides where an open sink starts, and what becomes of its progress. A sink either continues its target or replaces it. Owned by the
 * thread of the {@link SinkTask}, which closes the sink.
 */
sealed interface SinkJob permits SinkContinuation, SinkReplacement {
    Sink sink();

    /** Assigns each partition of the input at its first offset. Called once, before the methods below. */
    void begin() throws IOException;

    /** Returns true if a record that is written again does no harm. */
    boolean isIdempotent();

    /** Returns the offsets of a partition that the sink does not write. */
    OmittedOffsets omitted(TopicPartition partition);

    /** Returns true if the sink gets the copy at this offset, which replays one of its dead letters. */
    default boolean takesCopy(TopicPartition partition, long offset) {
        return true;
    }

    /** Called before the sink gets the records before these offsets. */
    void beforeWrite(Map<TopicPartition, Long> nextOffsets);

    /** Called when the sink has accepted the records before these offsets. */
    void onWritten(Map<TopicPartition, Long> nextOffsets);

    /** Called when a write has failed behind these offsets. Returns true if the records before them are not written again. */
    boolean onPartlyWritten(Map<TopicPartition, Long> nextOffsets);

    /** Called after each poll. Returns true if this job has ended, so that the sink has to be opened again. */
    boolean afterPoll(boolean hasPendingRecords) throws IOException;
}
