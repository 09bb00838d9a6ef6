package io.splashdam.streams.errors;

import io.splashdam.streams.processor.TaskId;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Describes where an exception has occurred (KIP-1033, KIP-1034). */
public interface ErrorHandlerContext {

    /**
     * Returns the topic of the source record. It is null in a punctuation, and for records that a table or a join has
     * held back.
     */
    @Nullable
    String topic();

    /** Returns the partition of the source record, or -1 if there is no topic. */
    int partition();

    /** Returns the offset of the source record, or -1 if it is unknown, as after a repartitioning in memory. */
    long offset();

    /** Returns the headers of the record. */
    Headers headers();

    /** Returns the name of the operator. */
    String processorNodeId();

    /** Returns the id of the task. */
    TaskId taskId();

    /** Returns the timestamp in milliseconds since 1970, or -1 if there is no record. */
    long timestamp();

    /**
     * Returns the bytes of the source record's key. Without a topic, they are those of the operator's input, or null.
     */
    byte @Nullable [] sourceRawKey();

    /** Returns the bytes of the value, like {@link #sourceRawKey}. */
    byte @Nullable [] sourceRawValue();
}
