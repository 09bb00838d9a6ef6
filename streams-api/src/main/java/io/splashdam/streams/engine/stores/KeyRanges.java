package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Implements all range queries of a key-value store with one method. */
interface KeyRanges<K, V> extends KeyValueStore<K, V> {
    /** Returns a serialized key. */
    byte[] bytes(K key);

    private KeyRange between(@Nullable K from, @Nullable K to) {
        return KeyRange.between(from == null ? null : bytes(from), to == null ? null : bytes(to));
    }

    /** Returns the entries in a range, in its order. */
    KeyValueIterator<K, V> entries(KeyRange keys);

    @Override
    default KeyValueIterator<K, V> range(@Nullable K from, @Nullable K to) {
        return entries(between(from, to));
    }

    @Override
    default KeyValueIterator<K, V> reverseRange(@Nullable K from, @Nullable K to) {
        return entries(between(from, to).reversed());
    }

    @Override
    default KeyValueIterator<K, V> all() {
        return entries(KeyRange.ALL);
    }

    @Override
    default KeyValueIterator<K, V> reverseAll() {
        return entries(KeyRange.ALL.reversed());
    }

    @Override
    default <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, PS prefixKeySerializer) {
        return entries(KeyRange.beginningWith(prefixKeySerializer.serialize("", prefix)));
    }
}
