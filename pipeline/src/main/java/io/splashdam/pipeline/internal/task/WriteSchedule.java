package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.ConnectSettings;
import java.time.InstantSource;

/**
 * Decides when a sink writes its pending records.
 *
 * <p>Owned by the thread of the {@link SinkTask}.
 */
final class WriteSchedule {
    /** A sink that has read all records writes at most this often within {@code commit.interval.ms}. */
    private static final int EARLY_WRITES_PER_INTERVAL = 10;

    private final ConnectSettings settings;
    private final PendingRecords pending;
    private final InstantSource clock;
    private long firstPendingMs;

    /** The first write is never early, because a sink may choose its columns by the records of that write. */
    private long nextEarlyWriteMs = Long.MAX_VALUE;

    WriteSchedule(ConnectSettings settings, PendingRecords pending, InstantSource clock) {
        this.settings = settings;
        this.pending = pending;
        this.clock = clock;
    }

    /** Called when a batch arrives while no records are pending. */
    void onFirstPending() {
        firstPendingMs = clock.millis();
    }

    /** Returns how long the pending records may still wait for others. */
    long dueInMs(boolean hasReadAll) {
        long nowMs = clock.millis();
        long restMs = settings.commitIntervalMs() - Math.max(0, nowMs - firstPendingMs);
        return pending.isFull() ? 0 : Math.max(0, hasReadAll ? Math.min(restMs, nextEarlyWriteMs - nowMs) : restMs);
    }

    /** Called when at least one record has been written. */
    void onWritten() {
        nextEarlyWriteMs = clock.millis() + settings.commitIntervalMs() / EARLY_WRITES_PER_INTERVAL;
    }
}
