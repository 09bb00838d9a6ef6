package io.splashdam.streams.engine.stores;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.state.AggregationWithHeaders;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import io.splashdam.streams.state.SessionStoreWithHeaders;
import io.splashdam.streams.state.TimestampedKeyValueStore;
import io.splashdam.streams.state.TimestampedKeyValueStoreWithHeaders;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.TimestampedWindowStoreWithHeaders;
import io.splashdam.streams.state.ValueAndTimestamp;
import io.splashdam.streams.state.ValueTimestampHeaders;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Runs a query on each partition of a store that a {@link io.splashdam.streams.state.internals.StateStoreProvider}
 * finds. Thread-safe.
 *
 * @param partitions returns the current partitions
 * @param ofKey returns the partitions in which a key is looked up, in this order
 * @param form the form in which values are returned, if the store keeps more
 */
// The application names the types of its store.
@SuppressWarnings("unchecked")
public record ProvidedStores(
        Supplier<List<?>> partitions, Function<Object, List<?>> ofKey, ValueForm form, IsolationLevel level) {
    /** Creates an instance that looks for a key in all partitions. */
    ProvidedStores(Supplier<List<?>> partitions, ValueForm form, IsolationLevel level) {
        this(partitions, key -> likeliestFirst(partitions.get(), key), form, level);
    }

    /** Returns a copy with another isolation level. */
    ProvidedStores readOnly(IsolationLevel chosen) {
        return new ProvidedStores(
                partitions, ofKey, form, Objects.requireNonNull(chosen, "isolationLevel cannot be null"));
    }

    /** Returns the first result for a key that is not null. */
    <S, V> @Nullable V first(Object key, Function<S, @Nullable V> query) {
        for (Object store : partitionsOf(key)) {
            V found = value(store, query.apply(isolated(store)));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Returns the entries of the first partition that has some for a key. */
    <S, K, V> KeyValueIterator<K, V> entries(Object key, Function<S, KeyValueIterator<K, V>> query) {
        for (Object store : partitionsOf(key)) {
            KeyValueIterator<K, V> found = new Chain<>(List.of(store).iterator(), query);
            if (found.hasNext()) {
                return found;
            }
            found.close();
        }
        return new Chain<>(Collections.emptyIterator(), query);
    }

    /** Returns the entries of one partition after the other. */
    <S, K, V> KeyValueIterator<K, V> entries(Function<S, KeyValueIterator<K, V>> query) {
        return new Chain<>(partitions.get().iterator(), query);
    }

    private List<?> partitionsOf(Object key) {
        return ofKey.apply(Objects.requireNonNull(key, "key cannot be null"));
    }

    /** Sorts the partitions, because each one that is asked in vain costs a request to its thread. */
    private static List<?> likeliestFirst(List<?> partitions, Object key) {
        List<?> all = new ArrayList<>(partitions);
        if (all.size() > 1 && all.get(0) instanceof TaskStore first) {
            byte[] bytes = first.access().keyBytes(key);
            all.sort(Comparator.comparing(store -> !(store instanceof TaskStore view
                    && view.access().partition().isDefaultPartitionOf(bytes))));
        }
        return all;
    }

    @SuppressWarnings("TypeParameterUnusedInFormals")
    <S> S isolated(Object store) {
        if (store instanceof ReadOnlyKeyValueStore<?, ?> keyValues) {
            return (S) keyValues.readOnly(level);
        }
        return (S)
                (store instanceof ReadOnlyWindowStore<?, ?> windows
                        ? windows.readOnly(level)
                        : ((ReadOnlySessionStore<?, ?>) store).readOnly(level));
    }

    private <V> @Nullable V value(Object store, @Nullable V found) {
        if (found == null || form == ValueForm.HEADERS) {
            return found;
        }
        if (store instanceof TimestampedKeyValueStoreWithHeaders
                || store instanceof TimestampedWindowStoreWithHeaders) {
            ValueTimestampHeaders<?> whole = (ValueTimestampHeaders<?>) found;
            return (V)
                    (form == ValueForm.PLAIN
                            ? whole.value()
                            : ValueAndTimestamp.make(whole.value(), whole.timestamp()));
        }
        if (store instanceof SessionStoreWithHeaders) {
            return ((AggregationWithHeaders<V>) found).aggregation();
        }
        boolean isTimestamped = store instanceof TimestampedKeyValueStore || store instanceof TimestampedWindowStore;
        return form == ValueForm.PLAIN && isTimestamped ? ((ValueAndTimestamp<V>) found).value() : found;
    }

    private final class Chain<S, K, V> implements KeyValueIterator<K, V> {
        private final Iterator<?> stores;
        private final Function<S, KeyValueIterator<K, V>> query;
        private @Nullable Object store;
        private @Nullable KeyValueIterator<K, V> current;
        private boolean isClosed;

        Chain(Iterator<?> stores, Function<S, KeyValueIterator<K, V>> query) {
            this.stores = stores;
            this.query = query;
        }

        @Override
        public boolean hasNext() {
            while (!isClosed && (current == null || !current.hasNext()) && stores.hasNext()) {
                closeCurrent();
                store = stores.next();
                current = query.apply(isolated(store));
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
            isClosed = true;
            closeCurrent();
        }

        private void closeCurrent() {
            if (current != null) {
                current.close();
                current = null;
            }
        }
    }
}
