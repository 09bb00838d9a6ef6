package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.ConnectedStoreProvider;
import java.util.function.Supplier;

/** Creates a {@link ValueTransformerWithKey} for each task. */
@FunctionalInterface
public interface ValueTransformerWithKeySupplier<K, V, VR>
        extends ConnectedStoreProvider, Supplier<ValueTransformerWithKey<K, V, VR>> {

    /** Returns a new instance at each call. */
    @Override
    ValueTransformerWithKey<K, V, VR> get();
}
