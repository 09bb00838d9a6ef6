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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Returns the partition that the default partitioner gives a key. */
    public int usualPartition(byte[] key) {
        return PartitionHash.partition(key, 0, key.length, owner.partitions());
    }

    /** Returns the partitions in which a key is looked up: all, because a producer may have another partitioner. The usual one is first. */
    public List<Integer> partitionsOf(byte[] key) {
        int usual = usualPartition(key);
        return IntStream.range(0, owner.partitions())
                .boxed()
                .sorted(Comparator.comparing(each -> each != usual))
                .toList();
    }

    /** Returns true if this instance runs a partition. */
    public boolean isLocal(int partition) {
        return !owner.isStandby() && owner.has(partition);
    }

    /** Returns the partitions of this instance. A single key is also looked up in the other instances. */
    ProvidedStores partitions(Peers peers, StoreSpec spec) {
        return new ProvidedStores(
                () -> IntStream.range(0, owner.partitions())
                        .filter(owner::has)
                        .mapToObj(partition -> view(spec, partition))
                        .toList(),
                wanted -> viewsOf(bytesOf(wanted), peers, spec),
                ValueForm.PLAIN,
                level);
    }

    private List<StateStore> viewsOf(byte[] wanted, Peers peers, StoreSpec spec) {
        List<StateStore> views = new ArrayList<>();
        Map<Optional<String>, List<Integer>> byServer = new LinkedHashMap<>();
        for (int partition : partitionsOf(wanted)) {
            if (isLocal(partition)) {
                views.add(view(spec, partition));
            } else {
                byServer.computeIfAbsent(Optional.ofNullable(owner.server(partition)), any -> new ArrayList<>())
                        .add(partition);
            }
        }
        byServer.forEach((server, partitions) -> views.add(view(
                spec,
                new RemoteKey(
                        peers,
                        spec,
                        wanted,
                        server.orElse(null),
                        partitions,
                        partitions.contains(usualPartition(wanted))))));
        return views;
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
        return view(spec, shared);
    }

    private StateStore view(StoreSpec spec, SharedStore shared) {
        return StoreViews.of(StoreAccess.ofShared(spec, shared, key, value, windowSize), ValueForm.PLAIN);
    }
}
