package io.splashdam.engine.stores;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.ValueAndTimestamp;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a query on each partition of a store that a {@link io.splashdam.streams.state.internals.StateStoreProvider}
 * finds. Thread-safe.
 *
 * @param partitions returns the current partitions
 * @param dropsTimestamps true if the values of timestamped stores are returned without their timestamps
 */
// The application names the types of its store.
@SuppressWarnings("unchecked")
record ProvidedStores(Supplier<List<?>> partitions, boolean dropsTimestamps) {
    /** Returns the first result that is not null. */
    <S, V> @Nullable V first(Function<S, @Nullable V> query) {
        for (Object store : partitions.get()) {
            V found = value(store, query.apply((S) store));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Returns the entries of one partition after the other. */
    <S, K, V> KeyValueIterator<K, V> entries(Function<S, KeyValueIterator<K, V>> query) {
        return new Chain<>(partitions.get().iterator(), query);
    }

    private <V> @Nullable V value(Object store, @Nullable V found) {
        boolean isTimestamped = store instanceof TimestampedKeyValueStore || store instanceof TimestampedWindowStore;
        return dropsTimestamps && isTimestamped
                ? ValueAndTimestamp.getValueOrNull((ValueAndTimestamp<V>) found)
                : found;
    }

    private final class Chain<S, K, V> implements KeyValueIterator<K, V> {
        private final Iterator<?> stores;
        private final Function<S, KeyValueIterator<K, V>> query;
        private @Nullable Object store;
        private @Nullable KeyValueIterator<K, V> current;

        Chain(Iterator<?> stores, Function<S, KeyValueIterator<K, V>> query) {
            this.stores = stores;
            this.query = query;
        }

        @Override
        public boolean hasNext() {
            while ((current == null || !current.hasNext()) && stores.hasNext()) {
                close();
                store = stores.next();
                current = query.apply((S) store);
            }
            return current != null && current.hasNext();
        }

        private KeyValueIterator<K, V> withNext() {
            if (!hasNext()) {
                throw new NoSuchElementException("Expected another entry, but the range ends here");
            }
            return Objects.requireNonNull(current);
        }

        @Override
        public K peekNextKey() {
            return withNext().peekNextKey();
        }

        @Override
        public KeyValue<K, V> next() {
            KeyValue<K, V> entry = withNext().next();
            return KeyValue.pair(entry.key, value(Objects.requireNonNull(store), entry.value));
        }

        @Override
        public void close() {
            if (current != null) {
                current.close();
                current = null;
            }
        }
    }
}
