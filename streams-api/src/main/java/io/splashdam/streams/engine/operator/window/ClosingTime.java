package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides up to which time the windows of a store are closed. That is the stream time minus the grace period.
 *
 * <p>Windows without a grace period can instead stay open as long as their store retains them. A window that an earlier run has
 * closed may be gone, and must not begin again from nothing. The time up to which windows are closed is therefore committed with the
 * offsets. A run that has committed no such time has closed the windows up to its stream time.
 *
 * <p>Owned by the task's thread. The operators of a cogroup share one instance.
 */
final class ClosingTime {
    /** Is below every time, and leaves room to subtract the gap of a session. */
    private static final long NO_LIMIT_MS = Long.MIN_VALUE / 2;

    private final long graceMs;
    private final boolean staysOpen;
    private final List<LongSupplier> streamTimesMs = new ArrayList<>();
    private long committedMs = TaskProgress.NONE;
    private long closedEarlierMs;

    private ClosingTime(long graceMs, boolean staysOpen) {
        this.graceMs = graceMs;
        this.staysOpen = staysOpen;
        this.closedEarlierMs = staysOpen ? 0 : NO_LIMIT_MS;
    }

    /** @param neededMs the retention that the windows need without a grace period */
    static ClosingTime of(OperatorContext context, RawStore store, long graceMs, long neededMs) {
        TaskProgress progress = context.progress();
        if (!context.keepsWindowsOpen(store.name()) || progress.usesWatermarks()) {
            return new ClosingTime(graceMs, false);
        }
        String name = progress.storedName(store.name()) + OperatorTimes.CLOSED;
        return context.shared(name, () -> {
            var time = new ClosingTime(store.spec().shape().retentionMs() - neededMs, true);
            progress.operatorTimes().keepAside(name, time::toCommitMs, time::resume);
            return time;
        });
    }

    /** Adds the stream time of an operator that uses the store. */
    void follow(LongSupplier streamTimeMs) {
        streamTimesMs.add(streamTimeMs);
    }

    /** Notes a stream time that an earlier run has reached. */
    void inherit(long streamTimeMs) {
        if (staysOpen && committedMs == TaskProgress.NONE) {
            closedEarlierMs = Math.max(closedEarlierMs, streamTimeMs);
        }
    }

    private void resume(long timeMs) {
        committedMs = Math.max(committedMs, timeMs);
        closedEarlierMs = committedMs;
    }

    private long toCommitMs() {
        long latestMs = TaskProgress.NONE;
        for (LongSupplier each : streamTimesMs) {
            latestMs = Math.max(latestMs, each.getAsLong());
        }
        return latestMs == TaskProgress.NONE ? committedMs : at(latestMs);
    }

    /** Returns the time up to which windows are closed at a stream time. */
    long at(long streamTimeMs) {
        return Math.max(streamTimeMs - graceMs, closedEarlierMs);
    }

    /** Returns the time up to which earlier runs have closed windows that would otherwise stay open. */
    long closedEarlierMs() {
        return closedEarlierMs;
    }

    /** Returns for how long a window stays open after its end. */
    long graceMs() {
        return graceMs;
    }

    /** Returns true if only the retention closes windows, and the end of the input does not. */
    boolean staysOpen() {
        return staysOpen;
    }
}
