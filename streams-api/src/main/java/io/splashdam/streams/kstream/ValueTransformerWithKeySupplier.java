package io.splashdam.streams.kstream;

import io.splashdam.streams.state.StoreBuilder;
import java.util.Set;

/** Makes transformers, a new one at each call. */
@FunctionalInterface
public interface ValueTransformerWithKeySupplier<K, V, VR> {
    ValueTransformerWithKey<K, V, VR> get();

    /** Stores that come with the transformer: they are added and connected. */
    default Set<StoreBuilder<?>> stores() {
        return Set.of();
    }
}
