package io.splashdam.streams.engine.operator.join;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records that an inner join has lost because they came before the first row of its table. They are reported
 * when that row has arrived, since a partition of a small table may stay empty.
 *
 * <p>Owned by the task's thread.
 */
final class EarlyRecords {
    private static final long UNKNOWN = -1;
    private static final long NOT_EMPTY = -2;

    private final List<RawStore> table;
    private final Drops drops;
    private long writesWhenEmpty = UNKNOWN;
    private long count;
    private @Nullable Origin first;
    private long firstTimestampMs;

    EarlyRecords(List<RawStore> table, Drops drops) {
        this.table = table;
        this.drops = drops;
    }

    /** Called for a record that has found no row. */
    void onMiss(Row in) {
        if (writesWhenEmpty == UNKNOWN) {
            writesWhenEmpty = !table.isEmpty() && table.stream().allMatch(EarlyRecords::isEmpty) ? writes() : NOT_EMPTY;
            Origin origin = in.origin();
            TopicPartition read = origin == null ? null : origin.read();
            first = origin == null || read == null ? null : Origin.at(read, origin.readOffset());
            firstTimestampMs = in.timestampMs();
        }
        if (writesWhenEmpty != NOT_EMPTY && writesWhenEmpty == writes()) {
            count++;
        }
    }

    /** Called at each commit. */
    void report() {
        if (count > 0 && writesWhenEmpty != writes()) {
            writesWhenEmpty = NOT_EMPTY;
            for (; count > 0; count--) {
                drops.report(Cause.BEFORE_TABLE, first, firstTimestampMs, () -> "");
            }
        }
    }

    /** A store of the application is not asked, because it would see the call. */
    private static boolean isEmpty(RawStore store) {
        if (store.external() != null) {
            return false;
        }
        try (StateCursor entries = store.all()) {
            return !entries.next();
        }
    }

    private long writes() {
        long writes = 0;
        for (RawStore store : table) {
            writes += store.writeCount();
        }
        return writes;
    }
}
