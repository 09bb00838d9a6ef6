package io.splashdam.streams.processor;

import io.splashdam.streams.state.StoreBuilder;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Provides the state stores of a processor, so that they need not be added separately. */
public interface ConnectedStoreProvider {

    /** Returns the stores that are added to the topology and connected to the processor, or null for none. */
    default @Nullable Set<StoreBuilder<?>> stores() {
        return null;
    }
}
