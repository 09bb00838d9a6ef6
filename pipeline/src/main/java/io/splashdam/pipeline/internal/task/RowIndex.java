package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds for each row the records from which its fields come. That is one record, unless records write different fields. Owned by the
 * thread of the {@link SinkTask}.
 */
final class RowIndex implements AutoCloseable {
    private static final int COLUMNS = 8;

    /** The column that is 0 in the slot behind the last record of a row. */
    private static final int FIELDS = 6;

    /** Spreads the slots of a row over the table. */
    private static final long SLOT_STEP = 0x9E3779B97F4A7C15L;

    private final DigestTable table = new DigestTable(COLUMNS);

    /** Returns the records of a row with a later one, and without those that it overwrites. */
    static List<RowWrite> with(List<RowWrite> writes, RowWrite next) {
        List<RowWrite> kept = new ArrayList<>(writes.size() + 1);
        RowWrite added = next;
        for (RowWrite earlier : writes) {
            if (earlier.supersedes(next) && earlier.covers(next)) {
                return writes;
            } else if (earlier.supersedes(next) || !next.covers(earlier)) {
                kept.add(earlier);
            } else {
                added = added.after(earlier);
            }
        }
        kept.add(added);
        return kept;
    }

    List<RowWrite> get(Digest row) {
        List<RowWrite> writes = new ArrayList<>(1);
        for (long slot = table.find(row); isUsed(slot); slot = table.find(nth(row, writes.size()))) {
            writes.add(new RowWrite(
                    table.get(slot, 0),
                    table.get(slot, 1),
                    table.get(slot, 2),
                    table.get(slot, 3),
                    table.get(slot, 4),
                    table.get(slot, 5),
                    table.get(slot, FIELDS),
                    table.get(slot, 7)));
        }
        return writes;
    }

    void put(Digest row, List<RowWrite> writes) {
        for (int i = 0; i < writes.size(); i++) {
            RowWrite write = writes.get(i);
            long slot = table.add(nth(row, i));
            table.set(slot, 0, write.timeMs());
            table.set(slot, 1, write.source());
            table.set(slot, 2, write.number());
            table.set(slot, 3, write.key());
            table.set(slot, 4, write.partition());
            table.set(slot, 5, write.writer());
            table.set(slot, FIELDS, write.fields());
            table.set(slot, 7, write.value());
        }
        long behind = table.find(nth(row, writes.size()));
        if (behind != DigestTable.MISSING) {
            table.set(behind, FIELDS, 0);
        }
    }

    private boolean isUsed(long slot) {
        return slot != DigestTable.MISSING && table.get(slot, FIELDS) != 0;
    }

    private static Digest nth(Digest row, int index) {
        return new Digest(row.high() + index * SLOT_STEP, row.low());
    }

    @Override
    public void close() {
        table.close();
    }
}
