package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.TimestampedBytesStore;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Converts between serialized values and values that begin with a timestamp of eight bytes. Null stays null. */
public final class StoredValues {
    private StoredValues() {}

    /**
     * Returns true if a store of bytes receives timestamps with its values. A persistent store must ask for them,
     * because it may have older data without.
     */
    public static boolean acceptsTimestamps(StateStore store) {
        return store instanceof TimestampedBytesStore || !store.persistent();
    }

    /** Returns the value behind a timestamp. */
    public static byte @Nullable [] withTimestamp(long timestampMs, byte @Nullable [] value) {
        return value == null
                ? null
                : ByteBuffer.allocate(Long.BYTES + value.length)
                        .putLong(timestampMs)
                        .put(value)
                        .array();
    }

    /** Returns the value without its timestamp. */
    public static byte @Nullable [] withoutTimestamp(byte @Nullable [] stored) {
        return stored == null ? null : Arrays.copyOfRange(stored, Long.BYTES, stored.length);
    }

    /** Returns the timestamp of a value in milliseconds since 1970. */
    public static long timestampMs(byte[] stored) {
        return ByteBuffer.wrap(stored).getLong();
    }
}
