package io.splashdam.streams.engine.query;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.stores.ProvidedStores;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.stores.StoreAccess;
import io.splashdam.streams.engine.stores.StoreViews;
import io.splashdam.streams.engine.stores.ValueForm;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.internals.WindowSize;
import io.splashdam.streams.processor.StateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * A store of a running application, whatever it keeps, with what is needed to read its bytes; {@link io.splashdam.state.store.StorePage} reads
 * them. Any thread.
 *
 * @param records reads the records that wait in a store of timers or of partial matches; null for other stores
 * @param windowSize of a store of windows; else 0
 * @param level of the queries that choose none
 */
public record AskedStore(
        String name,
        StoreOwner owner,
        Codec<?> key,
        Codec<?> value,
        @Nullable Codec<?> records,
        WindowSize windowSize,
        IsolationLevel level) {
    /** Runs a query on one partition, with the default isolation level. */
    public <R> R ask(int partition, Function<RawStore, R> query) {
        return owner.ask(
                partition, level == IsolationLevel.READ_COMMITTED ? store -> store.readCommitted(query) : query);
    }

    /**
     * Returns the partitions in which a key is looked up. These are all partitions of this instance, because a producer may
     * have another partitioner. The partition of the default partitioner comes first, or last if another instance has it.
     */
    public List<Integer> partitionsOf(byte[] key) {
        int usual = PartitionHash.partition(key, 0, key.length, owner.partitions());
        List<Integer> all = new ArrayList<>();
        IntStream.range(0, owner.partitions())
                .filter(each -> each != usual && owner.has(each))
                .forEach(all::add);
        all.add(owner.has(usual) ? 0 : all.size(), usual);
        return all;
    }

    /** Returns the partitions of this instance. */
    ProvidedStores partitions(StoreSpec spec) {
        return new ProvidedStores(
                () -> IntStream.range(0, owner.partitions())
                        .filter(owner::has)
                        .mapToObj(partition -> view(spec, partition))
                        .toList(),
                wanted -> partitionsOf(bytesOf(wanted)).stream()
                        .map(partition -> view(spec, partition))
                        .toList(),
                ValueForm.PLAIN,
                level);
    }

    // The caller names the types that the topology gave the store.
    @SuppressWarnings("unchecked")
    private byte[] bytesOf(Object wanted) {
        return SerdeMismatch.bytes((Codec<Object>) key, wanted);
    }

    private StateStore view(StoreSpec spec, int partition) {
        SharedStore shared = new SharedStore() {
            @Override
            public <R> R read(Function<RawStore, R> query) {
                return owner.ask(partition, query);
            }
        };
        return StoreViews.of(StoreAccess.ofShared(spec, shared, key, value, windowSize), ValueForm.PLAIN);
    }
}
