package io.splashdam.state.cache;

import io.splashdam.state.StateException;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Finds the slot of a key in a hash table with open addressing. Keys and values are slices of one byte array.
 *
 * <p>{@link StoreCache} adds the changes and the eviction, and describes the threads. It is a subclass, so that an
 * access needs no further indirection.
 *
 * <pre>
 *   table    [ hash | slot+1 ]   linear probing; 0 is free
 *   fields   keyAt keyLength valueAt valueLength valueCapacity marks beforeAt beforeLength   for each slot
 *   arena    ..key bytes, value bytes..key bytes, value bytes..
 * </pre>
 *
 * <p>The last two fields of a slot locate its last committed value.
 */
public abstract sealed class SlotTable permits StoreCache {
    /** The value length of a key that has no value. */
    public static final int ABSENT = -1;

    /** The value length of a key that has not been looked up in the backend yet. */
    public static final int UNKNOWN = -2;

    static final int DIRTY = 1;
    static final int RECENTLY_USED = 2;
    static final int UNWRITTEN = 4;

    /** The backend is known to have no value for the key. A deletion then need not be written. */
    static final int NOT_IN_BACKEND = 8;
    // The higher bits of the marks contain the capacity that is reserved for the committed value.
    static final int BEFORE_CAPACITY_SHIFT = 4;

    /**
     * Each slot has eight adjacent fields, so that an access usually touches only one cache line (StoreCountBenchmark).
     */
    static final int SLOT_SHIFT = 3;

    static final int KEY_AT = 0;
    static final int KEY_LENGTH = 1;
    static final int VALUE_AT = 2;
    static final int VALUE_LENGTH = 3;
    static final int VALUE_CAPACITY = 4;
    static final int MARKS = 5;
    static final int BEFORE_AT = 6;
    static final int BEFORE_LENGTH = 7;

    static final int FIRST_SLOTS = 1024;
    static final int FIRST_ARENA_BYTES = 64 * 1024;

    /** The size of an entry without its key and value: its share of the table and of the fields. */
    static final int ENTRY_BYTES = (Integer.BYTES << SLOT_SHIFT) + 2 * Long.BYTES + Integer.BYTES;

    /** So many entries are read ahead at a time. They fit into the first-level cache of a processor. */
    private static final int READ_AHEAD_ENTRIES = 128;

    /** So many bytes of a value are read ahead: a timestamp and a number. */
    private static final int READ_AHEAD_VALUE_BYTES = 16;

    long[] table;
    int[] fields;
    int slots;

    byte[] arena;
    int used;

    /** The capacity reserved after a new key for its value. Most values are as long as the last one that was moved. */
    int usualValueCapacity;

    private volatile boolean isComplete;
    private int[] unknown = new int[64];
    int unknownCount;

    // The slots that are likely to be asked for next, in this order. Each is only a guess, whose key is compared.
    private int[] expected = {};
    private int expectedCount;
    private int nextExpected;

    /** The sum of what has been read ahead. Without it, the compiler would remove these reads. */
    @SuppressWarnings("UnusedVariable")
    private int readAheadSum;

    SlotTable(int tableSize, int fieldCount, int arenaBytes) {
        table = new long[tableSize];
        fields = new int[fieldCount];
        arena = new byte[arenaBytes];
    }

    /**
     * Returns the slot of a key. The value of a new slot is {@link #UNKNOWN} until it is loaded, unless the table
     * {@linkplain #isComplete is complete}; see {@link #unknownSlot}.
     */
    public int slot(byte[] bytes, int at, int length) {
        int guess = nextExpected < expectedCount ? expected[nextExpected++] : slots;
        if (guess < slots && isKey(guess, bytes, at, length)) {
            fields[(guess << SLOT_SHIFT) + MARKS] |= RECENTLY_USED;
            return guess;
        }
        return slot(KeyBytes.hash(bytes, at, length), bytes, at, length);
    }

    /** Implements {@code RawStore.readAhead}. */
    public void expect(byte[] bytes, int[] at, int[] lengths, int from, int to) {
        if (expected.length < to - from) {
            expected = new int[to - from];
        }
        int[] hashes = expected;
        for (int i = from; i < to; i++) {
            hashes[i - from] = lengths[i] < 0 ? 0 : KeyBytes.hash(bytes, at[i], lengths[i]);
        }
        long sum = 0;
        for (int i = from; i < to; i++) {
            sum += table[hashes[i - from] & table.length - 1];
        }
        readAheadSum = (int) sum;
        nextExpected = 0;
        expectedCount = 0;
        for (int i = from; i < to; i++) {
            if (lengths[i] >= 0) {
                int slot = likelySlot(hashes[i - from], bytes, at[i], lengths[i]);
                expected[expectedCount++] = slot;
            }
        }
        readAhead(expected, 0, expectedCount);
    }

    /** Returns the number of keys of the last {@link #expect}. */
    public int expectedCount() {
        return expectedCount;
    }

    /** Returns the likely slot of one of these keys. */
    public int expectedSlot(int index) {
        return expected[index];
    }

    /** Returns the first slot with the hash of a key, or a new one. Comparing the keys would wait for memory. */
    private int likelySlot(int hash, byte[] bytes, int at, int length) {
        int mask = table.length - 1;
        int probe = hash & mask;
        while (table[probe] != 0 && (int) (table[probe] >>> 32) != hash) {
            probe = (probe + 1) & mask;
        }
        return table[probe] == 0 ? insert(probe, hash, bytes, at, length) : (int) table[probe] - 1;
    }

    /**
     * Reads the fields, keys and values of some slots, so that they are in the processor's cache when they are used.
     * The reads of each loop are independent of each other, so the processor waits for many of them at the same time
     * (StoreCountBenchmark).
     */
    private void readAhead(int[] of, int from, int end) {
        if (used == 0) {
            return;
        }
        int sum = 0;
        for (int i = from; i < end; i++) {
            sum += fields[(of[i] << SLOT_SHIFT) + KEY_AT] + fields[(of[i] << SLOT_SHIFT) + BEFORE_LENGTH];
        }
        int last = used - 1;
        for (int i = from; i < end; i++) {
            int fieldsAt = of[i] << SLOT_SHIFT;
            sum += arena[Math.min(last, fields[fieldsAt + KEY_AT])]
                    + arena[(int) Math.min(last, fields[fieldsAt + VALUE_AT] + READ_AHEAD_VALUE_BYTES - 1L)];
        }
        readAheadSum = sum;
    }

    private int slot(int hash, byte[] bytes, int at, int length) {
        int mask = table.length - 1;
        int probe = hash & mask;
        for (long entry = table[probe]; entry != 0; entry = table[probe]) {
            int slot = (int) entry - 1;
            if ((int) (entry >>> 32) == hash && isKey(slot, bytes, at, length)) {
                fields[(slot << SLOT_SHIFT) + MARKS] |= RECENTLY_USED;
                return slot;
            }
            probe = (probe + 1) & mask;
        }
        return insert(probe, hash, bytes, at, length);
    }

    /** Returns the slot of a key, or -1 if it has none. Does not create a slot. */
    public int find(byte[] bytes, int at, int length) {
        int hash = KeyBytes.hash(bytes, at, length);
        int mask = table.length - 1;
        int probe = hash & mask;
        for (long entry = table[probe]; entry != 0; entry = table[probe]) {
            int slot = (int) entry - 1;
            if ((int) (entry >>> 32) == hash && isKey(slot, bytes, at, length)) {
                return slot;
            }
            probe = (probe + 1) & mask;
        }
        return -1;
    }

    private boolean isKey(int slot, byte[] bytes, int at, int length) {
        int fieldsAt = slot << SLOT_SHIFT;
        int from = fields[fieldsAt + KEY_AT];
        return fields[fieldsAt + KEY_LENGTH] == length && KeyBytes.areEqual(arena, from, bytes, at, length);
    }

    private synchronized int insert(int probe, int hash, byte[] bytes, int at, int length) {
        int slot = newSlot(bytes, at, length);
        table[probe] = (long) hash << 32 | (slot + 1);
        if (slots * 2 > table.length) {
            growTable();
        }
        if (isComplete) {
            setAbsent(slot);
            return slot;
        }
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = UNKNOWN;
        if (unknownCount == unknown.length) {
            unknown = Arrays.copyOf(unknown, unknownCount * 2);
        }
        unknown[unknownCount++] = slot;
        return slot;
    }

    private int newSlot(byte[] bytes, int at, int length) {
        if ((slots << SLOT_SHIFT) == fields.length) {
            fields = Arrays.copyOf(fields, (slots + slots / 2 + 1) << SLOT_SHIFT);
        }
        int slot = slots++;
        int from = allocate(length + usualValueCapacity);
        System.arraycopy(bytes, at, arena, from, length);
        fields[(slot << SLOT_SHIFT) + KEY_AT] = from;
        fields[(slot << SLOT_SHIFT) + KEY_LENGTH] = length;
        fields[(slot << SLOT_SHIFT) + VALUE_AT] = from + length;
        fields[(slot << SLOT_SHIFT) + VALUE_CAPACITY] = usualValueCapacity;
        fields[(slot << SLOT_SHIFT) + MARKS] = RECENTLY_USED;
        return slot;
    }

    /** Records that the backend has no value for a slot that was unknown. */
    void setAbsent(int slot) {
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = ABSENT;
        fields[(slot << SLOT_SHIFT) + MARKS] |= NOT_IN_BACKEND;
    }

    /** Returns true while each key that has a value has a slot. May be called by any thread. */
    public boolean isComplete() {
        return isComplete;
    }

    public void setComplete(boolean isOn) {
        isComplete = isOn;
    }

    public boolean hasUnknown() {
        return unknownCount > 0;
    }

    /**
     * Returns the number of slots that must be loaded. Slots that were written in the meantime are excluded.
     *
     * @param mayExist returns false for a slot whose key is not in the backend. It becomes {@link #ABSENT}
     */
    public synchronized int stillUnknown(IntPredicate mayExist) {
        int kept = 0;
        for (int i = 0; i < unknownCount; i++) {
            int slot = unknown[i];
            if (valueLength(slot) == UNKNOWN && mayExist.test(slot)) {
                unknown[kept++] = slot;
            } else if (valueLength(slot) == UNKNOWN) {
                setAbsent(slot);
            }
        }
        unknownCount = kept;
        return kept;
    }

    public int unknownSlot(int index) {
        return unknown[index];
    }

    public void clearUnknown() {
        unknownCount = 0;
    }

    public byte[] arena() {
        return arena;
    }

    public int keyAt(int slot) {
        return fields[(slot << SLOT_SHIFT) + KEY_AT];
    }

    public int keyLength(int slot) {
        return fields[(slot << SLOT_SHIFT) + KEY_LENGTH];
    }

    public int valueAt(int slot) {
        return fields[(slot << SLOT_SHIFT) + VALUE_AT];
    }

    /** Returns the length of a slot's value, {@link #ABSENT} or {@link #UNKNOWN}. */
    public int valueLength(int slot) {
        return fields[(slot << SLOT_SHIFT) + VALUE_LENGTH];
    }

    public byte[] key(int slot) {
        return Arrays.copyOfRange(
                arena,
                fields[(slot << SLOT_SHIFT) + KEY_AT],
                fields[(slot << SLOT_SHIFT) + KEY_AT] + fields[(slot << SLOT_SHIFT) + KEY_LENGTH]);
    }

    public byte[] value(int slot) {
        return Arrays.copyOfRange(
                arena,
                fields[(slot << SLOT_SHIFT) + VALUE_AT],
                fields[(slot << SLOT_SHIFT) + VALUE_AT] + fields[(slot << SLOT_SHIFT) + VALUE_LENGTH]);
    }

    public void prefetch(int[] of, int index, int count) {
        if (index % READ_AHEAD_ENTRIES == 0) {
            readAhead(of, index, Math.min(count, index + READ_AHEAD_ENTRIES));
        }
    }

    public int count() {
        return slots;
    }

    /** Returns the size of the large arrays, including their unused parts. */
    long allocatedBytes() {
        return arena.length + (long) fields.length * Integer.BYTES + (long) table.length * Long.BYTES;
    }

    public long sizeBytes() {
        return used + (long) slots * ENTRY_BYTES;
    }

    int allocate(int bytes) {
        int at = used;
        long end = (long) at + bytes;
        if (end > arena.length) {
            long size = Math.min(Integer.MAX_VALUE - 8L, Math.max(end, 3L * arena.length / 2));
            if (end > size) {
                throw new StateException("A store contains more than 2 GiB of uncommitted entries. Reduce"
                        + " statestore.cache.max.bytes or commit.interval.ms to commit earlier");
            }
            arena = Arrays.copyOf(arena, (int) size);
        }
        used = (int) end;
        return at;
    }

    private void growTable() {
        long[] old = table;
        table = new long[old.length * 2];
        for (long entry : old) {
            if (entry != 0) {
                addToTable(entry);
            }
        }
    }

    void addToTable(long entry) {
        int mask = table.length - 1;
        int probe = (int) (entry >>> 32) & mask;
        while (table[probe] != 0) {
            probe = (probe + 1) & mask;
        }
        table[probe] = entry;
    }
}
