package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.ProcessorContext;
import org.jspecify.annotations.Nullable;

/**
 * Transforms values with access to state stores.
 *
 * @deprecated No operator accepts this type since Kafka Streams 4.0. Use {@link
 *     io.splashdam.streams.processor.api.FixedKeyProcessor}.
 */
@Deprecated
public interface ValueTransformer<V, VR> {

    /** Called once, before the first value. */
    void init(ProcessorContext context);

    /** Returns the result for a value, or null. */
    @Nullable
    VR transform(@Nullable V value);

    /** Called once, after the last value. */
    void close();
}
