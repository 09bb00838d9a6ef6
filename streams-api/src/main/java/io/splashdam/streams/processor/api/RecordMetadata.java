package io.splashdam.streams.processor.api;

/** Describes the source of the record that is being processed. Immutable. */
public interface RecordMetadata {

    /** Returns the topic of the source record. */
    String topic();

    /** Returns the partition of the source record. */
    int partition();

    /** Returns the offset of the source record, or -1 if it is unknown, as after a repartitioning in memory. */
    long offset();
}
