package io.splashdam.streams.state;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Marks a store of bytes whose values begin with headers (KIP-1271): their size as a varint, the headers, the timestamp
 * unless it is a session store, and the value.
 */
public interface HeadersBytesStore {
    /** Returns a copy of a value with empty headers before it, or null for null. */
    static byte @Nullable [] convertToHeaderFormat(byte @Nullable [] value) {
        return value == null
                ? null
                : ByteBuffer.allocate(1 + value.length).put((byte) 0).put(value).array();
    }

    /** Returns a copy of a value with empty headers and the timestamp -1 before it, or null for null. */
    static byte @Nullable [] convertFromPlainToHeaderFormat(byte @Nullable [] value) {
        return value == null
                ? null
                : ByteBuffer.allocate(1 + Long.BYTES + value.length)
                        .put((byte) 0)
                        .putLong(-1)
                        .put(value)
                        .array();
    }
}
