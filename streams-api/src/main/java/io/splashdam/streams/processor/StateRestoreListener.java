package io.splashdam.streams.processor;

import org.apache.kafka.common.TopicPartition;

/**
 * Is notified while state stores are restored from their changelogs. Several threads may call it at the same time. A
 * store whose position is known is restored from that position.
 */
public interface StateRestoreListener {

    /** Called before a partition of a store is restored. */
    default void onRestoreStart(TopicPartition changelog, String store, long startingOffset, long endingOffset) {}

    /**
     * Called before a partition of a store is restored. The reason says why it is restored from the beginning, and is
     * empty otherwise. Kafka Streams does not have this method.
     */
    default void onRestoreStart(
            TopicPartition changelog, String store, long startingOffset, long endingOffset, String reason) {
        onRestoreStart(changelog, store, startingOffset, endingOffset);
    }

    /** Called after a batch has been restored, with the offset of its last record and the number of its records. */
    default void onBatchRestored(TopicPartition changelog, String store, long batchEndOffset, long numRestored) {}

    /** Called after a partition of a store has been restored. */
    default void onRestoreEnd(TopicPartition changelog, String store, long totalRestored) {}

    /**
     * Called instead of {@link #onRestoreEnd} if the task has moved to another thread, or the application stops.
     */
    default void onRestoreSuspended(TopicPartition changelog, String store, long totalRestored) {}
}
