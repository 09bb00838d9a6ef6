package io.splashdam.streams.state;

import io.splashdam.state.store.VersionedStore;
import io.splashdam.streams.processor.StateStore;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Stores values by key and time (KIP-889). A version that is older than the latest timestamp by more than the history
 * retention is not stored. Must be used by the task's thread only. Changes are committed together with the outputs.
 */
public interface VersionedKeyValueStore<K, V> extends StateStore, ReadOnlyVersionedKeyValueStore<K, V> {
    /** The result of {@link #put} for the latest version. */
    long PUT_RETURN_CODE_VALID_TO_UNDEFINED = VersionedStore.VALID_TO_UNDEFINED;

    /** The result of {@link #put} for a version that is too old to be stored. */
    long PUT_RETURN_CODE_NOT_PUT = VersionedStore.NOT_PUT;

    /**
     * Stores a version that is valid from {@code timestamp}, in milliseconds since 1970. Null means that the key has
     * no value from then on.
     *
     * @return the start of the next version, or one of the two codes
     */
    long put(K key, @Nullable V value, long timestamp);

    /**
     * Throws an {@link UnsupportedOperationException}, unless the store is a built-in store of a task. Kafka Streams
     * does not have this method.
     */
    @Override
    default List<VersionedRecord<V>> versions(K key, long fromTimestamp, long toTimestamp) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement versions");
    }

    /** Stores null as a version. Returns the version that was valid at that time, or null. */
    @Nullable
    VersionedRecord<V> delete(K key, long timestamp);

    /**
     * Returns a view that reads with an isolation level. The default is this object, which suits a store that does not
     * distinguish committed from uncommitted changes.
     */
    default VersionedKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
