package io.splashdam.state.cache;

import io.splashdam.state.StateWrite;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * The entries of a store that are on the heap. These are entries that have changed since the last commit (dirty),
 * entries that are not in the backend yet (unwritten, which includes the dirty ones), and recently used entries.
 *
 * <p>Only the task's thread changes the entries. It holds the lock of this object while it does, and reads without it.
 * Other threads hold the lock while they read; see {@code RawStore.read}. The marks of recent use, and the lists
 * of dirty and unknown slots, are not for them.
 *
 * <p>An entry keeps its slot until {@link #trim} or {@link #retain}. Entries are dropped by copying the remaining ones,
 * so there is no fragmentation.
 */
public final class StoreCache extends SlotTable {
    private static final int MAX_USUAL_VALUE_CAPACITY = 64;

    /** The capacity of the largest value that has been on the heap, or 0 if there has been none. */
    private int maxValueCapacity;

    private int[] dirty = new int[FIRST_SLOTS];
    private int dirtyCount;
    private int[] unwritten = new int[FIRST_SLOTS];
    private int unwrittenCount;
    private long dirtyBytes;
    private long unwrittenBytes;
    private boolean keepsCommittedValues;
    private int numbering;
    private boolean hasBeenTrimmed;

    public StoreCache() {
        this(2 * FIRST_SLOTS, FIRST_SLOTS << SLOT_SHIFT, FIRST_ARENA_BYTES);
    }

    /** Returns an instance that is likely to get few entries. */
    public static StoreCache smallest() {
        return new StoreCache(4, 1 << SLOT_SHIFT, 0);
    }

    private StoreCache(int tableSize, int fieldCount, int arenaBytes) {
        super(tableSize, fieldCount, arenaBytes);
    }

    /** Sets the value of a slot that has been loaded from the backend. */
    public synchronized void fill(int slot, byte[] value) {
        ensureValueCapacity(slot, value.length);
        System.arraycopy(value, 0, arena, fields[(slot << SLOT_SHIFT) + VALUE_AT], value.length);
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = value.length;
    }

    public synchronized void fillAbsent(int slot) {
        setAbsent(slot);
    }

    /** Sets the value of a slot and marks it as dirty. The caller holds the lock. */
    public void put(int slot, byte[] bytes, int at, int length) {
        int to = reserve(slot, length);
        System.arraycopy(bytes, at, arena, to, length);
    }

    /**
     * Sets the length of a slot's value and marks it as dirty. Returns the position in {@link #arena} at which the
     * value must be written, without releasing the lock in between.
     */
    public int reserve(int slot, int length) {
        markDirty(slot);
        ensureValueCapacity(slot, length);
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = length;
        return fields[(slot << SLOT_SHIFT) + VALUE_AT];
    }

    /** The caller holds the lock. */
    public void delete(int slot) {
        markDirty(slot);
        fields[(slot << SLOT_SHIFT) + VALUE_LENGTH] = ABSENT;
    }

    /** Keeps the committed value of each changed slot from now on; see {@link #committedValue}. */
    public void keepCommittedValues() {
        keepsCommittedValues = true;
    }

    /** Returns the length of a dirty slot's committed value, {@link #ABSENT} or {@link #UNKNOWN}. */
    public int committedLength(int slot) {
        return fields[(slot << SLOT_SHIFT) + BEFORE_LENGTH];
    }

    /** Returns the committed value of a dirty slot. */
    public byte[] committedValue(int slot) {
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

    public boolean isDirty(int slot) {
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
    public int valuesIn(long bytes) {
        return maxValueCapacity == 0 ? 0 : (int) Math.min(Integer.MAX_VALUE, bytes / maxValueCapacity);
    }

    private void markDirty(int slot) {
        if ((fields[(slot << SLOT_SHIFT) + MARKS] & DIRTY) == 0) {
            saveCommittedValue(slot);
            int marks = fields[(slot << SLOT_SHIFT) + MARKS];
            fields[(slot << SLOT_SHIFT) + MARKS] = marks | DIRTY | UNWRITTEN;
            addDirty(slot);
            if ((marks & UNWRITTEN) == 0) {
                addUnwritten(slot);
            }
        }
    }

    private void addDirty(int slot) {
        if (dirtyCount == dirty.length) {
            dirty = Arrays.copyOf(dirty, dirtyCount * 2);
        }
        dirty[dirtyCount++] = slot;
        dirtyBytes += entryBytes(slot);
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

    public int dirtyCount() {
        return dirtyCount;
    }

    /** Returns a dirty slot. Callers go through them in order, so the next ones are read ahead. */
    public int dirtySlot(int index) {
        prefetch(dirty, index, dirtyCount);
        return dirty[index];
    }

    /**
     * Marks all entries as committed. Those that are not in the backend yet remain {@linkplain #unwrittenSlot
     * unwritten}.
     */
    public synchronized void clearDirty() {
        for (int i = 0; i < dirtyCount; i++) {
            fields[(dirty[i] << SLOT_SHIFT) + MARKS] &= ~DIRTY;
        }
        dirtyCount = 0;
        dirtyBytes = 0;
    }

    public int unwrittenCount() {
        return unwrittenCount;
    }

    public int unwrittenSlot(int index) {
        return unwritten[index];
    }

    /** Adds the value of a slot, or its deletion, to a write. */
    public void addTo(StateWrite write, int store, int slot) {
        if (valueLength(slot) < 0) {
            write.delete(store, arena, keyAt(slot), keyLength(slot));
        } else {
            fields[(slot << SLOT_SHIFT) + MARKS] &= ~NOT_IN_BACKEND;
            write.put(store, arena, keyAt(slot), keyLength(slot), arena, valueAt(slot), valueLength(slot));
        }
    }

    /** Marks all entries as written to the backend. No entry may be dirty. */
    public synchronized void clearUnwritten() {
        for (int i = 0; i < unwrittenCount; i++) {
            int marksAt = (unwritten[i] << SLOT_SHIFT) + MARKS;
            fields[marksAt] = fields[marksAt] & ~UNWRITTEN | (valueLength(unwritten[i]) < 0 ? NOT_IN_BACKEND : 0);
        }
        unwrittenCount = 0;
        unwrittenBytes = 0;
    }

    public long dirtyBytes() {
        return dirtyBytes;
    }

    public long unwrittenBytes() {
        return unwrittenBytes;
    }

    /** Removes all entries, including dirty ones. */
    public synchronized void clear() {
        numbering++;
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
    public synchronized void trim(long maxBytes) {
        if (unwrittenCount > 0 || unknownCount > 0) {
            throw new IllegalStateException("Expected nothing unwritten or unknown before a trim, but found "
                    + unwrittenCount + " unwritten and " + unknownCount + " unknown entries");
        }
        hasBeenTrimmed = true;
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
     * Drops the entries that are not needed, even if they are dirty, but only if the others have at most {@code
     * maxLeftBytes}. All slots then become invalid. No entry may be unknown, and none may be dirty if committed
     * values are kept.
     *
     * @return false if nothing has been dropped
     */
    public synchronized boolean retain(IntPredicate isNeeded, long maxLeftBytes, long maxBytes) {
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
        numbering++;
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
        dirtyCount = 0;
        dirtyBytes = 0;
        for (int slot = 0; slot < slots; slot++) {
            addToTable((long) KeyBytes.hash(arena, keyAt(slot), keyLength(slot)) << 32 | (slot + 1));
            if (isDirty(slot)) {
                addDirty(slot);
            }
            if (isUnwritten(slot)) {
                addUnwritten(slot);
            }
        }
    }

    public boolean isUnwritten(int slot) {
        return (fields[(slot << SLOT_SHIFT) + MARKS] & UNWRITTEN) != 0;
    }

    /** Returns false if the backend is known to have no value for the key of a slot. */
    public boolean mayBeInBackend(int slot) {
        return (fields[(slot << SLOT_SHIFT) + MARKS] & NOT_IN_BACKEND) == 0;
    }

    /** Returns a number that changes when slots become invalid. */
    public int numbering() {
        return numbering;
    }

    public boolean hasBeenTrimmed() {
        return hasBeenTrimmed;
    }

    public void markUsed(int slot) {
        fields[(slot << SLOT_SHIFT) + MARKS] |= RECENTLY_USED;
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
                fields[fieldsAt + MARKS] = fields[(slot << SLOT_SHIFT) + MARKS] & (DIRTY | UNWRITTEN | NOT_IN_BACKEND);
                fields[fieldsAt + BEFORE_AT] = 0;
                fields[fieldsAt + BEFORE_LENGTH] = committedLength(slot);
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
}
