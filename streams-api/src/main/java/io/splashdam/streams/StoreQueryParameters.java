package io.splashdam.streams;

import io.splashdam.streams.state.QueryableStoreType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Specifies the store for {@link KafkaStreams#store(StoreQueryParameters)}. Immutable. */
public class StoreQueryParameters<T> {
    private final String storeName;
    private final QueryableStoreType<T> queryableStoreType;
    private final @Nullable Integer partition;
    private final boolean staleStoresEnabled;

    /** Creates an instance. */
    protected StoreQueryParameters(
            String storeName,
            QueryableStoreType<T> queryableStoreType,
            @Nullable Integer partition,
            boolean staleStoresEnabled) {
        this.storeName = storeName;
        this.queryableStoreType = queryableStoreType;
        this.partition = partition;
        this.staleStoresEnabled = staleStoresEnabled;
    }

    /** Specifies all partitions of a store. */
    public static <T> StoreQueryParameters<T> fromNameAndType(String storeName, QueryableStoreType<T> type) {
        return new StoreQueryParameters<>(storeName, type, null, false);
    }

    /** Returns a copy for one partition. Keys of other partitions are not found. */
    public StoreQueryParameters<T> withPartition(@Nullable Integer partition) {
        return new StoreQueryParameters<>(storeName, queryableStoreType, partition, staleStoresEnabled);
    }

    /** Returns a copy that accepts stale results. It has no effect, because standbys are not queried. */
    public StoreQueryParameters<T> enableStaleStores() {
        return new StoreQueryParameters<>(storeName, queryableStoreType, partition, true);
    }

    /** Returns the name of the store. */
    public String storeName() {
        return storeName;
    }

    /** Returns the interface through which it is queried. */
    public QueryableStoreType<T> queryableStoreType() {
        return queryableStoreType;
    }

    /** Returns the partition, or null for all partitions of this instance. */
    public @Nullable Integer partition() {
        return partition;
    }

    /** Returns true if {@link #enableStaleStores} has been called. */
    public boolean staleStoresEnabled() {
        return staleStoresEnabled;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoreQueryParameters<?> that
                && Objects.equals(storeName, that.storeName)
                && Objects.equals(queryableStoreType, that.queryableStoreType)
                && Objects.equals(partition, that.partition)
                && staleStoresEnabled == that.staleStoresEnabled;
    }

    @Override
    public int hashCode() {
        return Objects.hash(storeName, queryableStoreType, partition, staleStoresEnabled);
    }

    @Override
    public String toString() {
        return "StoreQueryParameters{storeName=" + storeName + ", queryableStoreType=" + queryableStoreType
                + ", partition=" + partition + ", staleStoresEnabled=" + staleStoresEnabled + "}";
    }
}
