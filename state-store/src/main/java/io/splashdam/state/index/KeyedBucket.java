package io.splashdam.state.index;

import java.util.Arrays;

/**
 * A bucket that keeps the keys, so that entries can be removed.
 *
 * <pre>
 *   table   key+1, linear probing; 0 is free
 *   key     keyAt keyLength hash head          entry   time second next       linked list of a key's entries, latest addition first
 * </pre>
 */
final class KeyedBucket implements TimeBucket {
    private static final int KEY_SHIFT = 2;
    private static final int KEY_LENGTH = 1;
    private static final int HASH = 2;
    private static final int HEAD = 3;
    private static final int END = -1;

    /** The size of a key without its bytes, including its share of the table. */
    private static final int KEY_BYTES = (Integer.BYTES << KEY_SHIFT) + 2 * Integer.BYTES;

    private static final int ENTRY_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private long number;
    private int[] table = new int[32];
    private int[] keys = new int[16 << KEY_SHIFT];
    private int keyCount;
    private byte[] arena = new byte[256];
    private int used;
    // Contains two elements for each entry: its time and the value that distinguishes entries of the same time.
    private long[] times = new long[32];
    private int[] nexts = new int[16];
    private int entryCount;
    private int free = END;

    @Override
    public long number() {
        return number;
    }

    @Override
    public void begin(long number) {
        this.number = number;
        Arrays.fill(table, 0);
        keyCount = 0;
        used = 0;
        entryCount = 0;
        free = END;
    }

    @Override
    public long sizeBytes() {
        return used + (long) keyCount * KEY_BYTES + (long) entryCount * ENTRY_BYTES;
    }

    @Override
    public void add(int hash, byte[] bytes, int at, int length, long timeMs, long second, boolean isUnique) {
        int key = key(hash, bytes, at, length);
        if (key < 0) {
            key = newKey(hash, bytes, at, length);
        } else if (!isUnique && entry(key, timeMs, second) != END) {
            return;
        }
        int entry = newEntry();
        times[2 * entry] = timeMs;
        times[2 * entry + 1] = second;
        nexts[entry] = keys[(key << KEY_SHIFT) + HEAD];
        keys[(key << KEY_SHIFT) + HEAD] = entry;
    }

    private int newKey(int hash, byte[] bytes, int at, int length) {
        if (keyCount * 2 >= table.length) {
            growTable();
        }
        if ((keyCount << KEY_SHIFT) == keys.length) {
            keys = Arrays.copyOf(keys, 2 * keys.length);
        }
        if (used + length > arena.length) {
            arena = Arrays.copyOf(arena, Math.max(used + length, 2 * arena.length));
        }
        int key = keyCount++;
        System.arraycopy(bytes, at, arena, used, length);
        int fieldsAt = key << KEY_SHIFT;
        keys[fieldsAt] = used;
        keys[fieldsAt + KEY_LENGTH] = length;
        keys[fieldsAt + HASH] = hash;
        keys[fieldsAt + HEAD] = END;
        used += length;
        table[freePlace(hash)] = key + 1;
        return key;
    }

    private int freePlace(int hash) {
        int mask = table.length - 1;
        int probe = hash & mask;
        while (table[probe] != 0) {
            probe = (probe + 1) & mask;
        }
        return probe;
    }

    private void growTable() {
        table = new int[2 * table.length];
        for (int key = 0; key < keyCount; key++) {
            table[freePlace(keys[(key << KEY_SHIFT) + HASH])] = key + 1;
        }
    }

    private int newEntry() {
        if (free != END) {
            int entry = free;
            free = nexts[entry];
            return entry;
        }
        if (entryCount == nexts.length) {
            nexts = Arrays.copyOf(nexts, 2 * entryCount);
            times = Arrays.copyOf(times, 4 * entryCount);
        }
        return entryCount++;
    }

    private int key(int hash, byte[] bytes, int at, int length) {
        int mask = table.length - 1;
        for (int probe = hash & mask; table[probe] != 0; probe = (probe + 1) & mask) {
            int fieldsAt = (table[probe] - 1) << KEY_SHIFT;
            int from = keys[fieldsAt];
            if (keys[fieldsAt + HASH] == hash
                    && keys[fieldsAt + KEY_LENGTH] == length
                    && Arrays.equals(arena, from, from + length, bytes, at, at + length)) {
                return table[probe] - 1;
            }
        }
        return END;
    }

    private int entry(int key, long timeMs, long second) {
        int entry = keys[(key << KEY_SHIFT) + HEAD];
        while (entry != END && (times[2 * entry] != timeMs || times[2 * entry + 1] != second)) {
            entry = nexts[entry];
        }
        return entry;
    }

    void remove(int hash, byte[] bytes, int at, int length, long timeMs, long second) {
        int key = key(hash, bytes, at, length);
        int removed = key < 0 ? END : entry(key, timeMs, second);
        if (removed == END) {
            return;
        }
        int headAt = (key << KEY_SHIFT) + HEAD;
        if (keys[headAt] == removed) {
            keys[headAt] = nexts[removed];
        } else {
            int before = keys[headAt];
            while (nexts[before] != removed) {
                before = nexts[before];
            }
            nexts[before] = nexts[removed];
        }
        nexts[removed] = free;
        free = removed;
    }

    @Override
    public void find(int hash, byte[] bytes, int at, int length, long fromMs, long toMs, SlotList into) {
        int key = key(hash, bytes, at, length);
        if (key < 0) {
            return;
        }
        for (int entry = keys[(key << KEY_SHIFT) + HEAD]; entry != END; entry = nexts[entry]) {
            long timeMs = times[2 * entry];
            if (timeMs >= fromMs && timeMs <= toMs) {
                into.add(END, timeMs, times[2 * entry + 1]);
            }
        }
    }
}
