package io.splashdam.streams.engine.stores;

import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.QueryableStoreType;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.SessionStoreWithHeaders;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStoreWithHeaders;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.TimestampedWindowStoreWithHeaders;
import io.splashdam.streams.state.internals.StateStoreProvider;

/** Implements {@link QueryableStoreType} for the interfaces of the built-in stores. Immutable. */
public final class StoreView<T> implements QueryableStoreType<T> {
    private final Kind kind;

    /** The interfaces through which a store can be queried. */
    public enum Kind {
        KEY_VALUE(ValueForm.PLAIN, ReadOnlyKeyValueStore.class),
        TIMESTAMPED_KEY_VALUE(ValueForm.TIMESTAMPED, TimestampedKeyValueStore.class),
        KEY_VALUE_WITH_HEADERS(ValueForm.HEADERS, TimestampedKeyValueStoreWithHeaders.class),
        WINDOW(ValueForm.PLAIN, ReadOnlyWindowStore.class),
        TIMESTAMPED_WINDOW(ValueForm.TIMESTAMPED, TimestampedWindowStore.class),
        WINDOW_WITH_HEADERS(ValueForm.HEADERS, TimestampedWindowStoreWithHeaders.class),
        SESSION(ValueForm.PLAIN, ReadOnlySessionStore.class),
        SESSION_WITH_HEADERS(ValueForm.HEADERS, SessionStoreWithHeaders.class);

        private final ValueForm form;
        private final Class<?> accepted;

        Kind(ValueForm form, Class<?> accepted) {
            this.form = form;
            this.accepted = accepted;
        }
    }

    /** Creates the type of an interface. */
    public StoreView(Kind kind) {
        this.kind = kind;
    }

    @Override
    public boolean accepts(StateStore stateStore) {
        return kind.accepted.isInstance(stateStore)
                || (kind == Kind.TIMESTAMPED_KEY_VALUE && stateStore instanceof TimestampedKeyValueStoreWithHeaders)
                || (kind == Kind.TIMESTAMPED_WINDOW && stateStore instanceof TimestampedWindowStoreWithHeaders);
    }

    @Override
    public T create(StateStoreProvider storeProvider, String storeName) {
        return create(this, storeProvider, storeName);
    }

    /** Returns a view of the stores that the provider has for {@code type}. */
    // The kind determines the type parameter.
    @SuppressWarnings("unchecked")
    public T create(QueryableStoreType<T> type, StateStoreProvider storeProvider, String storeName) {
        ProvidedStores stores = new ProvidedStores(
                () -> storeProvider.stores(storeName, type), kind.form, storeProvider.defaultIsolationLevel());
        if (ReadOnlyKeyValueStore.class.isAssignableFrom(kind.accepted)) {
            return (T) new ProvidedKeyValues<>(stores);
        }
        return (T)
                (ReadOnlyWindowStore.class.isAssignableFrom(kind.accepted)
                        ? new ProvidedWindows<>(stores)
                        : new ProvidedSessions<>(stores));
    }
}
