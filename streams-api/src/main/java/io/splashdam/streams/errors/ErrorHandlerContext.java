package io.splashdam.streams.errors;

import io.splashdam.engine.processor.Headers;
import org.jspecify.annotations.Nullable;

/** Where a failure happened; names as in Kafka Streams (KIP-1033, KIP-1034). */
public interface ErrorHandlerContext {
    /** Topic of the record that was read; null in a punctuation and while a commit hands on what tables held back. */
    @Nullable
    String topic();

    /** Partition of the record that was read; -1 where {@link #topic} is null. */
    int partition();

    /** Offset of the record that was read; -1 where it is unknown, as behind a repartitioning in the process. */
    long offset();

    Headers headers();

    /** Name of the operator. */
    String processorNodeId();

    /** Name of the task: {@code 0_1}. */
    String taskId();

    /** Milliseconds since 1970; -1 where there is no record. */
    long timestamp();

    /** The key of the record that was read, as it was written; where {@link #topic} is null, of the one that the operator got, or null. */
    byte @Nullable [] sourceRawKey();

    /** As {@link #sourceRawKey}, of the value. */
    byte @Nullable [] sourceRawValue();
}
