package io.splashdam.streams.state;

import io.splashdam.streams.engine.stores.typed.StoredValues;
import org.jspecify.annotations.Nullable;

/**
 * Marks a persistent store of bytes whose values begin with a timestamp of eight bytes. Other persistent stores receive
 * values without it.
 */
public interface TimestampedBytesStore {
    /** Returns the value behind the timestamp -1, or null for null. */
    static byte @Nullable [] convertToTimestampedFormat(byte @Nullable [] plainValue) {
        return StoredValues.withTimestamp(-1, plainValue);
    }
}
