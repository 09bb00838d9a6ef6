package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.index.SlotList;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.internals.WindowSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates records in sliding windows (KIP-450). Each record defines two windows: one that ends at its timestamp, and
 * one that begins just after it. The second one is created when it contains at least one record.
 *
 * <pre>
 *   record at t     left window [t - difference, t]     right window [t + 1, t + 1 + difference]
 * </pre>
 *
 * <p>Owned by the task's thread. The timestamp of a window is that of its latest record.
 */
public final class SlidingAggregate implements Operator {
    private final WindowedTable table;
    private final RawWindowStore store;
    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final Drops drops;
    private final LateRecords late;
    private final WindowAggregate.Folding folding;
    private final long differenceMs;
    private final ClosingTime closing;
    private final long graceMs;
    private final @Nullable ClosedSlidingWindowEmitter closed;
    private final SlotList slots = new SlotList();
    private final List<ExistingWindow> found = new ArrayList<>();
    private long streamTimeMs = TaskProgress.NONE;

    // State of the record that is being processed.
    private byte[] keyBytes = {};
    private long timestampMs;
    private long closedBeforeMs;
    /** True if at least one window has accepted the record. */
    private boolean isTaken;

    /** The latest start that has been passed to the store, whose time advances with it. */
    private long latestStartMs;

    /** A window as it was before the current record. */
    private record ExistingWindow(int slot, long startMs, long latestMs, Object aggregate) {}

    private SlidingAggregate(
            OperatorContext context,
            AggregateStore spec,
            SlidingWindows windows,
            WindowedChanges changes,
            WindowAggregate.Folding folding) {
        Codec<?> keys = context.keyCodec(spec.name(), spec.keySerde());
        Codec<?> valueSerde = context.valueCodec(spec.name(), spec.valueSerde());
        this.table = new WindowedTable(
                context,
                spec,
                keys,
                Codecs.timeWindowed(keys, WindowSize.of(windows.timeDifferenceMs())),
                valueSerde,
                changes);
        this.store = new RawWindowStore(table.store());
        this.taskProgress = context.progress();
        this.clock = context.clock();
        this.drops = context.drops();
        this.folding = folding;
        this.differenceMs = windows.timeDifferenceMs();
        this.closing = ClosingTime.of(context, table.store(), windows.gracePeriodMs(), 2 * differenceMs);
        this.graceMs = closing.graceMs();
        this.late = LateRecords.of(context, changes.isLateForwarded(), graceMs);
        store.keepIndex(2 * differenceMs);
        if (taskProgress.usesWatermarks()) {
            store.useWatermarks();
        }
        taskProgress.keepTime(spec.name(), () -> streamTimeMs, this::resume);
        closing.follow(() -> streamTimeMs);
        this.closed = table.isOnClose() ? new ClosedSlidingWindowEmitter(store, table, differenceMs) : null;
        table.declareWindows(clock, store::latestStartMs, () -> closing.at(streamTimeMs) - differenceMs);
        clock.declareTime(() -> streamTimeMs, () -> closing.at(streamTimeMs) - differenceMs, graceMs);
    }

    /** Returns a factory for an operator that keeps its windows in {@code store}. */
    public static OperatorFactory of(
            AggregateStore store, SlidingWindows windows, WindowedChanges changes, WindowAggregate.Folding folding) {
        return context -> new SlidingAggregate(context, store, windows, changes, folding);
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

    private void resume(long timeMs) {
        closing.inherit(timeMs);
        advance(timeMs);
    }

    private void advance(long timeMs) {
        restoreTime();
        streamTimeMs = Math.max(streamTimeMs, timeMs);
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull() || in.value().isNull()) {
            drops.addIncomplete(in);
            return;
        }
        restoreTime();
        timestampMs = in.timestampMs();
        streamTimeMs = clock.after(streamTimeMs, timestampMs);
        closedBeforeMs = closing.at(streamTimeMs);
        if (clock.awaitsHeld()) {
            // The time of the store stops at the oldest held record, which still needs the window at the limit.
            store.keepLimit();
        }
        if (closed == null) {
            aggregate(in);
        } else {
            closed.emitAfter(() -> aggregate(in), closedBeforeMs, in);
        }
    }

    private void aggregate(Row in) {
        if (timestampMs + 1 + differenceMs <= closedBeforeMs
                || table.store().time().isTooOldToWrite(Math.max(0, timestampMs - differenceMs))) {
            late.addMissedWindow(timestampMs - differenceMs, timestampMs);
            late.finishRecord(in, false, closedBeforeMs, streamTimeMs);
            return;
        }
        keyBytes = Objects.requireNonNull(table.key(in).copyOfBytes());
        latestStartMs = -1;
        isTaken = false;
        if (timestampMs < differenceMs) {
            processEarly(in);
        } else {
            processUsual(in);
        }
        late.finishRecord(in, isTaken, closedBeforeMs, streamTimeMs);
    }

    /** Finds the windows from a start up to the right window of the record. */
    private void find(long fromMs) {
        found.clear();
        load(fromMs, timestampMs + 1);
        for (int i = 0; i < slots.count(); i++) {
            ExistingWindow window = loaded(i);
            if (window != null) {
                found.add(window);
            }
        }
    }

    private boolean isFound(long startMs) {
        int index = found.size() - 1;
        while (index >= 0 && found.get(index).startMs() > startMs) {
            index--;
        }
        return index >= 0 && found.get(index).startMs() == startMs;
    }

    /**
     * Returns the latest window that ends before the record, and at most one time difference before it. A busy key has
     * many such windows, so the search begins with a range that is likely to contain only a few.
     */
    private @Nullable ExistingWindow findPrevious() {
        long leftStartMs = timestampMs - differenceMs;
        long nearMs = leftStartMs - differenceMs / (found.size() / 2 + 1);
        ExistingWindow near = findLatest(nearMs, leftStartMs - 1);
        return near != null ? near : findLatest(leftStartMs - differenceMs, nearMs - 1);
    }

    private @Nullable ExistingWindow findLatest(long fromMs, long toMs) {
        load(fromMs, toMs);
        ExistingWindow latest = null;
        for (int i = slots.count() - 1; i >= 0 && latest == null; i--) {
            latest = loaded(i);
        }
        return latest;
    }

    private void load(long fromMs, long toMs) {
        slots.clear();
        store.find(keyBytes, 0, keyBytes.length, fromMs, toMs, slots);
        table.store().load();
    }

    /** Returns null if the window has been deleted. */
    private @Nullable ExistingWindow loaded(int index) {
        int slot = slots.slot(index);
        Object aggregate = table.value(slot);
        return aggregate == null
                ? null
                : new ExistingWindow(slot, slots.timeMs(index), table.store().timestampMs(slot), aggregate);
    }

    /**
     * Updates the windows of a record whose left window begins at 0 or later. Visits the existing windows from the
     * latest to the earliest one. The last one visited gives the timestamp of the previous record.
     */
    private void processUsual(Row in) {
        ExistingWindow right = null;
        boolean isLeftThere = false;
        boolean isRightThere = false;
        long previousMs = TaskProgress.NONE;
        find(timestampMs - differenceMs);
        ExistingWindow left = findPrevious();
        for (int i = found.size() - 1; i >= 0; i--) {
            ExistingWindow window = found.get(i);
            if (window.startMs() == timestampMs + 1) {
                isRightThere = true;
            } else if (window.startMs() + differenceMs > timestampMs) {
                right = right == null ? window : right;
                update(window, in);
            } else {
                isLeftThere = true;
                update(window, in);
                if (window.latestMs() >= timestampMs) {
                    // An earlier record with the same timestamp has already created all windows.
                    return;
                }
                previousMs = window.latestMs();
            }
        }
        previousMs = left == null ? previousMs : left.latestMs();
        beginRightOf(previousMs, true, in);
        if (!isLeftThere) {
            boolean holdsPrevious = previousMs != TaskProgress.NONE && timestampMs - differenceMs <= previousMs;
            Object aggregate = left != null && holdsPrevious
                    ? left.aggregate()
                    : folding.initial().get();
            begin(timestampMs - differenceMs, aggregate, in);
        }
        if (!isRightThere) {
            beginRight(right, in);
        }
    }

    /**
     * Updates the windows of a record whose left window would begin before time 0. A single window that begins at 0
     * replaces the left windows of all such records.
     */
    private void processEarly(Row in) {
        ExistingWindow first = null;
        ExistingWindow right = null;
        boolean isRightThere = false;
        long previousMs = TaskProgress.NONE;
        find(0);
        for (ExistingWindow window : found) {
            if (window.startMs() == 0) {
                first = window;
                previousMs = window.latestMs() < timestampMs ? window.latestMs() : TaskProgress.NONE;
            } else if (window.startMs() <= timestampMs) {
                right = window;
                update(window, in);
            } else {
                isRightThere = true;
            }
        }
        if (right == null && first != null && first.latestMs() > timestampMs) {
            right = first;
        }
        if (!isRightThere) {
            beginRight(right, in);
        }
        beginRightOf(previousMs, false, in);
        if (first == null) {
            begin(0, folding.initial().get(), in);
        } else {
            update(first, in);
        }
    }

    /**
     * Creates the right window of the previous record, if it does not exist yet. The current record is the first one in
     * it.
     */
    private void beginRightOf(long previousMs, boolean isNearNeeded, Row in) {
        if (previousMs == TaskProgress.NONE || isFound(previousMs + 1)) {
            return;
        }
        if (!isNearNeeded || previousMs + 1 + differenceMs >= timestampMs) {
            begin(previousMs + 1, folding.initial().get(), in);
        }
    }

    /**
     * Creates the right window of the current record, if later records exist. It has the same records as {@code later},
     * which contains the current record and later ones.
     */
    private void beginRight(@Nullable ExistingWindow later, Row in) {
        if (later != null && later.latestMs() > timestampMs) {
            put(slot(timestampMs + 1), later.aggregate(), Field.NULL, later.latestMs(), in);
        }
    }

    private void update(ExistingWindow window, Row in) {
        if (accepts(window.startMs())) {
            Object next = fold(window.aggregate(), in);
            // Only a later start can advance the time of the store. Other windows need no second lookup.
            int slot = window.startMs() > latestStartMs ? slot(window.startMs()) : window.slot();
            put(slot, next, table.oldValue(slot, window.aggregate()), Math.max(timestampMs, window.latestMs()), in);
        }
    }

    /** Creates a window whose latest record is the current one. */
    private void begin(long startMs, @Nullable Object aggregate, Row in) {
        if (accepts(startMs)) {
            Object next = fold(aggregate, in);
            int slot = slot(startMs);
            put(slot, next, table.oldValue(slot, aggregate), timestampMs, in);
        }
    }

    /** Notes whether a window is open for the record. */
    private boolean accepts(long startMs) {
        if (startMs + differenceMs < closedBeforeMs) {
            late.addMissedWindow(startMs, startMs + differenceMs);
            return false;
        }
        isTaken = true;
        return true;
    }

    private @Nullable Object fold(@Nullable Object aggregate, Row in) {
        Object key = in.key().get();
        if (key == null) {
            throw new IllegalStateException("Expected a key, but it is null");
        }
        return folding.fold().apply(key, in.value().get(), aggregate);
    }

    private int slot(long startMs) {
        int slot = store.slot(keyBytes, 0, keyBytes.length, startMs);
        if (slot < 0) {
            throw new IllegalStateException("Expected store " + table.store().name()
                    + " to retain open windows, but the window that starts at " + startMs
                    + " has already expired at stream time " + streamTimeMs);
        }
        latestStartMs = Math.max(latestStartMs, startMs);
        table.store().load();
        return slot;
    }

    private void put(int slot, @Nullable Object aggregate, Field old, long latestMs, Row in) {
        Field next = Field.of(aggregate);
        table.put(slot, next, latestMs);
        table.changed(slot, in, null, next, old, latestMs);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        boolean hasForwarded = catchUp(watermarkMs);
        // The store may delete closed windows only after their results have been forwarded.
        store.advance(streamTimeMs);

        return hasForwarded;
    }

    @Override
    public boolean catchUp(long timeMs) {
        advance(timeMs);
        return closed != null && closed.emit(closing.at(streamTimeMs));
    }

    @Override
    public void countWaiting(WaitingCount count) {
        if (closed != null) {
            closed.countOpen(count, graceMs);
        }
    }

    @Override
    public long nextClosingMs() {
        return table.nextClosingMs(streamTimeMs, differenceMs + graceMs);
    }

    @Override
    public boolean endInput() {
        long latestMs = closing.staysOpen() ? -1 : store.latestStartMs();
        return latestMs >= 0 && (onWatermark(latestMs + differenceMs + graceMs + 1) | store.storeStreamTime());
    }

    @Override
    public void flush() {
        if (taskProgress.usesWatermarks()) {
            store.storeStreamTime();
        }
        table.flush();
    }
}
