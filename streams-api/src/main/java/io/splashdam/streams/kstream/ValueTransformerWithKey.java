package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.ProcessorContext;
import org.jspecify.annotations.Nullable;

/**
 * Computes the values of a table with access to state stores; see {@link KTable#transformValues}. Each task has its
 * own transformer, which only its thread calls.
 */
public interface ValueTransformerWithKey<K, V, VR> {

    /** Called once, before the first value. */
    void init(ProcessorContext context);

    /** Returns the new value. The argument is null if the row has been deleted. */
    @Nullable
    VR transform(K readOnlyKey, @Nullable V value);

    /** Called once, when the task is closed. */
    void close();
}
