package io.splashdam.streams.state;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Marks a persistent store of bytes whose values begin with a timestamp of eight bytes. Other persistent stores receive
 * values without it.
 */
public interface TimestampedBytesStore {
    /** Returns the value behind the timestamp -1, or null for null. */
    static byte @Nullable [] convertToTimestampedFormat(byte @Nullable [] plainValue) {
        return plainValue == null
                ? null
                : ByteBuffer.allocate(Long.BYTES + plainValue.length)
                        .putLong(-1)
                        .put(plainValue)
                        .array();
    }
}
