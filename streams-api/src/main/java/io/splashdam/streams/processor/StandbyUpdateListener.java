package io.splashdam.streams.processor;

import org.apache.kafka.common.TopicPartition;

/**
 * Is notified while the stores of standby tasks follow their changelogs (KIP-988). Several threads may call it at the
 * same time.
 */
public interface StandbyUpdateListener {
    /** Describes why a store is no longer a standby. */
    enum SuspendReason {
        /** The thread has given up the task. */
        MIGRATED,
        /** The task becomes active in this thread. */
        PROMOTED
    }

    /** Called before a partition of a store begins to follow its changelog. */
    void onUpdateStart(TopicPartition topicPartition, String storeName, long startingOffset);

    /**
     * Called after a batch has been written to a store.
     *
     * @param batchEndOffset the last offset of the batch
     * @param batchSize the number of its records
     * @param currentEndOffset the last known end offset of the changelog
     */
    void onBatchLoaded(
            TopicPartition topicPartition,
            String storeName,
            TaskId taskId,
            long batchEndOffset,
            long batchSize,
            long currentEndOffset);

    /**
     * Called when a partition of a store stops following its changelog.
     *
     * @param storeOffset the last offset that the store contains, or -1 if there is none
     * @param currentEndOffset the last known end offset of the changelog
     */
    void onUpdateSuspended(
            TopicPartition topicPartition,
            String storeName,
            long storeOffset,
            long currentEndOffset,
            SuspendReason reason);
}
