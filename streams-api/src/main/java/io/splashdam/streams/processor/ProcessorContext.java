package io.splashdam.streams.processor;

import io.splashdam.streams.processor.api.ProcessingContext;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Gives a {@code ValueTransformerWithKey} or an exception handler access to its task and the current record. Must be
 * used by the task's thread only.
 */
public interface ProcessorContext extends ProcessingContext {

    /** Returns the topic of the source record, or an empty text in a punctuation. */
    String topic();

    /** Returns the partition of the source record, or -1 in a punctuation. */
    int partition();

    /** Returns the offset of the source record, or -1 in a punctuation and after a repartitioning in memory. */
    long offset();

    /** Returns the headers of the current record. */
    Headers headers();

    /** Returns the timestamp of the current record in milliseconds since 1970, or -1 before the first record. */
    long timestamp();

    /**
     * Forwards a record to all children. Only a mock context supports this: transformers of values and exception
     * handlers receive a {@code StreamsException}.
     */
    <K, V> void forward(@Nullable K key, @Nullable V value);

    /** Forwards a record like {@link #forward(Object, Object)}, with a choice of the child and the timestamp. */
    <K, V> void forward(@Nullable K key, @Nullable V value, To to);

    /**
     * Adds a store to a mock context. A task throws an {@link UnsupportedOperationException}, because its topology
     * determines its stores.
     */
    void register(StateStore store, StateRestoreCallback stateRestoreCallback);
}
