package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.ByteSink;
import io.splashdam.state.cache.KeyBytes;
import io.splashdam.state.store.RawWindowStore;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Holds the entries of one period of {@link ForwardedIds} that its store does not have yet, and usually the others too. A lookup of a new id usually reads only
 * four bytes of a small table ("Ids" in docs/internals/performance-notes.md). Owned by the task's thread.
 *
 * <pre>
 *   table    [ high bits of the hash | index+1 ]     linear probing; 0 is free
 *   starts   idAt valueAt                            for each index, and the end of the last value
 *   arena    id value id value …
 * </pre>
 */
final class PendingIds {
    /** The size of an entry in the cache of a store, without its id and value. */
    private static final int STORED_ENTRY_BYTES = 72;

    /** The size of a new table. With a short period, most tables have few entries. */
    static final int FIRST_BYTES = 640;

    private final ByteSink arena = new ByteSink(256);
    private int[] table = new int[16];
    private int[] starts = new int[table.length + 1];
    private int[] hashes = new int[table.length / 2];
    private int count;
    private int writtenCount;
    private int writtenBytes;
    private long endMs;
    private boolean isComplete;

    /**
     * Removes all entries, and keeps the memory for another period.
     *
     * @param isNew true if the store has no entries of that period
     */
    PendingIds begin(long ofEndMs, boolean isNew) {
        Arrays.fill(table, 0);
        arena.clear();
        count = 0;
        writtenCount = 0;
        writtenBytes = 0;
        endMs = ofEndMs;
        isComplete = isNew;
        return this;
    }

    long endMs() {
        return endMs;
    }

    /** Returns true if the store has no further entries of the period. */
    boolean isComplete() {
        return isComplete;
    }

    static int hash(byte[] id) {
        return KeyBytes.hash(id, 0, id.length);
    }

    /** Returns a copy of the value of an id, or null. */
    byte @Nullable [] get(byte[] id, int hash) {
        int entry = table[probe(id, hash)];
        int index = (entry & (table.length - 1)) - 1;
        return index < 0 ? null : Arrays.copyOfRange(arena.array(), starts[2 * index + 1], starts[2 * index + 2]);
    }

    /** Sets the value of an id. An earlier value stays in the arena. */
    void put(byte[] id, int hash, byte[] value) {
        if (count == hashes.length) {
            grow();
        }
        table[probe(id, hash)] = (hash & -table.length) | (count + 1);
        hashes[count] = hash;
        arena.write(id, 0, id.length);
        starts[2 * count + 1] = arena.size();
        arena.write(value, 0, value.length);
        starts[2 * ++count] = arena.size();
    }

    /** Returns the place in the table that has an id, or else the free place for it. */
    private int probe(byte[] id, int hash) {
        int mask = table.length - 1;
        int place = hash & mask;
        while (table[place] != 0 && !(((table[place] ^ hash) & ~mask) == 0 && isId((table[place] & mask) - 1, id))) {
            place = (place + 1) & mask;
        }
        return place;
    }

    private boolean isId(int index, byte[] id) {
        return Arrays.equals(arena.array(), starts[2 * index], starts[2 * index + 1], id, 0, id.length);
    }

    private void grow() {
        table = new int[4 * table.length];
        starts = Arrays.copyOf(starts, table.length + 1);
        hashes = Arrays.copyOf(hashes, table.length / 2);
        int mask = table.length - 1;
        // A lookup finds the first of several entries of an id, so the latest is added first.
        for (int index = count - 1; index >= 0; index--) {
            int place = hashes[index] & mask;
            while (table[place] != 0) {
                place = (place + 1) & mask;
            }
            table[place] = (hashes[index] & ~mask) | (index + 1);
        }
    }

    /** Returns about the size that the entries since the last {@link #writeTo} will have in the cache of a store. */
    long unwrittenBytes() {
        return arena.size() - writtenBytes + (long) (count - writtenCount) * STORED_ENTRY_BYTES;
    }

    long heapBytes() {
        return FIRST_BYTES
                + arena.array().length
                + (long) Integer.BYTES * (table.length + starts.length + hashes.length);
    }

    /** Puts the new entries into a store, in the order in which they were added. */
    void writeTo(RawWindowStore store) {
        byte[] bytes = arena.array();
        for (int at = 2 * writtenCount; at < 2 * count; at += 2) {
            int valueAt = starts[at + 1];
            store.put(bytes, starts[at], valueAt - starts[at], endMs, bytes, valueAt, starts[at + 2] - valueAt);
        }
        writtenCount = count;
        writtenBytes = arena.size();
    }

    /** Returns false if the table is much larger than its entries need. */
    boolean isDense() {
        return count >= table.length / 16;
    }
}
