package io.splashdam.state.cache;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Sorts the unwritten slots of a cache by the beginning of their keys, because RocksDB inserts ascending keys faster.
 * See "Large state" in docs/internals/performance-notes.md. No result depends on the order.
 */
public final class KeyOrder {
    private static final int MAX_COMPARED_BYTES = 64;

    /** So few keys with the same beginning are close enough to each other. */
    private static final int MAX_UNSORTED_KEYS = 2;

    private KeyOrder() {}

    /** Returns the needed slots. */
    public static int[] ofUnwritten(StoreCache cache, IntPredicate isNeeded) {
        // The upper half of an element is for a part of its key.
        long[] slots = new long[cache.unwrittenCount()];
        int count = 0;
        for (int i = 0; i < slots.length; i++) {
            if (isNeeded.test(cache.unwrittenSlot(i))) {
                slots[count++] = cache.unwrittenSlot(i);
            }
        }
        sort(cache, slots, 0, count, 0);
        int[] sorted = new int[count];
        Arrays.setAll(sorted, i -> (int) slots[i]);
        return sorted;
    }

    /** Sorts by the four bytes at {@code position}, and then each run of equal ones by the next four. */
    private static void sort(StoreCache cache, long[] slots, int from, int to, int position) {
        for (int i = from; i < to; i++) {
            int slot = (int) slots[i];
            slots[i] = (long) (fourBytes(cache, slot, position) ^ Integer.MIN_VALUE) << 32 | slot;
        }
        Arrays.sort(slots, from, to);
        for (int start = from, end = from; start < to; start = end) {
            while (end < to && slots[end] >> 32 == slots[start] >> 32) {
                end++;
            }
            if (end - start > MAX_UNSORTED_KEYS && position + Integer.BYTES < MAX_COMPARED_BYTES) {
                sort(cache, slots, start, end, position + Integer.BYTES);
            }
        }
    }

    private static int fourBytes(StoreCache cache, int slot, int position) {
        int bytes = 0;
        for (int i = position; i < position + Integer.BYTES; i++) {
            bytes = bytes << 8 | (i < cache.keyLength(slot) ? cache.arena()[cache.keyAt(slot) + i] & 0xFF : 0);
        }
        return bytes;
    }
}
