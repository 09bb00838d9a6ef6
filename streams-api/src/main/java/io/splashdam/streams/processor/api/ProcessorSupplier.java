package io.splashdam.streams.processor.api;

import io.splashdam.streams.processor.ConnectedStoreProvider;
import java.util.function.Supplier;

/** Creates a {@link Processor} for each task. */
@FunctionalInterface
public interface ProcessorSupplier<KIn, VIn, KOut, VOut>
        extends ConnectedStoreProvider, Supplier<Processor<KIn, VIn, KOut, VOut>> {

    /** Returns a new instance at each call. */
    @Override
    Processor<KIn, VIn, KOut, VOut> get();
}
