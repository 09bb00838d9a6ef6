package io.splashdam.state;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * The entries of a store that are on the heap. These are entries that have changed since the last commit (dirty),
 * entries that are not in the backend yet (unwritten, which includes the dirty ones), and recently used entries.
 *
 * <p>Only the task's thread changes the entries. It holds the lock of this object while it does, and reads without it.
 * Other threads hold the lock while they read; see {@link RawStore#read}. The marks of recent use, and the lists
 * of dirty and unknown slots, are not for them.
 *
 * <p>The hash table uses open addressing, and its keys and values are slices of one byte
 * array. An entry keeps its slot until {@link #trim} or {@link #retain}. Entries are dropped by copying the remaining ones, so there is no
 * fragmentation.
 *
 * <pre>
 *   table    [ hash | slot+1 ]   linear probing; 0 is free
 *   fields   keyAt keyLength valueAt valueLength valueCapacity marks beforeAt beforeLength   for each slot
 *   arena    ..key bytes, value bytes..key bytes, value bytes..
 * </pre>
 *
 * <p>The last two fields of a slot locate its last committed value.
 */
final class StoreCache {
    /** The value length of a key that has no value. */
    static final int ABSENT = -1;

    /** The value length of a key that has not been looked up in the backend yet. */
    static final int UNKNOWN = -2;

    private static final int DIRTY = 1;
    private static final int RECENTLY_USED = 2;
    private static final int UNWRITTEN = 4;
    // The higher bits of the marks contain the capacity that is reserved for the committed value.
    private static final int BEFORE_CAPACITY_SHIFT = 4;

    /**
     * Each slot has eight adjacent fields, so that an access usually touches only one cache line (StoreCountBenchmark).
     */
    private static final int SLOT_SHIFT = 3;

    private static final int KEY_AT = 0;
    private static final int KEY_LENGTH = 1;
    private static final int VALUE_AT = 2;
    private static final int VALUE_LENGTH = 3;
    private static final int VALUE_CAPACITY = 4;
    private static final int MARKS = 5;
    private static final int BEFORE_AT = 6;
    private static final int BEFORE_LENGTH = 7;

    private static final int FIRST_SLOTS = 1024;
    private static final int FIRST_ARENA_BYTES = 64 * 1024;

    private static final int MAX_USUAL_VALUE_CAPACITY = 64;

    /** The size of an entry without its key and value: its share of the table and of the fields. */
    private static final int ENTRY_BYTES = (Integer.BYTES << SLOT_SHIFT) + 2 * Long.BYTES + Integer.BYTES;

    /** So many entries are read ahead at a time. They fit into the first-level cache of a processor. */
    private static final int READ_AHEAD_ENTRIES = 128;

    /** So many bytes of a value are read ahead: a timestamp and a number. */
    private static final int READ_AHEAD_VALUE_BYTES = 16;

    private long[] table;
    private int[] fields;
    private int slots;

    private byte[] arena;
    private int used;

    /** The capacity reserved after a new key for its value. Most values are as long as the last one that was moved. */
    private int usualValueCapacity;

    /** The capacity of the largest value that has been on the heap, or 0 if there has been none. */
    private int maxValueCapacity;

    private int[] dirty = new int[FIRST_SLOTS];
    private int dirtyCount;
    private int[] unwritten = new int[FIRST_SLOTS];
    private int unwrittenCount;
    private long dirtyBytes;
    private long unwrittenBytes;
    private boolean keepsCommittedValues;
    private int[] unknown = new int[64];
    private int unknownCount;

    // The slots that are likely to be asked for next, in this order. Each is only a guess, whose key is compared.
    private int[] expected = {};
    private int expectedCount;
    private int nextExpected;

    /** The sum of what has been read ahead. Without it, the compiler would remove these reads. */
    @SuppressWarnings("UnusedVariable")
    private int readAheadSum;

    StoreCache() {
        this(2 * FIRST_SLOTS, FIRST_SLOTS << SLOT_SHIFT, FIRST_ARENA_BYTES);
    }

    /** Returns an instance that is likely to get few entries. */
    static StoreCache smallest() {
        return new StoreCache(4, 1 << SLOT_SHIFT, 0);
    }

    private StoreCache(int tableSize, int fieldCount, int arenaBytes) {
        table = new long[tableSize];
        fields = new int[fieldCount];
        arena = new byte[arenaBytes];
    }

    /**
     * Returns the slot of a key. The value of a new slot is {@link #UNKNOWN} until it is loaded; see {@link
     * #unknownSlot}.
     */
    int slot(byte[] bytes, int at, int length) {
        int guess = nextExpected < expectedCount ? expected[nextExpected++] : slots;
        if (guess < slots && isKey(guess, bytes, at, length)) {
            fields[(guess << SLOT_SHIFT) + MARKS] |= RECENTLY_USED;
            return guess;
        }
        return slot(KeyBytes.hash(bytes, at, length), bytes, at, length);
    }

    /** Implements {@link RawStore#readAhead}. */
    void expect(byte[] bytes, int[] at, int[] lengths, int from, int to) {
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
    int find(byte[] bytes, int at, int length) {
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

    boolean hasUnknown() {
        return unknownCount > 0;
    }

    /**
     * Returns the number of slots that must be loaded. Slots that were written in the meantime are excluded.
     *
     * @param mayExist returns false for a slot whose key is not in the backend. It becomes {@link #ABSENT}
     */
    synchronized int stillUnknown(IntPredicate mayExist) {
        int kept = 0;
        for (int i = 0; i < unknownCount; i++) {
            int slot = unknown[i];
            if (valueLength(slot) == UNKNOWN && mayExist.test(slot)) {
                unknown[kept++] = slot;
            } else if (valueLength(slot) == UNKNOWN) {
                fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = ABSENT;
            }
        }
        unknownCount = kept;
        return kept;
    }

    int unknownSlot(int index) {
        return unknown[index];
    }

    void clearUnknown() {
        unknownCount = 0;
    }

    /** Sets the value of a slot that has been loaded from the backend. */
    synchronized void fill(int slot, byte[] value) {
        ensureValueCapacity(slot, value.length);
        System.arraycopy(value, 0, arena, fields[(slot << SLOT_SHIFT) + VALUE_AT], value.length);
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = value.length;
    }

    synchronized void fillAbsent(int slot) {
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = ABSENT;
    }

    /** Sets the value of a slot and marks it as dirty. The caller holds the lock. */
    void put(int slot, byte[] bytes, int at, int length) {
        int to = reserve(slot, length);
        System.arraycopy(bytes, at, arena, to, length);
    }

    /**
     * Sets the length of a slot's value and marks it as dirty. Returns the position in {@link #arena} at which the
     * value must be written, without releasing the lock in between.
     */
    int reserve(int slot, int length) {
        markDirty(slot);
        ensureValueCapacity(slot, length);
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = length;
        return fields[(slot << SLOT_SHIFT) + VALUE_AT];
    }

    /** The caller holds the lock. */
    void delete(int slot) {
        markDirty(slot);
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = ABSENT;
    }

    /** Keeps the committed value of each changed slot from now on; see {@link #committedValue}. */
    void keepCommittedValues() {
        keepsCommittedValues = true;
    }

    /** Returns the length of a dirty slot's committed value, {@link #ABSENT} or {@link #UNKNOWN}. */
    int committedLength(int slot) {
        return fields[(slot << SLOT_SHIFT) + BEFORE_LENGTH];
    }

    /** Returns the committed value of a dirty slot. */
    byte[] committedValue(int slot) {
        int at = fields[(slot << SLOT_SHIFT) + BEFORE_AT];
        return Arrays.copyOfRange(arena, at, at + committedLength(slot));
    }

    private void saveCommittedValue(int slot) {
        int fieldsAt = slot << SLOT_SHIFT;
        int length = fields[fieldsAt + VALUE_LENGTH];
        fields[fieldsAt + BEFORE_LENGTH] = length;
        if (!keepsCommittedValues || length < 0) {
            return;
        }
        if (fields[fieldsAt + MARKS] >>> BEFORE_CAPACITY_SHIFT < length) {
            int alignedBytes = (length + 7) & ~7;
            fields[fieldsAt + BEFORE_AT] = allocate(alignedBytes);
            fields[fieldsAt + MARKS] =
                    alignedBytes << BEFORE_CAPACITY_SHIFT | fields[fieldsAt + MARKS] & (1 << BEFORE_CAPACITY_SHIFT) - 1;
        }
        System.arraycopy(arena, fields[fieldsAt + VALUE_AT], arena, fields[fieldsAt + BEFORE_AT], length);
    }

    boolean isDirty(int slot) {
        return (fields[(slot << SLOT_SHIFT) + MARKS] & DIRTY) != 0;
    }

    private void ensureValueCapacity(int slot, int length) {
        int fieldsAt = slot << SLOT_SHIFT;
        int present = fields[fieldsAt + VALUE_CAPACITY];
        if (present < length) {
            int alignedBytes = (length + 7) & ~7;
            if (fields[fieldsAt + VALUE_AT] + present == used) {
                // The value is the last one in the arena, so it can grow in place.
                allocate(alignedBytes - present);
            } else {
                fields[fieldsAt + VALUE_AT] = allocate(alignedBytes);
            }
            fields[fieldsAt + VALUE_CAPACITY] = alignedBytes;
            if (isDirty(slot)) {
                dirtyBytes += alignedBytes - present;
                unwrittenBytes += alignedBytes - present;
            }
            usualValueCapacity = Math.min(alignedBytes, MAX_USUAL_VALUE_CAPACITY);
            maxValueCapacity = Math.max(maxValueCapacity, alignedBytes);
        }
    }

    /** Returns how many values fit into a size, judging by the largest one so far. Returns 0 before the first. */
    int valuesIn(long bytes) {
        return maxValueCapacity == 0 ? 0 : (int) Math.min(Integer.MAX_VALUE, bytes / maxValueCapacity);
    }

    private void markDirty(int slot) {
        if ((fields[(slot << SLOT_SHIFT) + MARKS] & DIRTY) == 0) {
            saveCommittedValue(slot);
            int marks = fields[(slot << SLOT_SHIFT) + MARKS];
            fields[(slot << SLOT_SHIFT) + MARKS] = marks | DIRTY | UNWRITTEN;
            if (dirtyCount == dirty.length) {
                dirty = Arrays.copyOf(dirty, dirtyCount * 2);
            }
            dirty[dirtyCount++] = slot;
            dirtyBytes += entryBytes(slot);
            if ((marks & UNWRITTEN) == 0) {
                addUnwritten(slot);
            }
        }
    }

    private void addUnwritten(int slot) {
        if (unwrittenCount == unwritten.length) {
            unwritten = Arrays.copyOf(unwritten, unwrittenCount * 2);
        }
        unwritten[unwrittenCount++] = slot;
        unwrittenBytes += entryBytes(slot);
    }

    private int entryBytes(int slot) {
        return ENTRY_BYTES + keyLength(slot) + fields[(slot << SLOT_SHIFT) + VALUE_CAPACITY];
    }

    byte[] arena() {
        return arena;
    }

    int keyAt(int slot) {
        return fields[(slot << SLOT_SHIFT) + KEY_AT];
    }

    int keyLength(int slot) {
        return fields[(slot << SLOT_SHIFT) + KEY_LENGTH];
    }

    int valueAt(int slot) {
        return fields[(slot << SLOT_SHIFT) + VALUE_AT];
    }

    /** Returns the length of a slot's value, {@link #ABSENT} or {@link #UNKNOWN}. */
    int valueLength(int slot) {
        return fields[(slot << SLOT_SHIFT) + VALUE_LENGTH];
    }

    byte[] key(int slot) {
        return Arrays.copyOfRange(
                arena,
                fields[(slot << SLOT_SHIFT) + KEY_AT],
                fields[(slot << SLOT_SHIFT) + KEY_AT] + fields[(slot << SLOT_SHIFT) + KEY_LENGTH]);
    }

    byte[] value(int slot) {
        return Arrays.copyOfRange(
                arena,
                fields[(slot << SLOT_SHIFT) + VALUE_AT],
                fields[(slot << SLOT_SHIFT) + VALUE_AT] + fields[(slot << SLOT_SHIFT) + VALUE_LENGTH]);
    }

    int dirtyCount() {
        return dirtyCount;
    }

    /** Returns a dirty slot. Callers go through them in order, so the next ones are read ahead. */
    int dirtySlot(int index) {
        prefetch(dirty, index, dirtyCount);
        return dirty[index];
    }

    void prefetch(int[] of, int index, int count) {
        if (index % READ_AHEAD_ENTRIES == 0) {
            readAhead(of, index, Math.min(count, index + READ_AHEAD_ENTRIES));
        }
    }

    /**
     * Marks all entries as committed. Those that are not in the backend yet remain {@linkplain #unwrittenSlot
     * unwritten}.
     */
    synchronized void clearDirty() {
        for (int i = 0; i < dirtyCount; i++) {
            fields[(dirty[i] << SLOT_SHIFT) + MARKS] &= ~DIRTY;
        }
        dirtyCount = 0;
        dirtyBytes = 0;
    }

    int unwrittenCount() {
        return unwrittenCount;
    }

    int unwrittenSlot(int index) {
        return unwritten[index];
    }

    /** Adds the value of a slot, or its deletion, to a write. */
    void addTo(StateWrite write, int store, int slot) {
        if (valueLength(slot) < 0) {
            write.delete(store, arena, keyAt(slot), keyLength(slot));
        } else {
            write.put(store, arena, keyAt(slot), keyLength(slot), arena, valueAt(slot), valueLength(slot));
        }
    }

    /** Marks all entries as written to the backend. No entry may be dirty. */
    synchronized void clearUnwritten() {
        for (int i = 0; i < unwrittenCount; i++) {
            fields[(unwritten[i] << SLOT_SHIFT) + MARKS] &= ~UNWRITTEN;
        }
        unwrittenCount = 0;
        unwrittenBytes = 0;
    }

    long dirtyBytes() {
        return dirtyBytes;
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    int count() {
        return slots;
    }

    /** Returns the size of the large arrays, including their unused parts. */
    long allocatedBytes() {
        return arena.length + (long) fields.length * Integer.BYTES + (long) table.length * Long.BYTES;
    }

    long sizeBytes() {
        return used + (long) slots * ENTRY_BYTES;
    }

    /** Removes all entries, including dirty ones. */
    synchronized void clear() {
        Arrays.fill(table, 0L);
        slots = 0;
        used = 0;
        dirtyCount = 0;
        dirtyBytes = 0;
        unwrittenCount = 0;
        unwrittenBytes = 0;
        unknownCount = 0;
    }

    /**
     * Drops entries that have not been used since the last call. If the others exceed half of {@code maxBytes}, the
     * oldest of them are dropped as well. All slots become invalid. No entry may be unwritten or unknown.
     */
    synchronized void trim(long maxBytes) {
        if (unwrittenCount > 0 || unknownCount > 0) {
            throw new IllegalStateException("Expected nothing unwritten or unknown before a trim, but found "
                    + unwrittenCount + " unwritten and " + unknownCount + " unknown entries");
        }
        BitSet needed = new BitSet(slots);
        int first = slots;
        int keptCount = 0;
        int keptBytes = 0;
        while (first > 0 && keptBytes + (long) keptCount * ENTRY_BYTES < maxBytes / 2) {
            if (isRecentlyUsed(--first)) {
                needed.set(first);
                keptCount++;
                keptBytes += keyLength(first) + neededCapacity(first);
            }
        }
        keep(needed, keptBytes, maxBytes);
    }

    /**
     * Drops the entries that are not needed, even if they are unwritten, but only if the others have at most {@code
     * maxLeftBytes}. All slots then become invalid. No entry may be dirty or unknown.
     *
     * @return false if nothing has been dropped
     */
    synchronized boolean retain(IntPredicate isNeeded, long maxLeftBytes, long maxBytes) {
        BitSet needed = new BitSet(slots);
        long keptBytes = 0;
        for (int slot = 0; slot < slots; slot++) {
            if (isNeeded.test(slot)) {
                needed.set(slot);
                keptBytes += keyLength(slot) + neededCapacity(slot);
            }
        }
        if (keptBytes + (long) needed.cardinality() * ENTRY_BYTES > maxLeftBytes) {
            return false;
        }
        keep(needed, (int) keptBytes, maxBytes);
        return true;
    }

    private void keep(BitSet needed, int keptBytes, long maxBytes) {
        byte[] kept = new byte[keptBytes];
        move(needed, kept);
        if (allocatedBytes() > 2 * Math.max(FIRST_ARENA_BYTES, maxBytes)) {
            shrinkTo(kept);
        } else {
            // New arrays for each trim would make the collector enlarge the heap.
            System.arraycopy(kept, 0, arena, 0, used);
            Arrays.fill(table, 0L);
        }
        unwrittenCount = 0;
        unwrittenBytes = 0;
        for (int slot = 0; slot < slots; slot++) {
            addToTable((long) KeyBytes.hash(arena, keyAt(slot), keyLength(slot)) << 32 | (slot + 1));
            if (isUnwritten(slot)) {
                addUnwritten(slot);
            }
        }
    }

    boolean isUnwritten(int slot) {
        return (fields[(slot << SLOT_SHIFT) + MARKS] & UNWRITTEN) != 0;
    }

    private boolean isRecentlyUsed(int slot) {
        return (fields[(slot << SLOT_SHIFT) + MARKS] & RECENTLY_USED) != 0;
    }

    private int neededCapacity(int slot) {
        return (Math.max(0, valueLength(slot)) + 7) & ~7;
    }

    /** Gives the lowest slots to the needed entries, and copies their bytes. */
    private void move(BitSet needed, byte[] into) {
        int end = slots;
        slots = 0;
        used = 0;
        for (int slot = 0; slot < end; slot++) {
            if (needed.get(slot)) {
                int valueAt = used + keyLength(slot);
                System.arraycopy(arena, keyAt(slot), into, used, keyLength(slot));
                System.arraycopy(arena, valueAt(slot), into, valueAt, Math.max(0, valueLength(slot)));
                int fieldsAt = slots++ << SLOT_SHIFT;
                fields[fieldsAt + KEY_AT] = used;
                fields[fieldsAt + KEY_LENGTH] = keyLength(slot);
                fields[fieldsAt + VALUE_AT] = valueAt;
                fields[fieldsAt + VALUE_LENGTH] = valueLength(slot);
                fields[fieldsAt + VALUE_CAPACITY] = neededCapacity(slot);
                fields[fieldsAt + MARKS] = isUnwritten(slot) ? UNWRITTEN : 0;
                fields[fieldsAt + BEFORE_AT] = 0;
                used = valueAt + neededCapacity(slot);
            }
        }
    }

    private void shrinkTo(byte[] kept) {
        arena = kept;
        fields = Arrays.copyOf(fields, slots << SLOT_SHIFT);
        table = new long[4 * Integer.highestOneBit(slots + 1)];
        dirty = new int[FIRST_SLOTS];
        unwritten = new int[FIRST_SLOTS];
    }

    private int allocate(int bytes) {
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

    private void addToTable(long entry) {
        int mask = table.length - 1;
        int probe = (int) (entry >>> 32) & mask;
        while (table[probe] != 0) {
            probe = (probe + 1) & mask;
        }
        table[probe] = entry;
    }
}
