package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import java.util.Arrays;
import java.util.BitSet;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** Holds a multiset of records as hashes of 8 bytes each. All records are added before the first is looked up. Used by one thread. */
final class RecordBag {

    private static final int FIRST_CAPACITY = 1 << 10;

    private long[] hashes = new long[FIRST_CAPACITY];
    private int size;
    private boolean isSorted;

    /** The indexes of the hashes that have been taken. */
    private final BitSet taken = new BitSet();

    static long hash(SourceRecord record) {
        return hash(record.key(), record.value());
    }

    /** Returns a hash of a key and a value. */
    static long hash(byte @Nullable [] key, byte @Nullable [] value) {
        return (checksum(new CRC32C(), key, value) << Integer.SIZE) | checksum(new CRC32(), key, value);
    }

    private static long checksum(Checksum checksum, byte @Nullable [] key, byte @Nullable [] value) {
        update(checksum, key);
        update(checksum, value);
        return checksum.getValue();
    }

    private static void update(Checksum checksum, byte @Nullable [] bytes) {
        checksum.update(bytes == null ? -1 : bytes.length);
        if (bytes != null) {
            checksum.update(bytes);
        }
    }

    void add(long hash) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, size + size / 2);
        }
        hashes[size++] = hash;
    }

    /** Returns true if a hash has been added, even if it has been taken since. */
    boolean contains(long hash) {
        int index = firstIndexOf(hash);
        return index < size && hashes[index] == hash;
    }

    /** Removes one occurrence of a hash. Returns its index, which is less than {@link #size}, or -1 if none is left. */
    int take(long hash) {
        int index = taken.nextClearBit(firstIndexOf(hash));
        if (index >= size || hashes[index] != hash) {
            return -1;
        }
        taken.set(index);
        return index;
    }

    /** Returns true if {@link #take} would find a hash. */
    boolean isLeft(long hash) {
        int index = taken.nextClearBit(firstIndexOf(hash));
        return index < size && hashes[index] == hash;
    }

    /** Undoes all calls of {@link #take}. */
    void putBack() {
        taken.clear();
    }

    /** Returns the number of hashes that have been added. */
    int size() {
        return size;
    }

    /** Returns the number of hashes that have not been taken. */
    int left() {
        return size - taken.cardinality();
    }

    /** Returns the index of the first hash that is not less than this one. */
    private int firstIndexOf(long hash) {
        if (!isSorted) {
            Arrays.sort(hashes, 0, size);
            isSorted = true;
        }
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (hashes[middle] < hash) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
