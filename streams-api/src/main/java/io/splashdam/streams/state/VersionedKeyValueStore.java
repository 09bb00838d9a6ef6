package io.splashdam.streams.state;

import io.splashdam.state.VersionedStore;
import io.splashdam.streams.processor.StateStore;
import org.jspecify.annotations.Nullable;

/**
 * Values by key and time, for processors (KIP-889). Owned by the task's thread; what is written is committed with the outputs.
 *
 * <p>What lies further behind the highest time put than the history retention is not put, and not found.
 */
public interface VersionedKeyValueStore<K, V> extends StateStore, ReadOnlyVersionedKeyValueStore<K, V> {
    /** From {@link #put}: the version is the latest. */
    long PUT_RETURN_CODE_VALID_TO_UNDEFINED = VersionedStore.VALID_TO_UNDEFINED;

    /** From {@link #put}: the version was too old. */
    long PUT_RETURN_CODE_NOT_PUT = VersionedStore.NOT_PUT;

    /**
     * Puts a version that is valid from {@code timestamp} until the next one.
     *
     * @param value null: from then on the key has no value
     * @return when the next version begins, or one of the codes
     */
    long put(K key, @Nullable V value, long timestamp);

    /** As putting null; answers the version that was valid at that time. */
    @Nullable
    VersionedRecord<V> delete(K key, long timestamp);
}
