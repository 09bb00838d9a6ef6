package io.splashdam.streams.engine.operator.table;

import static java.util.Objects.requireNonNull;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.serde.StoreValues;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the entries of one group of a {@link Ranking} at a time. They stay objects in the cache of the store,
 * so a row is deserialized once, and not for each comparison. Owned by the task's thread.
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

    /** The slots of so many rows of each group are remembered. They are the upper levels of the heap, which most updates read. */
    private static final int MAX_KNOWN_ROWS = 255;

    private static final int[] NONE_KNOWN = {};

    private final RawStore store;
    private final Codec<?> rowCodec;
    private final StoreValues summaries;
    private final StoreValues rows;
    private final StoreValues indexes;

    /** Begins with the current group. */
    private final ByteSink key = new ByteSink(64);

    private int groupBytes;
    private Ranking.Slots slots;
    private int summarySlot;

    /**
     * For the slot of each summary, the slots of its rows by index, plus 1. An unknown slot is 0. They are valid for one
     * {@linkplain RawStore#numbering numbering} of the store.
     */
    private int[][] rowSlots = {};

    private int numbering;

    /** An immutable value of the store. */
    interface Value {
        void writeTo(ByteSink into);
    }

    /**
     * Describes a group.
     *
     * @param run identifies the run that has last checked the order of the rows
     * @param last the last row of the top, if the top is full
     */
    record Summary(
            int size, long run, int checksumOfTop, @Nullable RankedRow last) implements Value {
        @Override
        public void writeTo(ByteSink into) {
            into.writeInt(size);
            into.writeLong(run);
            into.writeInt(checksumOfTop);
            if (last != null) {
                last.writeTo(into);
            }
        }
    }

    private record Index(int index) implements Value {
        @Override
        public void writeTo(ByteSink into) {
            into.writeInt(index);
        }
    }

    /** Reads one kind of values. It writes all kinds, because a store has one format for its pending objects. */
    private record ValueCodec(Function<ByteBuffer, Value> reader) implements Codec<Value> {
        @Override
        public void serialize(Value value, ByteSink into) {
            value.writeTo(into);
        }

        @Override
        public Value deserialize(byte[] bytes, int at, int length) {
            return reader.apply(ByteBuffer.wrap(bytes, at, length));
        }

        @Override
        public @Nullable String whyConverted() {
            return null;
        }

        @Override
        public boolean canKeep(Object value) {
            return true;
        }
    }

    RankingStore(RawStore store, Codec<?> rowCodec) {
        this.store = store;
        this.rowCodec = rowCodec;
        this.summaries = new StoreValues(store, new ValueCodec(this::readSummary));
        this.rows = new StoreValues(store, new ValueCodec(this::readRow));
        this.indexes = new StoreValues(store, new ValueCodec(bytes -> new Index(bytes.getInt())));
        this.slots = store::slot;
    }

    private Summary readSummary(ByteBuffer bytes) {
        return new Summary(
                bytes.getInt(), bytes.getLong(), bytes.getInt(), bytes.hasRemaining() ? readRow(bytes) : null);
    }

    private RankedRow readRow(ByteBuffer rest) {
        byte[] bytes = Arrays.copyOfRange(rest.array(), rest.position(), rest.limit());
        return new RankedRow(bytes, rowCodec.deserialize(bytes, 0, bytes.length));
    }

    /** Chooses the group for the following calls. */
    void select(Field serializedGroup, Ranking.Slots slotsOfGroup) {
        key.clear();
        key.writeInt(serializedGroup.length());
        key.write(serializedGroup.bytes(), serializedGroup.at(), serializedGroup.length());
        groupBytes = key.size();
        slots = slotsOfGroup;
        begin(SUMMARY);
        summarySlot = slot();
        if (numbering != store.numbering()) {
            numbering = store.numbering();
            rowSlots = new int[0][];
        }
        if (summarySlot >= rowSlots.length) {
            int known = rowSlots.length;
            rowSlots = Arrays.copyOf(rowSlots, summarySlot + summarySlot / 2 + 1);
            Arrays.fill(rowSlots, known, rowSlots.length, NONE_KNOWN);
        }
    }

    /** Returns null if the group is empty. */
    @Nullable
    Summary summary() {
        return (Summary) load(summaries, summarySlot);
    }

    void putSummary(Summary summary) {
        if (summary.size == 0) {
            store.delete(summarySlot);
        } else {
            summaries.put(summarySlot, summary, 0);
        }
    }

    RankedRow row(int index) {
        return (RankedRow) requireNonNull(load(rows, rowSlot(index)));
    }

    /** Returns the index of the row with the same key, or {@link #ABSENT}. */
    int indexOf(RankedRow row) {
        return load(indexes, indexSlot(row)) instanceof Index(int index) ? index : ABSENT;
    }

    /** Puts a row at an index that its key does not have yet. */
    void move(RankedRow row, int index) {
        replace(row, index);
        indexes.put(indexSlot(row), new Index(index), 0);
    }

    /** Puts a row at the index of its key. */
    void replace(RankedRow row, int index) {
        rows.put(rowSlot(index), row, 0);
    }

    /** Deletes the key of a row, and the index that has become free. */
    void delete(RankedRow row, int lastIndex) {
        store.delete(rowSlot(lastIndex));
        store.delete(indexSlot(row));
    }

    private @Nullable Object load(StoreValues values, int slot) {
        store.load();
        return values.get(slot);
    }

    private int rowSlot(int index) {
        if (index >= MAX_KNOWN_ROWS) {
            return findRowSlot(index);
        }
        int[] known = rowSlots[summarySlot];
        if (index >= known.length) {
            known = Arrays.copyOf(known, Math.min(MAX_KNOWN_ROWS, 2 * index + 3));
            rowSlots[summarySlot] = known;
        }
        if (known[index] == 0) {
            known[index] = findRowSlot(index) + 1;
        }
        return store.slotAgain(known[index] - 1);
    }

    private int findRowSlot(int index) {
        begin(ROW).writeInt(index);
        return slot();
    }

    private int indexSlot(RankedRow row) {
        row.writeKeyTo(begin(INDEX));
        return slot();
    }

    private ByteSink begin(byte kind) {
        key.truncate(groupBytes);
        key.writeByte(kind);
        return key;
    }

    private int slot() {
        return slots.of(key.array(), 0, key.size());
    }
}
