package io.splashdam.streams.engine.stores;

import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyRange;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.util.Arrays;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** What all views of a store of keys have in common: each way to ask for several entries is one for a range of bytes. */
public abstract class KeyRanges<K, V> implements ReadOnlyKeyValueStore<K, V> {
    private final Codec<K> keySerde;

    protected KeyRanges(Codec<K> keySerde) {
        this.keySerde = keySerde;
    }

    protected final byte[] bytes(K key) {
        ByteSink sink = new ByteSink(64);
        SerdeMismatch.write(keySerde, key, sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }

    private KeyRange between(@Nullable K from, @Nullable K to) {
        return KeyRange.between(from == null ? null : bytes(from), to == null ? null : bytes(to));
    }

    /** The entries with these keys, in the range's order within each partition. */
    protected abstract KeyValueIterator<K, V> entries(KeyRange keys);

    @Override
    public final KeyValueIterator<K, V> range(@Nullable K from, @Nullable K to) {
        return entries(between(from, to));
    }

    @Override
    public final KeyValueIterator<K, V> reverseRange(@Nullable K from, @Nullable K to) {
        return entries(between(from, to).reversed());
    }

    @Override
    public final KeyValueIterator<K, V> all() {
        return entries(KeyRange.ALL);
    }

    @Override
    public final KeyValueIterator<K, V> reverseAll() {
        return entries(KeyRange.ALL.reversed());
    }

    @Override
    public final <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, PS prefixKeySerializer) {
        return entries(KeyRange.beginningWith(prefixKeySerializer.serialize("", prefix)));
    }
}
