package io.splashdam.streams.engine.query;

import io.splashdam.state.KeyRange;
import io.splashdam.state.RawStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.stores.KeyRanges;
import io.splashdam.streams.engine.stores.KeyValuePages;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** Asks the owner of a store, a page at a time, so that no question holds up processing for long. Any thread. */
public final class QueryableStore<K, V> extends KeyRanges<K, V> {
    private final StoreOwner owner;
    private final Codec<K> keySerde;
    private final Codec<V> valueSerde;

    public QueryableStore(StoreOwner owner, Codec<K> keySerde, Codec<V> valueSerde) {
        super(keySerde);
        this.owner = owner;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
    }

    @Override
    public @Nullable V get(K key) {
        byte[] bytes = bytes(key);
        int partition = PartitionHash.partition(bytes, 0, bytes.length, owner.partitions());
        Found found = owner.ask(partition, store -> new Found(store.get(bytes), prefixBytes(store)));
        return found.value() == null ? null : value(found.value(), found.prefixBytes());
    }

    private record Found(byte @Nullable [] value, int prefixBytes) {}

    private static int prefixBytes(RawStore store) {
        return store.spec().layout().prefixBytes();
    }

    private V value(byte[] stored, int prefixBytes) {
        return valueSerde.deserialize(stored, prefixBytes, stored.length - prefixBytes);
    }

    @Override
    protected KeyValueIterator<K, V> entries(KeyRange keys) {
        return new KeyValuePages<>(
                owner.partitions(),
                (partition, question) -> owner.has(partition) ? owner.ask(partition, question) : null,
                keys,
                keySerde,
                valueSerde,
                false);
    }

    @Override
    public long approximateNumEntries() {
        long count = 0;
        for (int partition = 0; partition < owner.partitions(); partition++) {
            count += owner.has(partition) ? owner.ask(partition, RawStore::approximateCount) : 0;
        }
        return count;
    }
}
