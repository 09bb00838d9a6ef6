package io.splashdam.streams.state;

import io.splashdam.streams.processor.StateStore;

/** Names a store and describes its type. Only the suppliers that {@link Stores} creates are supported. Immutable. */
public interface StoreSupplier<T extends StateStore> {

    /** Returns the name of the store. */
    String name();

    /** Creates a store of bytes. It must be {@linkplain StateStore#init initialized} before it is used. */
    T get();

    /** Returns the name of this type of store in the names of metrics, for example {@code rocksdb}. */
    String metricsScope();
}
