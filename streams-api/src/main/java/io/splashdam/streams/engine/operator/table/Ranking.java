package io.splashdam.streams.engine.operator.table;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.RankingStore.Summary;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.RowSerde;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of each group as a binary heap in a {@link RankingStore}, with the best row at index 0
 * (docs/internals/design/operators.md). A change reads and writes O(log size) entries. Owned by the task's thread.
 */
public final class Ranking {
    private static final Summary EMPTY = new Summary(0, 0, 0, null);

    /** The comparator is tested with so many rows of a group, so that a restart does not read a large group. */
    private static final int CHECKED_ROWS = 1_000;

    /** Marks the groups that have been checked. An earlier run may have had another comparator or limit. */
    private final long run = UUID.randomUUID().getLeastSignificantBits();

    private final Spec spec;
    private final Codec<?> codec;
    private final RankingStore store;
    private final ByteSink buffer = new ByteSink(256);
    private final Comparator<Placed> bestFirst = (one, other) -> compare(one.row, other.row);

    /** That of the group of the last update. */
    private Summary summary = EMPTY;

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

    /** Holds the new row of a change, or the old row of a deletion. */
    public record Change(RankedRow row, boolean isDeletion) {}

    private record Placed(RankedRow row, int index) {}

    public Ranking(OperatorContext context, Spec spec) {
        this.spec = spec;
        this.codec = context.valueCodec(spec.store, spec.rows);
        this.store = new RankingStore(context.store(spec.store), codec);
    }

    /** Reads a regrouped change. */
    public Change read(Row in) {
        boolean isDeletion = in.value().isNull();
        Field rows = isDeletion ? requireNonNull(in.oldValue()) : in.value();
        // A field that has been read would be serialized again, so the bytes are taken first.
        return new Change(new RankedRow(rows.toArray(codec, buffer), rows.get()), isDeletion);
    }

    /** Lets the windows before a start expire. Returns true if that start has advanced. Only for a ranking of windows. */
    public boolean closeBefore(long firstOpenMs) {
        return store.closeBefore(firstOpenMs);
    }

    /** Must be called at the beginning of each commit. */
    public void flush() {
        store.flush();
    }

    /**
     * Applies a change to a group. Returns true if the top has changed; the caller must then call {@link #top}.
     *
     * @param startMs the start of the group's window, or 0 if it has none
     */
    public boolean update(Change change, Field serializedGroup, long startMs) {
        summary = requireNonNullElse(store.select(serializedGroup, startMs), EMPTY);
        boolean isReordered = summary.run() != run && summary.size() > 0 && checkOrder();
        RankedRow row = change.row;
        int index = store.indexOf(row);
        RankedRow old = index == RankingStore.ABSENT ? null : store.row(index);
        boolean isUnchanged = change.isDeletion ? old == null : old != null && old.hasSameBytes(row);
        if (isUnchanged) {
            return isReordered;
        }
        RankedRow last = summary.last();
        // A comparator that fails with the new row does so here, before anything is written.
        boolean isInTop = !change.isDeletion && compare(row, requireNonNullElse(last, row)) <= 0;
        boolean wasInTop = old != null && (last == null || compare(old, last) <= 0);
        if (change.isDeletion) {
            delete(row, index);
        } else if (old != null) {
            replace(row, index);
        } else if (isInTop || !spec.hasFinalRows) {
            add(row);
        }
        return isReordered || isInTop || wasInTop;
    }

    private void delete(RankedRow row, int index) {
        int size = summary.size() - 1;
        RankedRow moved = store.row(size);
        store.move(moved, makeRoom(moved, index, size));
        store.delete(row, size);
        resize(size);
    }

    private void replace(RankedRow row, int index) {
        int free = makeRoom(row, index, summary.size());
        if (free == index) {
            store.replace(row, index);
        } else {
            store.move(row, free);
        }
    }

    private void add(RankedRow row) {
        int size = summary.size() + 1;
        store.move(row, makeRoom(row, size - 1, size));
        resize(size);
    }

    private void resize(int size) {
        putSummary(new Summary(size, run, summary.checksumOfTop(), summary.last()));
    }

    /** Checks a group of an earlier run. Returns true if that run has given the same rows another top. */
    private boolean checkOrder() {
        Summary stored = summary;
        int size = stored.size();
        if (IntStream.range(1, Math.min(size, CHECKED_ROWS))
                .anyMatch(index -> compare(store.row(index), store.row(parentOf(index))) < 0)) {
            // A sorted array is a heap.
            RankedRow[] all = IntStream.range(0, size).mapToObj(store::row).toArray(RankedRow[]::new);
            Arrays.sort(all, this::compare);
            IntStream.range(0, size).forEach(index -> store.move(all[index], index));
        }
        top();
        return summary.checksumOfTop() != stored.checksumOfTop();
    }

    /**
     * Returns the best rows of the group that was updated last, or {@link Field#NULL} if it is empty. Updates the summary.
     * The field has only bytes, so that no function can change the objects of the heap.
     */
    public Field top() {
        int size = summary.size();
        if (size == 0) {
            return Field.NULL;
        }
        // The next row of the top is a child of one of its earlier rows.
        PriorityQueue<Placed> candidates = new PriorityQueue<>(bestFirst);
        candidates.add(placed(0));
        buffer.clear();
        int checksum = 0;
        RankedRow last = null;
        for (int rank = 1; last == null && !candidates.isEmpty(); rank++) {
            Placed best = candidates.remove();
            best.row.writeTo(buffer);
            checksum = 1_000_003 * checksum + best.row.checksum();
            last = rank == spec.limit ? best.row : null;
            int left = 2 * best.index + 1;
            for (int child = left; last == null && child < Math.min(left + 2, size); child++) {
                candidates.add(placed(child));
            }
        }
        putSummary(new Summary(size, run, checksum, last));
        return Field.copyOf(buffer.array(), 0, buffer.size(), codec);
    }

    /**
     * Moves a free index up or down a heap of {@code size} rows until a row fits there, and returns that index. Writes
     * only after the last comparison.
     */
    private int makeRoom(RankedRow row, int free, int size) {
        List<Placed> path = new ArrayList<>();
        for (int index = free; index > 0; index = parentOf(index)) {
            Placed parent = placed(parentOf(index));
            if (compare(row, parent.row) >= 0) {
                break;
            }
            path.add(parent);
        }
        if (path.isEmpty()) {
            Placed child = betterChild(free, size);
            for (; child != null && compare(row, child.row) >= 0; child = betterChild(child.index, size)) {
                path.add(child);
            }
        }
        int index = free;
        for (Placed moved : path) {
            store.move(moved.row, index);
            index = moved.index;
        }
        return index;
    }

    private @Nullable Placed betterChild(int parent, int size) {
        int left = 2 * parent + 1;
        if (left >= size) {
            return null;
        }
        Placed first = placed(left);
        Placed second = left + 1 < size ? placed(left + 1) : null;
        return second != null && compare(second.row, first.row) < 0 ? second : first;
    }

    private static int parentOf(int index) {
        return (index - 1) / 2;
    }

    private Placed placed(int index) {
        return new Placed(store.row(index), index);
    }

    private int compare(RankedRow one, RankedRow other) {
        return one.compareTo(other, spec.order);
    }

    private void putSummary(Summary next) {
        summary = next;
        store.putSummary(next);
    }
}
