package io.splashdam.streams.state;

import io.splashdam.streams.KeyValue;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a key-value store. Iterators return the entries of each partition in the order of the bytes of their keys. The
 * view of a running application may be used by any thread, and that of a processor only by its task's thread.
 *
 * <p>The stores of this library implement all methods. In other stores, those with a default may throw an {@link
 * UnsupportedOperationException}.
 */
public interface ReadOnlyKeyValueStore<K, V> {
    /** Returns the value of a key, or null. */
    @Nullable
    V get(K key);

    /** Returns the entries between two keys, both inclusive. Null means no bound. */
    KeyValueIterator<K, V> range(@Nullable K from, @Nullable K to);

    /** Returns the entries between two keys in descending order. */
    default KeyValueIterator<K, V> reverseRange(@Nullable K from, @Nullable K to) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement reverseRange");
    }

    /** Returns all entries. */
    KeyValueIterator<K, V> all();

    /** Calls an action for all entries. Kafka Streams does not have this method. */
    default void forEach(BiConsumer<? super K, ? super V> action) {
        try (KeyValueIterator<K, V> entries = all()) {
            while (entries.hasNext()) {
                KeyValue<K, V> entry = entries.next();
                action.accept(Objects.requireNonNull(entry.key), Objects.requireNonNull(entry.value));
            }
        }
    }

    /** Returns all entries in descending order. */
    default KeyValueIterator<K, V> reverseAll() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement reverseAll");
    }

    /** Returns the entries whose keys begin with the bytes of a prefix. */
    default <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, PS prefixKeySerializer) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement prefixScan");
    }

    /** Returns the number of entries in this instance. It is an estimate if there are more than a few thousand. */
    long approximateNumEntries();

    /**
     * Returns a view that reads with an isolation level. The default is this object, which suits a store that does not
     * distinguish committed from uncommitted changes.
     */
    default ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
