package io.splashdam.streams.processor;

import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Describes the record that is being processed. */
public interface RecordContext {

    /** Returns the topic of the source record. */
    String topic();

    /** Returns the partition of the source record. */
    int partition();

    /** Returns the offset of the source record, or -1 if it is unknown, as after a repartitioning in memory. */
    long offset();

    /** Returns the timestamp in milliseconds since 1970. */
    long timestamp();

    /** Returns the headers. */
    Headers headers();

    /** Returns the bytes of the source record's key, or null if it has none or they are no longer available. */
    byte @Nullable [] sourceRawKey();

    /** Returns the bytes of the source record's value, or null if it has none or they are no longer available. */
    byte @Nullable [] sourceRawValue();
}
