package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.util.Map;

/** Collects the records of several writes before readers of the target see them, as in a file. Used by one thread only. */
public interface BufferingSink extends Sink {
    /**
     * Shows the written records to readers. Called after each write, and regularly while there is none. Failures are those of
     * {@link #write}.
     *
     * @param isForced true if everything has to be completed, and false for only what is due at {@code nowMs}
     * @return true if nothing is left to complete
     */
    boolean complete(long nowMs, boolean isForced) throws IOException;

    /**
     * Returns the first offset of each partition that a crash would lose, because it becomes durable only when it is completed. The
     * consumer group of the sink does not advance beyond these offsets. Such a sink must store its {@link #positions}.
     */
    default Map<TopicPartition, Long> unsavedOffsets() {
        return Map.of();
    }
}
