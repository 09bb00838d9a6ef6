package io.splashdam.engine.app;

import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.stores.StoreView;
import io.splashdam.engine.stores.StoreViews;
import io.splashdam.state.KeyValueStore;
import io.splashdam.streams.StoreQueryParameters;
import io.splashdam.streams.StreamsApp;
import io.splashdam.streams.errors.InvalidStateStorePartitionException;
import io.splashdam.streams.errors.UnknownStateStoreException;
import java.util.function.Function;

/** Creates the read-only view of a store that {@link StoreQueryParameters} describe. */
public final class StoreQueries {
    private StoreQueries() {}

    /**
     * Returns the requested view.
     *
     * @throws io.splashdam.streams.errors.InvalidStateStoreException if there is no such store, or the partition is not in this
     *     instance
     */
    // The caller must specify the same types as the topology.
    @SuppressWarnings("unchecked")
    public static <T> T view(StreamsApp app, StoreQueryParameters<T> wanted) {
        AskedStore store;
        try {
            store = app.asked(wanted.storeName());
        } catch (IllegalArgumentException e) {
            throw new UnknownStateStoreException(String.valueOf(e.getMessage()));
        }
        StoreOwner owner = wanted.partition() == null
                ? store.owner()
                : OnePartition.of(store.name(), store.owner(), wanted.partition());
        Codec<Object> keys = (Codec<Object>) store.key();
        Codec<Object> values = (Codec<Object>) store.value();
        return (T)
                switch (((StoreView<?>) wanted.queryableStoreType()).kind()) {
                    case KEY_VALUE -> new QueryableStore<>(owner, keys, values);
                    case TIMESTAMPED_KEY_VALUE ->
                        new QueryableStore<>(owner, keys, StoreViews.timestamped(values), true);
                    case WINDOW -> WindowedQueries.windows(owner, keys, values, store.windowSizeMs());
                    case TIMESTAMPED_WINDOW ->
                        WindowedQueries.windows(
                                owner, keys, StoreViews.timestamped(values), store.windowSizeMs(), true);
                    case SESSION -> WindowedQueries.sessions(owner, keys, values);
                };
    }

    /** Directs all queries to one partition. Keys of other partitions are not found. */
    private record OnePartition(StoreOwner all, int partition) implements StoreOwner {
        static StoreOwner of(String store, StoreOwner all, int partition) {
            if (partition < 0 || partition >= all.partitions() || !all.has(partition)) {
                throw new InvalidStateStorePartitionException("Partition " + partition + " of store " + store
                        + " is not in this instance; the store has " + all.partitions() + " partitions");
            }
            return new OnePartition(all, partition);
        }

        @Override
        public int partitions() {
            return 1;
        }

        @Override
        public boolean has(int any) {
            return all.has(partition);
        }

        @Override
        public <R> R ask(int any, Function<KeyValueStore, R> query) {
            return all.ask(partition, query);
        }
    }
}
