package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.state.KeyValueIterator;
import java.util.List;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Implements the methods of a key-value store of bytes with three of them. */
// The keys of entries are never null.
@SuppressWarnings("NullAway")
interface KeyValueBytes extends KeyRanges<Bytes, byte[]> {
    @Override
    default byte[] bytes(Bytes key) {
        return key.get();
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
    default <PS extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(P prefix, PS serializer) {
        return entries(KeyRange.beginningWith(serializer.serialize(null, prefix)));
    }
}
