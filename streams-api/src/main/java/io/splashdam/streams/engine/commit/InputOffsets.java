package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.SourceBatch;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the offsets that an engine knows of its input partitions, so that the metadata of tasks needs no broker.
 * Written by the engine's thread, and read by any thread.
 */
public final class InputOffsets {
    private static final long UNKNOWN = -1;

    private final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> lastRead = new ConcurrentHashMap<>();

    public void onRead(SourceBatch batch) {
        lastRead.put(batch.partition(), batch.nextOffset() - 1);
    }

    public void onCommitted(Map<TopicPartition, Long> nextOffsets) {
        committed.putAll(nextOffsets);
    }

    /** Returns false if a commit of these offsets changes none, as inside a block of rows. */
    public boolean differFromCommitted(Map<TopicPartition, Long> nextOffsets) {
        return !committed.entrySet().containsAll(nextOffsets.entrySet());
    }

    /** Returns the committed offset of a partition, or -1 if it is unknown. */
    public long committed(TopicPartition partition) {
        return committed.getOrDefault(partition, UNKNOWN);
    }

    /** Returns the highest offset that has been read from a partition, or -1 if there is none. */
    public long lastRead(TopicPartition partition) {
        return lastRead.getOrDefault(partition, UNKNOWN);
    }
}
