package io.splashdam.state;

import org.jspecify.annotations.Nullable;

/**
 * Converts the values of a store that keeps objects. Nothing can change the kept objects,
 * and reading the bytes of one returns an equal one. Must be thread-safe, because queries write objects too.
 */
public interface ValueFormat {
    /** Reads a value without its timestamp. Returns null if the bytes stand for null. */
    @Nullable
    Object read(byte[] bytes, int at, int length);

    /** Returns false if something can change an object that {@link #read} has returned. The store then does not keep it. */
    default boolean isImmutable(Object read) {
        return true;
    }

    /** Appends the bytes of a value. */
    void write(Object value, ByteSink into);

    /** Returns a size that {@link #write} exceeds for no value of a class, or {@link Integer#MAX_VALUE} if none is known. */
    default int maxBytes(Class<?> type) {
        return Integer.MAX_VALUE;
    }
}
