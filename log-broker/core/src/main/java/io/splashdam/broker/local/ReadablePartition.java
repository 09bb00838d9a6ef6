package io.splashdam.broker.local;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.ProgressListener;

/** Gives a {@link LocalReader} access to a partition. Owned by the reader's thread. */
interface ReadablePartition {
    TopicPartition name();

    boolean hasRecordsFrom(long offset);

    /** Returns batches from the one that contains the offset. They are valid until the next call. */
    FetchedBatches read(long offset, int maxBytes);

    /** Returns whether the topic has been deleted. */
    boolean isClosed();

    /** Returns the time after which a waiting reader has to look for records, even if it was not notified. */
    long checkIntervalNs();

    default void addProgressListener(ProgressListener listener) {}

    default void removeProgressListener(ProgressListener listener) {}
}
