package io.splashdam.state;

/**
 * Estimates the memory of objects whose bytes have not been written, by choosing some that are written anyway. No result
 * depends on the choice.
 *
 * <p>Owned by one thread.
 */
public final class ObjectSizes {
    /** One of 64 objects is a sample. */
    private static final int SAMPLE_BITS = 6;

    /** The golden ratio as a step, so that no pattern in the records escapes the samples. */
    private static final int STEP = 0x9E3779B9;

    private static final int MIN_OBJECT_BYTES = 32;
    private static final int HEAP_BYTES_PER_BYTE = 3;

    private int position = -STEP;

    /** Returns true if the next object is to be written. The first one is. */
    public boolean isSample() {
        position += STEP;
        return position >>> (Integer.SIZE - SAMPLE_BITS) == 0;
    }

    /** Returns the likely size on the heap of an object with so many serialized bytes. */
    public static long heapBytes(int serializedBytes) {
        return MIN_OBJECT_BYTES + (long) HEAP_BYTES_PER_BYTE * serializedBytes;
    }
}
