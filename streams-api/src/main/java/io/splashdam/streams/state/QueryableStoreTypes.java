package io.splashdam.streams.state;

import io.splashdam.streams.engine.stores.StoreView;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.internals.StateStoreProvider;

/**
 * Creates the types for queries: {@code StoreQueryParameters.fromNameAndType("counts",
 * QueryableStoreTypes.keyValueStore())}.
 */
public final class QueryableStoreTypes {
    /** Creates an instance, which has no use. It exists because Kafka Streams has this constructor. */
    public QueryableStoreTypes() {}

    /** Returns the type of a key-value store. */
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, V>> keyValueStore() {
        return new KeyValueStoreType<>();
    }

    /** Returns the type of a key-value store, with the timestamps of the values. */
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>> timestampedKeyValueStore() {
        return new TimestampedKeyValueStoreType<>();
    }

    /** Returns the type of a window store. */
    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, V>> windowStore() {
        return new WindowStoreType<>();
    }

    /** Returns the type of a window store, with the timestamps of the values. */
    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>> timestampedWindowStore() {
        return new TimestampedWindowStoreType<>();
    }

    /** Returns the type of a session store. */
    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, V>> sessionStore() {
        return new SessionStoreType<>();
    }

    /** Returns the type of a key-value store with headers (KIP-1271). */
    public static <K, V>
            QueryableStoreType<ReadOnlyKeyValueStore<K, ValueTimestampHeaders<V>>>
                    timestampedKeyValueStoreWithHeaders() {
        return new StoreView<>(StoreView.Kind.KEY_VALUE_WITH_HEADERS);
    }

    /** Returns the type of a window store with headers (KIP-1271). */
    public static <K, V>
            QueryableStoreType<ReadOnlyWindowStore<K, ValueTimestampHeaders<V>>> timestampedWindowStoreWithHeaders() {
        return new StoreView<>(StoreView.Kind.WINDOW_WITH_HEADERS);
    }

    /** Returns the type of a session store with headers (KIP-1271). */
    public static <K, V>
            QueryableStoreType<ReadOnlySessionStore<K, AggregationWithHeaders<V>>> sessionStoreWithHeaders() {
        return new StoreView<>(StoreView.Kind.SESSION_WITH_HEADERS);
    }

    private abstract static class BuiltInType<T> implements QueryableStoreType<T> {
        private final StoreView<T> view;

        BuiltInType(StoreView.Kind kind) {
            this.view = new StoreView<>(kind);
        }

        @Override
        public boolean accepts(StateStore stateStore) {
            return view.accepts(stateStore);
        }

        @Override
        public T create(StateStoreProvider storeProvider, String storeName) {
            return view.create(this, storeProvider, storeName);
        }
    }

    /** The type that {@link #keyValueStore} returns. */
    public static class KeyValueStoreType<K, V> extends BuiltInType<ReadOnlyKeyValueStore<K, V>> {
        KeyValueStoreType() {
            super(StoreView.Kind.KEY_VALUE);
        }

        @Override
        public ReadOnlyKeyValueStore<K, V> create(StateStoreProvider storeProvider, String storeName) {
            return super.create(storeProvider, storeName);
        }
    }

    /** The type that {@link #timestampedKeyValueStore} returns. */
    public static class TimestampedKeyValueStoreType<K, V>
            extends BuiltInType<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>> {
        TimestampedKeyValueStoreType() {
            super(StoreView.Kind.TIMESTAMPED_KEY_VALUE);
        }

        @Override
        public ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>> create(
                StateStoreProvider storeProvider, String storeName) {
            return super.create(storeProvider, storeName);
        }
    }

    /** The type that {@link #windowStore} returns. */
    public static class WindowStoreType<K, V> extends BuiltInType<ReadOnlyWindowStore<K, V>> {
        WindowStoreType() {
            super(StoreView.Kind.WINDOW);
        }

        @Override
        public ReadOnlyWindowStore<K, V> create(StateStoreProvider storeProvider, String storeName) {
            return super.create(storeProvider, storeName);
        }
    }

    /** The type that {@link #timestampedWindowStore} returns. */
    public static class TimestampedWindowStoreType<K, V>
            extends BuiltInType<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>> {
        TimestampedWindowStoreType() {
            super(StoreView.Kind.TIMESTAMPED_WINDOW);
        }

        @Override
        public ReadOnlyWindowStore<K, ValueAndTimestamp<V>> create(StateStoreProvider storeProvider, String storeName) {
            return super.create(storeProvider, storeName);
        }
    }

    /** The type that {@link #sessionStore} returns. */
    public static class SessionStoreType<K, V> extends BuiltInType<ReadOnlySessionStore<K, V>> {
        SessionStoreType() {
            super(StoreView.Kind.SESSION);
        }

        @Override
        public ReadOnlySessionStore<K, V> create(StateStoreProvider storeProvider, String storeName) {
            return super.create(storeProvider, storeName);
        }
    }
}
