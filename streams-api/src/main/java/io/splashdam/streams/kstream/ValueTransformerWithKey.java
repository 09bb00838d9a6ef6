package io.splashdam.streams.kstream;

import io.splashdam.engine.dsl.KTable;
import io.splashdam.streams.processor.ProcessorContext;
import org.jspecify.annotations.Nullable;

/** Makes a table's values, with stores and the clock at hand: see {@link KTable#transformValues}. One per task, owned by its thread. */
public interface ValueTransformerWithKey<K, V, VR> {
    /** Called once, before the first value. */
    void init(ProcessorContext context);

    /** @param value null: the row has been deleted */
    @Nullable
    VR transform(K readOnlyKey, @Nullable V value);

    /** Called once, when its task ends. */
    void close();
}
