package io.splashdam.streams.engine.operator.table;

import static java.util.Objects.requireNonNull;

import io.splashdam.state.ByteSink;
import io.splashdam.state.ObjectSizes;
import io.splashdam.state.StoreShape;
import io.splashdam.state.cache.CacheLimit;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.RowSerde;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the entries of one group of a {@link Ranking} at a time. They stay objects, and reach the
 * store at the commit, unless their window expires before (docs/internals/design/operators.md). Owned by the task's thread.
 *
 * <pre>
 *   length:4 group 0           ─►  size:4 run:8 checksum:4 [ the last row of the top, if the top is full ]
 *   length:4 group 1 index:4   ─►  row, as {@link RowSerde} writes it
 *   length:4 group 2 row key   ─►  index:4
 * </pre>
 */
final class RankingStore {
    /** The index of a row that the group does not have. */
    static final int ABSENT = -1;

    private static final byte SUMMARY = 0;
    private static final byte ROW = 1;
    private static final byte INDEX = 2;

    /** Rows are in pages, because only a few rows of a large group may be on the heap. */
    private static final int PAGE_ROWS = 64;

    // The likely sizes on the heap, without keys and rows.
    private static final int GROUP_BYTES = 320;
    private static final int PAGE_BYTES = 16 + PAGE_ROWS * Integer.BYTES;
    private static final int ENTRY_BYTES = 96;

    private static final Entry[] NO_PAGE = {};

    private final RawStore store;

    /** Null unless the groups have windows. */
    private final @Nullable RawWindowStore windows;

    private final Codec<?> rowCodec;
    private final CacheLimit limit;
    private final ByteSink bytes = new ByteSink(64);

    /** The groups by their window and key, in the order of their first use. */
    private final Map<BytesKey, Group> groups = new LinkedHashMap<>();

    private final Set<Group> changedGroups = new LinkedHashSet<>();
    private Group group = new Group(new byte[0], 0);
    private long heapBytes;
    private long changedBytes;
    private int entryCount;
    private boolean isFlushDue;

    /**
     * Describes a group.
     *
     * @param run identifies the run that has last checked the order of the rows
     * @param last the last row of the top, if the top is full
     */
    record Summary(
            int size, long run, int checksumOfTop, @Nullable RankedRow last) {}

    private static final class Group {
        final byte[] key;
        final long startMs;
        final Entry summary = new Entry(null);
        final Map<BytesKey, Entry> indexes = new HashMap<>();
        final List<Entry> changed = new ArrayList<>();

        Entry[][] rows = {};

        /** False if the store has no entries that the group lacks. */
        boolean needsLookups;

        boolean isInStore;
        int entryCount;
        long heapBytes;
        long changedBytes;

        Group(byte[] key, long startMs) {
            this.key = key;
            this.startMs = startMs;
        }
    }

    /** Has the summary without a key, the {@link RankedRow} of an index, or the index of a {@link BytesKey}. */
    private static final class Entry {
        final @Nullable Object key;

        @Nullable
        Object value;

        int rowBytes;
        boolean isChanged;

        Entry(@Nullable Object key) {
            this.key = key;
        }
    }

    RankingStore(RawStore store, Codec<?> rowCodec) {
        this.store = store;
        this.rowCodec = rowCodec;
        this.limit = store.limitOfDerivedCache();
        this.windows = store.spec().shape().kind() == StoreShape.Kind.WINDOW ? new RawWindowStore(store) : null;
        if (windows != null) {
            // The rows expire by the time of their operator only.
            windows.useWatermarks();
        }
    }

    /** Implements {@link Ranking#closeBefore}. */
    boolean closeBefore(long firstOpenMs) {
        RawWindowStore rows = requireNonNull(windows);
        if (firstOpenMs <= rows.streamTimeMs()) {
            return false;
        }
        long firstKeptMs = firstOpenMs - store.spec().shape().retentionMs();
        for (Iterator<Group> oldest = groups.values().iterator(); oldest.hasNext(); oldest.remove()) {
            Group expired = oldest.next();
            if (expired.startMs >= firstKeptMs) {
                break;
            }
            if (changedGroups.remove(expired) && expired.isInStore) {
                write(expired);
            }
            heapBytes -= expired.heapBytes;
            entryCount -= expired.entryCount;
            changedBytes -= expired.changedBytes;
        }
        rows.advance(firstOpenMs);
        return true;
    }

    /** Chooses the group for the following calls, and returns its summary. That is null if the group is empty. */
    @Nullable
    Summary select(Field serializedGroup, long startMs) {
        if (changedBytes > store.maxUncommittedBytes() || heapBytes > limit.bytes()) {
            makeRoom();
        }
        bytes.clear();
        bytes.writeLong(startMs);
        bytes.write(serializedGroup.bytes(), serializedGroup.at(), serializedGroup.length());
        BytesKey id = new BytesKey(bytes.array(), 0, bytes.size());
        Group known = groups.get(id);
        group = known != null ? known : addGroup(id.copy(), requireNonNull(serializedGroup.copyOfBytes()), startMs);
        return (Summary) group.summary.value;
    }

    private void makeRoom() {
        writeChanges();
        limit.adapt(heapBytes, entryCount);
        if (heapBytes > limit.bytes()) {
            groups.clear();
            heapBytes = 0;
            entryCount = 0;
        }
    }

    private Group addGroup(BytesKey id, byte[] key, long startMs) {
        group = new Group(key, startMs);
        hold(group.summary, load(null));
        group.isInStore = group.summary.value != null;
        group.needsLookups = group.isInStore;
        groups.put(id, group);
        count(GROUP_BYTES + 2L * key.length);
        return group;
    }

    void putSummary(Summary summary) {
        set(group.summary, summary.size == 0 ? null : summary);
    }

    RankedRow row(int index) {
        Entry entry = rowEntry(index);
        if (entry.value == null) {
            hold(entry, load(index));
        }
        return (RankedRow) requireNonNull(entry.value);
    }

    /** Returns the index of the row with the same key, or {@link #ABSENT}. */
    int indexOf(RankedRow row) {
        Entry entry = group.indexes.get(row.serializedKey());
        // A missing key is not remembered, because most final rows are only looked up.
        if (entry == null && group.needsLookups && load(row.serializedKey()) instanceof Integer stored) {
            entry = indexEntry(row);
            entry.value = stored;
        }
        return entry != null && entry.value instanceof Integer index ? index : ABSENT;
    }

    /** Puts a row at an index that its key does not have yet. */
    void move(RankedRow row, int index) {
        replace(row, index);
        set(indexEntry(row), index);
    }

    /** Puts a row at the index of its key. */
    void replace(RankedRow row, int index) {
        set(rowEntry(index), row);
    }

    /** Deletes the key of a row, and the index that has become free. */
    void delete(RankedRow row, int lastIndex) {
        set(rowEntry(lastIndex), null);
        set(indexEntry(row), null);
    }

    private Entry rowEntry(int index) {
        Entry[] page = index / PAGE_ROWS < group.rows.length ? group.rows[index / PAGE_ROWS] : NO_PAGE;
        Entry entry = page.length > 0 ? page[index % PAGE_ROWS] : null;
        return entry != null ? entry : addRowEntry(index);
    }

    private Entry addRowEntry(int index) {
        int page = index / PAGE_ROWS;
        int pageCount = group.rows.length;
        if (page >= pageCount) {
            group.rows = Arrays.copyOf(group.rows, page + page / 2 + 1);
            Arrays.fill(group.rows, pageCount, group.rows.length, NO_PAGE);
            count((long) Integer.BYTES * (group.rows.length - pageCount));
        }
        if (group.rows[page].length == 0) {
            group.rows[page] = new Entry[PAGE_ROWS];
            count(PAGE_BYTES);
        }
        Entry entry = newEntry(index, 0);
        group.rows[page][index % PAGE_ROWS] = entry;
        return entry;
    }

    private Entry indexEntry(RankedRow row) {
        Entry entry = group.indexes.get(row.serializedKey());
        if (entry == null) {
            // The key of a row is a part of its bytes, which would stay on the heap after it is replaced.
            BytesKey key = row.serializedKey().copy();
            entry = newEntry(key, ENTRY_BYTES / 2 + key.length());
            group.indexes.put(key, entry);
        }
        return entry;
    }

    private Entry newEntry(Object key, int keyBytes) {
        group.entryCount++;
        entryCount++;
        count(ENTRY_BYTES + keyBytes);
        return new Entry(key);
    }

    private void set(Entry entry, @Nullable Object value) {
        int earlierBytes = entry.rowBytes;
        hold(entry, value);
        if (entry.isChanged) {
            countChanged(entry.rowBytes - earlierBytes);
        } else {
            onChanged(entry);
        }
    }

    private void hold(Entry entry, @Nullable Object value) {
        entry.value = value;
        RankedRow row = value instanceof Summary summary ? summary.last : value instanceof RankedRow own ? own : null;
        int rowBytes = row == null ? 0 : row.length();
        count(ObjectSizes.heapBytes(rowBytes) - ObjectSizes.heapBytes(entry.rowBytes) + rowBytes - entry.rowBytes);
        entry.rowBytes = rowBytes;
    }

    private void count(long addedBytes) {
        group.heapBytes += addedBytes;
        heapBytes += addedBytes;
    }

    private void countChanged(long addedBytes) {
        group.changedBytes += addedBytes;
        changedBytes += addedBytes;
    }

    private void onChanged(Entry entry) {
        if (group.changed.isEmpty()) {
            changedGroups.add(group);
        }
        entry.isChanged = true;
        group.changed.add(entry);
        int keyBytes = group.key.length + (entry.key instanceof BytesKey rowKey ? rowKey.length() : 0);
        countChanged(ENTRY_BYTES + keyBytes + entry.rowBytes);
        if (!isFlushDue) {
            // A commit may skip the flush of an operator whose stores are unchanged.
            isFlushDue = true;
            writeChanges();
        }
    }

    /** Passes all changes to the store. Called at the beginning of each commit. */
    void flush() {
        writeChanges();
        isFlushDue = false;
        if (windows != null) {
            windows.storeStreamTime();
        }
    }

    private void writeChanges() {
        changedGroups.forEach(this::write);
        changedGroups.clear();
    }

    private void write(Group changed) {
        for (Entry entry : changed.changed) {
            entry.isChanged = false;
            int slot = slot(changed, entry.key);
            if (slot >= 0 && entry.value == null) {
                store.delete(slot);
            } else if (slot >= 0) {
                serialize(requireNonNull(entry.value));
                store.put(slot, bytes.array(), 0, bytes.size());
            }
        }
        changed.changed.clear();
        changed.isInStore = true;
        changedBytes -= changed.changedBytes;
        changed.changedBytes = 0;
    }

    private void serialize(Object value) {
        bytes.clear();
        if (value instanceof Summary(int size, long run, int checksumOfTop, RankedRow last)) {
            bytes.writeInt(size);
            bytes.writeLong(run);
            bytes.writeInt(checksumOfTop);
            if (last != null) {
                last.writeTo(bytes);
            }
        } else if (value instanceof RankedRow row) {
            row.writeTo(bytes);
        } else {
            bytes.writeInt((Integer) value);
        }
    }

    private @Nullable Object load(@Nullable Object key) {
        int slot = slot(group, key);
        store.load();
        if (!store.isPresent(slot)) {
            return null;
        }
        limit.onFound();
        ByteBuffer value = ByteBuffer.wrap(store.arena(), store.valueAt(slot), store.valueLength(slot));
        if (key == null) {
            return new Summary(
                    value.getInt(), value.getLong(), value.getInt(), value.hasRemaining() ? readRow(value) : null);
        }
        return key instanceof Integer ? readRow(value) : value.getInt();
    }

    private RankedRow readRow(ByteBuffer rest) {
        byte[] row = Arrays.copyOfRange(rest.array(), rest.position(), rest.limit());
        return new RankedRow(row, rowCodec.deserialize(row, 0, row.length));
    }

    /** Returns -1 if the store has deleted the window of the group. */
    private int slot(Group of, @Nullable Object key) {
        bytes.clear();
        bytes.writeInt(of.key.length);
        bytes.write(of.key, 0, of.key.length);
        if (key instanceof Integer index) {
            bytes.writeByte(ROW);
            bytes.writeInt(index);
        } else if (key instanceof BytesKey rowKey) {
            bytes.writeByte(INDEX);
            rowKey.writeTo(bytes);
        } else {
            bytes.writeByte(SUMMARY);
        }
        return windows == null
                ? store.slot(bytes.array(), 0, bytes.size())
                : windows.slot(bytes.array(), 0, bytes.size(), of.startMs);
    }
}
