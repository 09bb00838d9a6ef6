package io.splashdam.streams.engine.time;

import io.splashdam.state.store.StoreTime;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.time.Duration;
import java.util.List;

/**
 * The earliest window that a join can look up in a store. The store keeps all windows from this limit on, and records for
 * earlier windows are late (docs/internals/order.md#holds). The time of a window is its start, and that of a session is its end.
 *
 * <p>The limit follows the retention of the store, but waits for the operators before the join. It is committed with the
 * offsets and never goes back. Owned by the task's thread.
 */
public final class JoinLimit {
    /** How far an aggregation may lag behind the store. There has to be a bound, because its input may stay empty. */
    private static final long MAX_LAG_MS = Duration.ofDays(1).toMillis();

    private final StoreTime store;
    private final long retentionMs;
    private final long maxLagMs;
    private final List<EventClock> awaited;
    private final Sequencer.DelayedHold untilCallsEnd;
    private long limitMs = WatermarkInput.NONE;

    /**
     * @param awaited the aggregations and the operators with held records before the join
     * @param allowsLag false if the limit waits for an aggregation only within its retention
     */
    JoinLimit(StoreTime store, long retentionMs, List<EventClock> awaited, boolean allowsLag, Sequencer sequencer) {
        this.store = store;
        this.retentionMs = retentionMs;
        this.maxLagMs = allowsLag ? MAX_LAG_MS : 0;
        this.awaited = awaited;
        this.untilCallsEnd = sequencer.new DelayedHold();
    }

    /** Returns the limit. If it waits for other operators, it advances only with commits, because their caches hold records too. */
    public long limitMs() {
        if (limitMs == WatermarkInput.NONE) {
            // The join is new, or a tool has set the offsets.
            limitMs = store.firstRestoredMs();
        }
        return awaited.isEmpty() ? Math.max(limitMs, retainedMs()) : limitMs;
    }

    /** Continues from a committed limit. */
    public void resume(long committedMs) {
        limitMs = Math.max(limitMs, committedMs);
    }

    /** Called when the operators before the join have been flushed. */
    void advance() {
        long retainedMs = retainedMs();
        long laggingMs = Math.max(0, retainedMs - maxLagMs);
        long neededMs = retainedMs;
        for (EventClock before : awaited) {
            neededMs = Math.min(neededMs, Math.max(before.firstOpenMs(), laggingMs - before.openRetentionMs));
            // The window of a record begins at most one retention time before its timestamp.
            neededMs = Math.min(neededMs, Math.max(0, before.ownHold.getAsLong()) - retentionMs);
        }
        limitMs = Math.max(limitMs(), awaited.isEmpty() ? neededMs : untilCallsEnd.update(neededMs));
    }

    private long retainedMs() {
        return Math.max(0, Math.max(0, store.streamTimeMs()) - retentionMs);
    }
}
