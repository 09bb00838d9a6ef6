package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.UnlimitedWindows;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windows;
import io.splashdam.streams.kstream.internals.WindowSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the open windows of a record, and loads a slot of the store for each of them.
 *
 * <p>Owned by the task's thread. A window is closed when stream time has passed its end by the grace period. Stream
 * time is the highest timestamp that this operator has received, or its watermark.
 */
final class WindowSlots {
    private final RawWindowStore store;
    private final WindowedTable table;
    private final WindowSize size;
    private final ClosingTime closing;
    private final long graceMs;
    private final long advanceMs;
    /** The start of an unlimited window, or -1 for all other windows. */
    private final long startMs;

    /** The windows if a calendar or the application defines them, and otherwise null. */
    private final @Nullable Windows<?> own;

    /** The application's window for each of {@link #slots}. */
    private final List<Window> ownWindows = new ArrayList<>();

    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final LateRecords late;
    private long streamTimeMs = TaskProgress.NONE;

    private int[] slots = new int[1];
    private int count;

    WindowSlots(
            Windows<?> windows,
            RawWindowStore store,
            WindowedTable table,
            OperatorContext context,
            boolean isLateForwarded) {
        this.taskProgress = context.progress();
        this.clock = context.clock();
        this.store = store;
        this.table = table;
        this.size = WindowSize.of(windows);
        this.closing = ClosingTime.of(context, store.entries(), windows.gracePeriodMs(), windows.size());
        this.graceMs = closing.graceMs();
        this.advanceMs = windows instanceof TimeWindows time ? time.advanceMs() : Long.MAX_VALUE;
        this.startMs = windows instanceof UnlimitedWindows unlimited ? unlimited.startMs() : -1;
        this.own = windows instanceof TimeWindows || windows instanceof UnlimitedWindows ? null : windows;
        this.late = LateRecords.of(context, isLateForwarded, graceMs);
        if (taskProgress.usesWatermarks()) {
            store.useWatermarks();
        }
        taskProgress.keepTime(store.entries().name(), () -> streamTimeMs, this::resume);
        closing.follow(() -> streamTimeMs);
        boolean hasKnownStarts = windows instanceof TimeWindows || windows instanceof CalendarWindows;
        clock.declareTime(() -> streamTimeMs, hasKnownStarts ? this::firstOpenMs : this::closedUpToMs, graceMs);
        if (windows instanceof TimeWindows && !late.isForwarded()) {
            clock.declareNextEffect(timeMs -> firstStartMs(timeMs - graceMs) + size.ms() + graceMs);
        }
    }

    private void resume(long timeMs) {
        closing.inherit(timeMs);
        onWatermark(timeMs);
    }

    /** Advances stream time without a record. The store keeps the closed windows until {@link #expire} is called. */
    void onWatermark(long watermarkMs) {
        restoreTime();
        streamTimeMs = Math.max(streamTimeMs, watermarkMs);
    }

    /**
     * Advances stream time until every window that holds records is closed. Returns false if there is no such window,
     * or if the windows never end or stay open.
     */
    boolean endInput() {
        if (closing.staysOpen()) {
            return false;
        }
        long latestMs = store.latestStartMs();
        long closedAtMs = size.endMs(latestMs) + graceMs;
        if (latestMs < 0 || startMs >= 0 || closedAtMs < 0) {
            return false;
        }
        onWatermark(closedAtMs);
        return true;
    }

    /** See {@link Operator#nextClosingMs}. */
    long nextClosingMs() {
        return table.nextClosingMs(streamTimeMs, size.ms() + graceMs);
    }

    /** Lets the store delete the closed windows. Called after their results have been forwarded. */
    void expire() {
        store.advance(streamTimeMs);
    }

    /**
     * Emits the closed windows and deletes the expired ones. Returns whether a window was emitted.
     *
     * @param emitter null if results are emitted on each update instead
     */
    boolean closeWindows(@Nullable ClosedWindowEmitter emitter) {
        boolean hasEmitted = emitter != null && emitter.emit(closedUpToMs());
        expire();
        return hasEmitted;
    }

    /** Writes stream time to the store if the task uses watermarks. Called at the beginning of each commit. */
    void keepTime() {
        if (taskProgress.usesWatermarks()) {
            store.storeStreamTime();
        }
    }

    /** Writes stream time to the store. Returns true if it has changed. */
    boolean writeTime() {
        return store.storeStreamTime();
    }

    /** Returns the time up to which windows are closed: a window is closed if it ends at this time or earlier. */
    long closedUpToMs() {
        return closing.at(streamTimeMs);
    }

    long graceMs() {
        return graceMs;
    }

    /** Returns the start of the earliest time window that is open. */
    long firstOpenMs() {
        return firstStartMs(closedUpToMs());
    }

    /** Loads the windows of announced records with one lookup; see {@link Operator#readAhead}. */
    void readAhead(NextKeys next) {
        if (own != null || startMs >= 0 || !table.canReadAhead(next)) {
            return;
        }
        Column keys = next.batch().keys();
        int left = store.entries().readAheadLimit();
        for (int row = next.from(); row < next.to() && left > 0; row++) {
            long timestampMs = keys.isNull(row) ? -1 : next.batch().timestampMs(row);
            for (long start = firstStartMs(timestampMs); start >= 0 && start <= timestampMs; start += advanceMs) {
                store.expect(keys.bytes(), keys.at(row), keys.length(row), start);
                left--;
            }
        }
        store.readAhead();
    }

    /**
     * Finds the open windows of a record with a key, after {@link #advance}. Returns their number.
     *
     * @param given the only window of the record, or null if its timestamp decides
     */
    int find(Row in, @Nullable Window given) {
        count = 0;
        ownWindows.clear();
        // A key with several windows is serialized once for all of them.
        Field key = advanceMs < size.ms() ? table.key(in) : in.key();
        long timestampMs = in.timestampMs();
        if (given != null) {
            addOwn(key, given.start(), given);
        } else if (own instanceof CalendarWindows calendar) {
            Window window = calendar.windowOf(timestampMs);
            addOwn(key, window.start(), window);
        } else if (own != null) {
            own.windowsFor(timestampMs).forEach((start, window) -> addOwn(key, start, window));
        } else if (startMs < 0) {
            addTimeWindows(key, timestampMs);
        } else if (timestampMs >= startMs) {
            add(key, startMs);
        }
        late.finishRecord(in, count > 0, closedUpToMs(), streamTimeMs);
        store.entries().load();
        return count;
    }

    private long firstStartMs(long timestampMs) {
        return own instanceof CalendarWindows calendar
                ? calendar.windowOf(timestampMs).start()
                : Math.max(0, timestampMs - size.ms() + advanceMs) / advanceMs * advanceMs;
    }

    private void addTimeWindows(Field key, long timestampMs) {
        for (long start = firstStartMs(timestampMs); start <= timestampMs; start += advanceMs) {
            long end = start + size.ms();
            boolean isOpen = end < 0 || end > closedUpToMs();
            if (!isOpen || !add(key, start)) {
                late.addMissedWindow(start, end);
            }
        }
    }

    /**
     * Restores the time of an earlier run, so that closed windows stay closed. Without watermarks, the store has
     * one only if that run has ended its input.
     */
    private void restoreTime() {
        if (streamTimeMs == TaskProgress.NONE) {
            streamTimeMs = taskProgress.usesWatermarks() ? store.streamTimeMs() : store.storedStreamTimeMs();
            closing.inherit(streamTimeMs);
        }
    }

    /** Advances stream time to the timestamp of a row. Called before the windows of the row are found. */
    void advance(Row in) {
        restoreTime();
        streamTimeMs = clock.after(streamTimeMs, in.timestampMs());
    }

    private void addOwn(Field key, long windowStartMs, Window window) {
        if (window.end() > closedUpToMs() && add(key, windowStartMs)) {
            ownWindows.add(window);
        } else {
            late.addMissedWindow(windowStartMs, window.end());
        }
    }

    /**
     * Adds the slot of a window. Returns false if the store has already deleted the window. This happens if the store's
     * time was advanced before a restart or by another stream.
     */
    private boolean add(Field key, long windowStartMs) {
        int slot = table.slot(key, store, windowStartMs);
        if (slot < 0) {
            return false;
        }
        if (count == slots.length) {
            slots = Arrays.copyOf(slots, 2 * count);
        }
        slots[count++] = slot;
        return true;
    }

    int slot(int index) {
        return slots[index];
    }

    /** Returns the window of a slot if the application has defined it, or null for a built-in window. */
    @Nullable
    Window ownWindow(int index) {
        return own == null ? null : ownWindows.get(index);
    }
}
