package io.splashdam.broker.record;

import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** A growable byte array with a maximum size. Reused for many batches. Not thread-safe. */
final class BoundedBytes extends OutputStream {
    private static final int FIRST_BYTES = 16 * 1024;

    static final int KEPT_BYTES = 1024 * 1024;

    private final int limitBytes;
    private final LongConsumer beforeGrowth;
    private byte[] array;
    private int size;

    BoundedBytes(int limitBytes) {
        this(limitBytes, bytes -> {});
    }

    BoundedBytes(int limitBytes, LongConsumer beforeGrowth) {
        this.beforeGrowth = beforeGrowth;
        this.limitBytes = limitBytes;
        this.array = new byte[Math.min(FIRST_BYTES, limitBytes)];
    }

    /** Returns the array whose first {@link #size} bytes have been written. It is replaced when it grows. */
    byte[] array() {
        return array;
    }

    int size() {
        return size;
    }

    int limitBytes() {
        return limitBytes;
    }

    void clear() {
        size = 0;
    }

    /**
     * Releases the memory of an unusually large batch. Otherwise the buffer of each thread could stay at its maximum
     * size.
     */
    void trim() {
        if (array.length > KEPT_BYTES) {
            array = new byte[Math.min(FIRST_BYTES, limitBytes)];
            size = 0;
        }
    }

    /**
     * Ensures that {@code more} bytes can be written after {@link #size}.
     *
     * @throws DecompressedTooLargeException if the limit would be exceeded
     */
    void reserve(long more) {
        long needed = size + more;
        if (needed <= array.length) {
            return;
        }
        if (needed > limitBytes) {
            throw new DecompressedTooLargeException(limitBytes);
        }
        int capacity = (int) Math.min(limitBytes, Math.max(needed, array.length * 2L));
        beforeGrowth.accept(capacity);
        array = Arrays.copyOf(array, capacity);
    }

    /**
     * Increases the size after a codec has written directly into {@link #array}. Call {@link #reserve} before writing.
     */
    void advance(int written) {
        size += written;
    }

    @Override
    public void write(int b) {
        reserve(1);
        array[size++] = (byte) b;
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        reserve(length);
        System.arraycopy(bytes, from, array, size, length);
        size += length;
    }
}
