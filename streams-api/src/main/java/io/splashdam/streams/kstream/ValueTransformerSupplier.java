package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.ConnectedStoreProvider;

/**
 * Creates a {@link ValueTransformer} for each task.
 *
 * @deprecated No operator accepts this type since Kafka Streams 4.0. Use {@link
 *     io.splashdam.streams.processor.api.FixedKeyProcessorSupplier}.
 */
@Deprecated
@FunctionalInterface
public interface ValueTransformerSupplier<V, VR> extends ConnectedStoreProvider {

    /** Returns a new instance at each call. */
    ValueTransformer<V, VR> get();
}
