package io.splashdam.streams;

import io.splashdam.streams.state.QueryableStoreType;
import org.jspecify.annotations.Nullable;

/**
 * Which store is asked, as what, and where: see {@link KafkaStreams#store(StoreQueryParameters)}.
 *
 * @param partition null: all that this instance has
 * @param staleStoresEnabled kept for Kafka Streams' shape: standbys are not asked here
 */
public record StoreQueryParameters<T>(
        String storeName,
        QueryableStoreType<T> queryableStoreType,
        @Nullable Integer partition,
        boolean staleStoresEnabled) {
    public static <T> StoreQueryParameters<T> fromNameAndType(
            String storeName, QueryableStoreType<T> queryableStoreType) {
        return new StoreQueryParameters<>(storeName, queryableStoreType, null, false);
    }

    /** Only this partition, so that a key that is another's is not found. */
    public StoreQueryParameters<T> withPartition(Integer chosen) {
        return new StoreQueryParameters<>(storeName, queryableStoreType, chosen, staleStoresEnabled);
    }

    public StoreQueryParameters<T> enableStaleStores() {
        return new StoreQueryParameters<>(storeName, queryableStoreType, partition, true);
    }
}
