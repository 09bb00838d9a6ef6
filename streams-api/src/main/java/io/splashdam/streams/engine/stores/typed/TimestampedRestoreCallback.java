package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.processor.StateRestoreCallback;
import org.jspecify.annotations.Nullable;

/** Restores a store that needs the timestamps of the changelog's records beside their values. */
@FunctionalInterface
public interface TimestampedRestoreCallback extends StateRestoreCallback {
    /** Applies a record. A null value is a deletion. */
    void restore(byte[] key, byte @Nullable [] value, long timestampMs);

    @Override
    default void restore(byte[] key, byte @Nullable [] value) {
        throw new UnsupportedOperationException("A versioned store cannot be restored without timestamps");
    }
}
