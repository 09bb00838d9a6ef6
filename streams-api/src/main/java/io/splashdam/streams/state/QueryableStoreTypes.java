package io.splashdam.streams.state;

import io.splashdam.engine.stores.StoreView;

/**
 * Creates the types for queries: {@code StoreQueryParameters.fromNameAndType("counts",
 * QueryableStoreTypes.keyValueStore())}.
 */
public final class QueryableStoreTypes {
    private QueryableStoreTypes() {}

    /** Returns the type of a key-value store. */
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, V>> keyValueStore() {
        return new StoreView<>(StoreView.Kind.KEY_VALUE);
    }

    /** Returns the type of a key-value store, with the timestamps of the values. */
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>> timestampedKeyValueStore() {
        return new StoreView<>(StoreView.Kind.TIMESTAMPED_KEY_VALUE);
    }

    /** Returns the type of a window store. */
    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, V>> windowStore() {
        return new StoreView<>(StoreView.Kind.WINDOW);
    }

    /** Returns the type of a window store, with the timestamps of the values. */
    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>> timestampedWindowStore() {
        return new StoreView<>(StoreView.Kind.TIMESTAMPED_WINDOW);
    }

    /** Returns the type of a session store. */
    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, V>> sessionStore() {
        return new StoreView<>(StoreView.Kind.SESSION);
    }
}
