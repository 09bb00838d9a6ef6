package io.splashdam.state.index;

import java.util.Arrays;

/**
 * Holds the slots that a query of a window or session store has found, with their times. Reusable. Owned by the task's
 * thread.
 *
 * <p>A slot in the list may have no value. Call {@code RawStore.load}, then {@code RawStore.isPresent}.
 */
public final class SlotList {
    private int[] slots = new int[16];
    private long[] timesMs = new long[16];
    private long[] discriminators = new long[16];
    private int count;

    /** Removes all slots. */
    public void clear() {
        count = 0;
    }

    /** Returns the number of slots. */
    public int count() {
        return count;
    }

    /** Returns a slot. */
    public int slot(int index) {
        return slots[index];
    }

    /** Returns the start of the window or the end of the session. */
    public long timeMs(int index) {
        return timesMs[index];
    }

    /** Returns the start of the session or the sequence number of the duplicate. */
    public long discriminator(int index) {
        return discriminators[index];
    }

    public void add(int slot, long timeMs, long second) {
        if (count == slots.length) {
            slots = Arrays.copyOf(slots, 2 * count);
            timesMs = Arrays.copyOf(timesMs, 2 * count);
            discriminators = Arrays.copyOf(discriminators, 2 * count);
        }
        slots[count] = slot;
        timesMs[count] = timeMs;
        discriminators[count] = second;
        count++;
    }

    public void setSlot(int index, int slot) {
        slots[index] = slot;
    }

    public void move(int from, int to) {
        timesMs[to] = timesMs[from];
        discriminators[to] = discriminators[from];
    }

    public void truncate(int newCount) {
        count = newCount;
    }

    /**
     * Sorts the slots from {@code from} on by time, and removes repetitions. They are usually in reverse order, so the
     * list is reversed first.
     */
    void sortDistinct(int from) {
        for (int low = from, high = count - 1; low < high; low++, high--) {
            swap(low, high);
        }
        for (int i = from + 1; i < count; i++) {
            for (int at = i; at > from && isAfter(at - 1, at); at--) {
                swap(at - 1, at);
            }
        }
        int kept = Math.min(count, from + 1);
        for (int i = kept; i < count; i++) {
            if (isAfter(i, kept - 1)) {
                move(i, kept++);
            }
        }
        count = kept;
    }

    private boolean isAfter(int one, int other) {
        return timesMs[one] > timesMs[other]
                || (timesMs[one] == timesMs[other] && discriminators[one] > discriminators[other]);
    }

    private void swap(int one, int other) {
        int slot = slots[one];
        slots[one] = slots[other];
        slots[other] = slot;
        long timeMs = timesMs[one];
        timesMs[one] = timesMs[other];
        timesMs[other] = timeMs;
        long second = discriminators[one];
        discriminators[one] = discriminators[other];
        discriminators[other] = second;
    }
}
