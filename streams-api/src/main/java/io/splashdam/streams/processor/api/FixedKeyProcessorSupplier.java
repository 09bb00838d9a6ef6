package io.splashdam.streams.processor.api;

import io.splashdam.streams.processor.ConnectedStoreProvider;
import java.util.function.Supplier;

/** Creates a {@link FixedKeyProcessor} for each task. */
@FunctionalInterface
public interface FixedKeyProcessorSupplier<KIn, VIn, VOut>
        extends ConnectedStoreProvider, Supplier<FixedKeyProcessor<KIn, VIn, VOut>> {

    /** Returns a new instance at each call. */
    @Override
    FixedKeyProcessor<KIn, VIn, VOut> get();
}
