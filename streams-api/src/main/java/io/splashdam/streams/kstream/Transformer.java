package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.ProcessorContext;
import org.jspecify.annotations.Nullable;

/**
 * Transforms records with access to state stores.
 *
 * @deprecated No operator accepts this type since Kafka Streams 4.0. Use {@link
 *     io.splashdam.streams.processor.api.Processor}.
 */
@Deprecated
public interface Transformer<K, V, R> {

    /** Called once, before the first record. */
    void init(ProcessorContext context);

    /** Returns the result for a record, or null. */
    @Nullable
    R transform(K key, @Nullable V value);

    /** Called once, after the last record. */
    void close();
}
