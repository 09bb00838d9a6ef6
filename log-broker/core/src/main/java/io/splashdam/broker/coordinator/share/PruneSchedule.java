package io.splashdam.broker.coordinator.share;

/**
 * Decides when a shard replaces its log with new snapshots (docs/internals/design/coordinators.md). Owned by its
 * {@link ShareShard}.
 *
 * <p>The log is pruned only if at least half of its records are obsolete. The snapshots of idle partitions therefore
 * never outnumber the other writes, and an idle shard writes nothing.
 */
final class PruneSchedule {
    /** With this many obsolete records, the shard does not wait for the interval. This limits the time of a load. */
    static final int MAX_OBSOLETE_RECORDS = 100_000;

    private final long intervalMs;
    private long records;
    private long lastPruneMs;

    PruneSchedule(long intervalMs) {
        this.intervalMs = intervalMs;
    }

    void onRecord() {
        records++;
    }

    void onLoaded(long nowMs) {
        lastPruneMs = nowMs;
    }

    /** Must be called before the new snapshots are replayed. */
    void onPruned(long nowMs) {
        records = 0;
        lastPruneMs = nowMs;
    }

    /** Returns when a log with this number of share partitions is due, or {@link Long#MAX_VALUE} for never. */
    long deadlineMs(int sharePartitions) {
        long obsolete = records - sharePartitions;
        if (obsolete == 0 || obsolete < sharePartitions) {
            return Long.MAX_VALUE;
        }
        return obsolete >= MAX_OBSOLETE_RECORDS ? lastPruneMs : lastPruneMs + intervalMs;
    }
}
