package io.splashdam.streams.state;

/** As what stores of a running application can be asked: {@code StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore())}. */
public final class QueryableStoreTypes {
    private QueryableStoreTypes() {}

    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, V>> keyValueStore() {
        return new QueryableStoreType<>(QueryableStoreType.Kind.KEY_VALUE);
    }

    /** Values with the time of their last update. */
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>> timestampedKeyValueStore() {
        return new QueryableStoreType<>(QueryableStoreType.Kind.TIMESTAMPED_KEY_VALUE);
    }

    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, V>> windowStore() {
        return new QueryableStoreType<>(QueryableStoreType.Kind.WINDOW);
    }

    /** Values with the time of their last update. */
    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>> timestampedWindowStore() {
        return new QueryableStoreType<>(QueryableStoreType.Kind.TIMESTAMPED_WINDOW);
    }

    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, V>> sessionStore() {
        return new QueryableStoreType<>(QueryableStoreType.Kind.SESSION);
    }
}
