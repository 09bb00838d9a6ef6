package io.splashdam.engine.task;

import io.splashdam.engine.operator.Row;

/** Receives the serialized records of a sink: a topic of the log, or a {@link LocalExchange}. */
public interface SinkTarget {
    /** Lets the target choose the partition; see {@link #hasPartitioner}. */
    int ANY_PARTITION = -1;

    /** Returns the number of partitions of the topic. */
    int partitionCount();

    /** Returns true if the application has configured how the producer chooses partitions. */
    default boolean hasPartitioner() {
        return false;
    }

    /** Returns the maximum size of a record in bytes, including about 100 bytes for the header of its batch. */
    default int maxRecordBytes() {
        return Integer.MAX_VALUE;
    }

    /** Returns true if the topic rejects records without a key, because it is compacted. */
    default boolean requiresKeys() {
        return false;
    }

    /** Copies a record whose key and value are bytes or null. */
    void append(int partition, Row serialized);
}
