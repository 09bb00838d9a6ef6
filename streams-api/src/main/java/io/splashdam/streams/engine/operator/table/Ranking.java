package io.splashdam.streams.engine.operator.table;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Windowed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of each group as a binary heap in a store, with the best row at index 0
 * (docs/internals/design/operators.md). A change reads and writes O(log size) entries. Owned by the task's thread.
 *
 * <pre>
 *   length:4 group 0           ─►  size:4 run:8 checksum:4 [ the last row of the top, if the top is full ]
 *   length:4 group 1 index:4   ─►  row, as {@link RowSerde} writes it
 *   length:4 group 2 row key   ─►  index:4
 * </pre>
 */
public final class Ranking {
    private static final byte SUMMARY = 0;
    private static final byte ROW = 1;
    private static final byte INDEX = 2;
    private static final byte[] EMPTY = {};
    private static final int SUMMARY_BYTES = 16;

    /** The comparator is tested with so many rows of a group, so that a restart does not read a large group. */
    private static final int CHECKED_ROWS = 1_000;

    /** Marks the groups that have been checked. An earlier run may have had another comparator or limit. */
    private final long run = UUID.randomUUID().getLeastSignificantBits();

    private final Spec spec;
    private final RawStore store;
    private final Codec<?> rows;
    private final ByteSink buffer = new ByteSink(256);

    // The group of the last update.
    private Field group = Field.NULL;
    private Slots slots;
    private int size;
    private int checksumOfTop;
    private @Nullable Entry last;

    /**
     * Specifies a ranking of the {@code limit} greatest values, whose rows are kept in {@code store}.
     *
     * @param hasFinalRows true if no row changes or is deleted. A row that misses the top can then never reach it, and is not kept
     */
    public record Spec(String store, RowSerde<?, ?> rows, int limit, Comparator<Object> order, boolean hasFinalRows) {
        public Spec ofFinalRows() {
            return new Spec(store, rows, limit, order, true);
        }
    }

    /** Finds the slot of a key in the store. A ranking of windows adds its window to the key. */
    public interface Slots {
        int of(byte[] key, int at, int length);
    }

    // Entries are never tested for equality.
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(byte[] bytes, Ranked<?, ?> row) {}

    public Ranking(OperatorContext context, Spec spec) {
        this.spec = spec;
        this.store = context.store(spec.store);
        this.rows = context.valueCodec(spec.store, spec.rows);
        this.slots = store::slot;
    }

    /** Returns the new row of a regrouped change, or the old row of a deletion. */
    public static Ranked<?, ?> rowOf(Row change) {
        return first(
                change.value().isNull() ? change.oldObject() : change.value().get());
    }

    /** Applies a change to a group. Returns true if the top has changed; the caller must then call {@link #top}. */
    public boolean update(Row change, Field serializedGroup, Slots slotsOfGroup) {
        group = serializedGroup;
        slots = slotsOfGroup;
        Entry entry = new Entry(Field.of(List.of(rowOf(change))).toArray(rows, buffer), rowOf(change));
        byte[] key = RowSerde.firstKey(entry.bytes);
        boolean isReordered = loadGroup();
        byte[] found = get(INDEX, key);
        int index = found == null ? size : ByteBuffer.wrap(found).getInt();
        Entry old = found == null ? null : at(index);
        boolean isDeletion = change.value().isNull();
        boolean isUnchanged = isDeletion ? old == null : old != null && Arrays.equals(old.bytes, entry.bytes);
        if (isUnchanged) {
            return isReordered;
        }
        // A comparator that fails with the new row does so here, before anything is written.
        boolean isInTop = !isDeletion && compare(entry, requireNonNullElse(last, entry)) <= 0;
        boolean wasInTop = old != null && (last == null || compare(old, last) <= 0);
        if (spec.hasFinalRows && old == null && !isInTop) {
            return isReordered;
        }
        if (isDeletion) {
            place(at(--size), index);
            store.delete(slot(ROW, bytes(size)));
            store.delete(slot(INDEX, key));
        } else {
            size = Math.max(size, index + 1);
            place(entry, index);
        }
        putSummary();
        return isReordered || isInTop || wasInTop;
    }

    /** Reads the summary of the group. Returns true if an earlier run has given the same rows another top. */
    private boolean loadGroup() {
        byte[] stored = requireNonNullElse(get(SUMMARY, EMPTY), new byte[SUMMARY_BYTES]);
        ByteBuffer summary = ByteBuffer.wrap(stored);
        size = summary.getInt();
        boolean isChecked = summary.getLong() == run;
        int storedChecksum = summary.getInt();
        checksumOfTop = storedChecksum;
        last = summary.hasRemaining() ? read(Arrays.copyOfRange(stored, SUMMARY_BYTES, stored.length)) : null;
        if (isChecked || size == 0) {
            return false;
        }
        if (IntStream.range(1, Math.min(size, CHECKED_ROWS)).anyMatch(index -> precedesParent(at(index), index))) {
            // A sorted array is a heap.
            Entry[] all = IntStream.range(0, size).mapToObj(this::at).toArray(Entry[]::new);
            Arrays.sort(all, this::compare);
            IntStream.range(0, size).forEach(index -> put(index, all[index]));
        }
        top();
        return checksumOfTop != storedChecksum;
    }

    /** Returns the best rows of the group that was updated last, or null if it is empty. Updates the summary. */
    public @Nullable List<Ranked<?, ?>> top() {
        if (size == 0) {
            return null;
        }
        List<Ranked<?, ?>> top = new ArrayList<>();
        // The next row of the top is a child of one of its earlier rows.
        TreeMap<Entry, Integer> candidates = new TreeMap<>(this::compare);
        candidates.put(at(0), 0);
        checksumOfTop = 0;
        while (top.size() < spec.limit && !candidates.isEmpty()) {
            var next = requireNonNull(candidates.pollFirstEntry());
            Entry best = next.getKey();
            top.add(new Ranked<>(top.size() + 1, best.row.key(), best.row.value()));
            checksumOfTop = 1_000_003 * checksumOfTop + Arrays.hashCode(best.bytes);
            last = top.size() == spec.limit ? best : null;
            int left = 2 * next.getValue() + 1;
            IntStream.range(left, Math.min(left + 2, size)).forEach(child -> candidates.put(at(child), child));
        }
        putSummary();
        return top;
    }

    /** Moves a free index up or down the heap until an entry fits there. Writes only after the last comparison. */
    private void place(Entry entry, int free) {
        Map<Integer, Entry> moved = new TreeMap<>();
        int index = free;
        while (precedesParent(entry, index)) {
            moved.put(index, at((index - 1) / 2));
            index = (index - 1) / 2;
        }
        boolean hasRisen = index < free;
        while (!hasRisen && 2 * index + 1 < size) {
            int left = 2 * index + 1;
            int child = left + 1 < size && compare(at(left + 1), at(left)) < 0 ? left + 1 : left;
            Entry better = at(child);
            if (compare(entry, better) < 0) {
                break;
            }
            moved.put(index, better);
            index = child;
        }
        moved.put(index, entry);
        moved.forEach(this::put);
    }

    private boolean precedesParent(Entry entry, int index) {
        return index > 0 && compare(entry, at((index - 1) / 2)) < 0;
    }

    private void put(int index, Entry entry) {
        store.put(slot(ROW, bytes(index)), entry.bytes, 0, entry.bytes.length);
        store.put(slot(INDEX, RowSerde.firstKey(entry.bytes)), bytes(index), 0, Integer.BYTES);
    }

    /** Orders by descending value, then by key, then by the bytes of the key. */
    @SuppressWarnings("unchecked")
    private int compare(Entry one, Entry other) {
        int order = spec.order.compare(other.row.value(), one.row.value());
        if (order == 0
                && plainKey(one) instanceof Comparable<?> key
                && key.getClass().isInstance(plainKey(other))) {
            order = ((Comparable<Object>) key).compareTo(plainKey(other));
        }
        return order != 0
                ? order
                : Arrays.compareUnsigned(RowSerde.firstKey(one.bytes), RowSerde.firstKey(other.bytes));
    }

    private static Object plainKey(Entry entry) {
        return entry.row.key() instanceof Windowed<?> windowed ? windowed.key() : entry.row.key();
    }

    private void putSummary() {
        if (size == 0) {
            store.delete(slot(SUMMARY, EMPTY));
            return;
        }
        byte[] row = last == null ? EMPTY : last.bytes;
        ByteBuffer summary = ByteBuffer.allocate(SUMMARY_BYTES + row.length);
        summary.putInt(size).putLong(run).putInt(checksumOfTop).put(row);
        store.put(slot(SUMMARY, EMPTY), summary.array(), 0, summary.limit());
    }

    private Entry at(int index) {
        return read(requireNonNull(get(ROW, bytes(index))));
    }

    private Entry read(byte[] bytes) {
        return new Entry(bytes, first(rows.deserialize(bytes, 0, bytes.length)));
    }

    private byte @Nullable [] get(byte kind, byte[] suffix) {
        int slot = slot(kind, suffix);
        store.load();
        return store.copyOfValue(slot);
    }

    private int slot(byte kind, byte[] suffix) {
        buffer.clear();
        buffer.writeInt(group.length());
        buffer.write(group.bytes(), group.at(), group.length());
        buffer.writeByte(kind);
        buffer.write(suffix, 0, suffix.length);
        return slots.of(buffer.array(), 0, buffer.size());
    }

    private static Ranked<?, ?> first(@Nullable Object list) {
        return (Ranked<?, ?>) ((List<?>) requireNonNull(list)).get(0);
    }

    private static byte[] bytes(int index) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(index).array();
    }
}
