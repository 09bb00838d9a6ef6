package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.processor.StateStoreContext;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Gives the stores of this package access to their changelog. The contexts of tasks and the mock context implement it.
 */
public interface ChangelogContext extends StateStoreContext {
    /** Stands for the timestamp of the record that is being processed. */
    long CURRENT_TIMESTAMP = -1;

    /** Returns the topic that the serdes of a store receive. */
    String changelogTopic(String store);

    /** Returns the serde to call for keys: {@code chosen}, or else the default. */
    Serde<?> keySerde(@Nullable Serde<?> chosen);

    /** Returns the serde to call for values, like {@link #keySerde(Serde)}. */
    Serde<?> valueSerde(@Nullable Serde<?> chosen);

    /** Appends a record to the changelog with the next commit. A null value is a tombstone. */
    void logChange(String store, byte[] key, byte @Nullable [] value, long timestampMs);

    /** Returns a number that distinguishes a duplicate from the others in the changelog. */
    int nextSequence();

    /** Requests that the restore callback receives values that begin with the timestamps of their records. */
    void restoreWithTimestamps();
}
