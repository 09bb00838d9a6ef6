package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.ConnectedStoreProvider;
import java.util.function.Supplier;

/**
 * Creates a {@link Transformer} for each task.
 *
 * @deprecated No operator accepts this type since Kafka Streams 4.0. Use {@link
 *     io.splashdam.streams.processor.api.ProcessorSupplier}.
 */
@Deprecated
@FunctionalInterface
public interface TransformerSupplier<K, V, R> extends ConnectedStoreProvider, Supplier<Transformer<K, V, R>> {

    /** Returns a new instance at each call. */
    @Override
    Transformer<K, V, R> get();
}
