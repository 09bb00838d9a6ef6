package io.splashdam.broker.compaction;

import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import java.util.BitSet;

/**
 * Implements a map from each key to its newest offset. As in Kafka, it stores a hash instead of the key, so an
 * entry takes 24 bytes whatever the length of the key.
 *
 * <p>A hash table with open addressing and a fixed capacity. Owned by one thread.
 */
public final class KeyOffsets {
    /** The size of an entry: 16 bytes of hash and 8 bytes of offset. */
    public static final int SLOT_BYTES = 24;

    /** The maximum load factor in percent. */
    private static final int LOAD_PERCENT = 90;

    private static final int LONGS = SLOT_BYTES / Long.BYTES;
    private static final int MAX_SLOTS = (Integer.MAX_VALUE - 8) / LONGS;

    /** So many keys are hashed before they are looked up. The processor then waits for their entries at the same time
     * (docs/internals/performance-notes.md#timers). */
    private static final int RUN_RECORDS = 128;

    private final SipHash hash;

    /** The next records of a batch, each like an entry of {@link #slots}. That of a record without a key is free. */
    private final long[] run = new long[RUN_RECORDS * LONGS];

    /** The sum of what has been read ahead. Without it, the compiler would remove these reads. */
    @SuppressWarnings("UnusedVariable")
    private long readAheadSum;

    /**
     * Three values per entry: two for the hash, one for the offset plus 1. An entry is free if the third value is 0.
     */
    private final long[] slots;

    private final int slotCount;
    private final int capacity;
    private int size;

    private KeyOffsets(int slotCount, SipHash hash) {
        this.slotCount = slotCount;
        this.capacity = (int) Math.min((long) slotCount * LOAD_PERCENT / 100, slotCount - 1);
        this.slots = new long[slotCount * LONGS];
        this.hash = hash;
    }

    /**
     * Creates a map that uses at most {@code bytes} of memory and is not much larger than {@code keys} keys need. It has
     * space for at least one key.
     */
    public static KeyOffsets within(long bytes, long keys, SipHash hash) {
        long affordable = Math.max(2, bytes / SLOT_BYTES);
        // The search for an absent key visits 50 entries at a load of 90 %, and 5 at two thirds.
        long needed = keys + keys / 2 + 2;
        return new KeyOffsets((int) Math.min(MAX_SLOTS, Math.min(affordable, needed)), hash);
    }

    /** Returns how many more keys the map can hold. */
    public int remainingCapacity() {
        return capacity - size;
    }

    /** Stores the offset of each record with a key, unless the map has a greater one for that key. The map must have space for the new keys. */
    void putAll(RecordCursor records) {
        int end;
        do {
            end = readRun(records);
            for (int at = 0; at < end; at += LONGS) {
                if (run[at + 2] != 0) {
                    put(run[at], run[at + 1], run[at + 2]);
                }
            }
        } while (end == run.length);
    }

    private void put(long first, long second, long nextOffset) {
        int slot = slotOf(first, second);
        if (slots[slot + 2] == 0) {
            if (size == capacity) {
                throw new IllegalStateException("Expected space for one more key, but the map is full with " + size);
            }
            size++;
            slots[slot] = first;
            slots[slot + 1] = second;
        }
        slots[slot + 2] = Math.max(slots[slot + 2], nextOffset);
    }

    /** Sets the bit with the index of each record that has a key, unless the map has a greater offset for that key. */
    void findNewest(RecordCursor records, BitSet newest) {
        int index = 0;
        int end;
        do {
            end = readRun(records);
            for (int at = 0; at < end; at += LONGS, index++) {
                if (run[at + 2] != 0 && run[at + 2] >= slots[slotOf(run[at], run[at + 1]) + 2]) {
                    newest.set(index);
                }
            }
        } while (end == run.length);
    }

    /** Fills {@link #run} with the next records, and returns the index after the last one. */
    private int readRun(RecordCursor records) {
        int end = 0;
        for (; end < run.length && records.next(); end += LONGS) {
            RecordView record = records.record();
            if (record.hasKey()) {
                hash.hash(record.buffer(), record.keyPosition(), record.keyBytes(), run, end);
            }
            run[end + 2] = record.hasKey() ? record.offset() + 1 : 0;
        }
        long sum = 0;
        for (int at = 0; at < end; at += LONGS) {
            sum += slots[firstSlot(run[at]) * LONGS + 2];
        }
        readAheadSum = sum;
        return end;
    }

    private int firstSlot(long first) {
        return (int) ((first >>> 32) * slotCount >>> 32);
    }

    /** Returns the position of the entry with this hash, or of the free entry where it belongs. */
    private int slotOf(long first, long second) {
        int slot = firstSlot(first);
        while (true) {
            int at = slot * LONGS;
            if (slots[at + 2] == 0 || slots[at] == first && slots[at + 1] == second) {
                return at;
            }
            slot = slot + 1 == slotCount ? 0 : slot + 1;
        }
    }
}
