package io.splashdam.engine.stores;

import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.QueryableStoreType;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.internals.StateStoreProvider;

/** Implements {@link QueryableStoreType} for the interfaces of the built-in stores. Immutable. */
public class StoreView<T> implements QueryableStoreType<T> {
    private final Kind kind;

    /** The interfaces through which a store can be queried. */
    public enum Kind {
        KEY_VALUE(ReadOnlyKeyValueStore.class),
        TIMESTAMPED_KEY_VALUE(TimestampedKeyValueStore.class),
        WINDOW(ReadOnlyWindowStore.class),
        TIMESTAMPED_WINDOW(TimestampedWindowStore.class),
        SESSION(ReadOnlySessionStore.class);

        private final Class<?> accepted;

        Kind(Class<?> accepted) {
            this.accepted = accepted;
        }
    }

    /** Creates the type of an interface. */
    public StoreView(Kind kind) {
        this.kind = kind;
    }

    /** Returns the interface. */
    public Kind kind() {
        return kind;
    }

    @Override
    public boolean accepts(StateStore stateStore) {
        return kind.accepted.isInstance(stateStore);
    }

    @Override
    // The kind determines the type parameter.
    @SuppressWarnings("unchecked")
    public T create(StateStoreProvider storeProvider, String storeName) {
        ProvidedStores stores = new ProvidedStores(
                () -> storeProvider.stores(storeName, this), kind == Kind.KEY_VALUE || kind == Kind.WINDOW);
        if (ReadOnlyKeyValueStore.class.isAssignableFrom(kind.accepted)) {
            return (T) new ProvidedKeyValues<>(stores);
        }
        return (T)
                (ReadOnlyWindowStore.class.isAssignableFrom(kind.accepted)
                        ? new ProvidedWindows<>(stores)
                        : new ProvidedSessions<>(stores));
    }
}
