package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import java.util.List;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Implements the methods of a key-value store of bytes with three of them. */
// The keys of entries are never null.
@SuppressWarnings("NullAway")
interface KeyValueBytes extends KeyValueStore<Bytes, byte[]> {
    /** Returns the entries in a range, in its order. */
    KeyValueIterator<Bytes, byte[]> entries(KeyRange keys);

    private static KeyRange between(@Nullable Bytes from, @Nullable Bytes to) {
        return KeyRange.between(from == null ? null : from.get(), to == null ? null : to.get());
    }

    @Override
    default byte @Nullable [] putIfAbsent(Bytes key, byte[] value) {
        byte[] present = get(key);
        if (present == null) {
            put(key, value);
        }
        return present;
    }

    @Override
    default void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        entries.forEach(entry -> put(entry.key, entry.value));
    }

    @Override
    default byte @Nullable [] delete(Bytes key) {
        byte[] present = get(key);
        put(key, null);
        return present;
    }

    @Override
    default KeyValueIterator<Bytes, byte[]> range(@Nullable Bytes from, @Nullable Bytes to) {
        return entries(between(from, to));
    }

    @Override
    default KeyValueIterator<Bytes, byte[]> reverseRange(@Nullable Bytes from, @Nullable Bytes to) {
        return entries(between(from, to).reversed());
    }

    @Override
    default KeyValueIterator<Bytes, byte[]> all() {
        return entries(KeyRange.ALL);
    }

    @Override
    default KeyValueIterator<Bytes, byte[]> reverseAll() {
        return entries(KeyRange.ALL.reversed());
    }

    @Override
    default <PS extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(P prefix, PS serializer) {
        return entries(KeyRange.beginningWith(serializer.serialize(null, prefix)));
    }
}
