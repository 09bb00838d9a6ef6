package io.splashdam.streams.state.internals;

import io.splashdam.streams.state.QueryableStoreType;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;

/** Finds the partitions of a store that this instance has; see {@link QueryableStoreType#create}. Thread-safe. */
public interface StateStoreProvider {
    /**
     * Returns one store for each partition. The result changes when tasks move, so that it should not be kept.
     *
     * @throws io.splashdam.streams.errors.InvalidStateStoreException if there is none, or the type does not accept them
     */
    <T> List<T> stores(String storeName, QueryableStoreType<T> queryableStoreType);

    /** Returns the isolation level of queries that do not choose one. */
    default IsolationLevel defaultIsolationLevel() {
        return IsolationLevel.READ_UNCOMMITTED;
    }
}
