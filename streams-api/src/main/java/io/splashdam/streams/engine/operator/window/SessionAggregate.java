package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.index.SlotList;
import io.splashdam.state.store.RawSessionStore;
import io.splashdam.streams.engine.metrics.DropCounts;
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
import io.splashdam.streams.kstream.SessionWindows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the records of each session into one value. A record whose timestamp is within the inactivity gap of
 * existing sessions is merged with them into one session. The old sessions are then deleted, and the deletions are
 * forwarded.
 *
 * <p>Owned by the task's thread.
 */
public final class SessionAggregate implements Operator {
    private final WindowedTable table;
    private final RawSessionStore store;
    private final long gapMs;
    private final ClosingTime closing;
    private final long graceMs;
    private final Folds folds;
    private final LateRecords late;
    private final TaskProgress taskProgress;
    private final EventClock clock;
    private final Drops drops;
    private final @Nullable ClosedSessionEmitter closed;
    private final SlotList slots = new SlotList();
    private final List<ExistingSession> found = new ArrayList<>();
    private long streamTimeMs = TaskProgress.NONE;

    /**
     * Holds the user's functions.
     *
     * @param initial returns the value of a session without records
     * @param add adds a record to the value of a session
     * @param merge merges the values of two sessions
     */
    public record Folds(Supplier<@Nullable Object> initial, WindowAggregate.Fold add, Merge merge) {}

    /** Merges the values of two sessions. */
    @FunctionalInterface
    public interface Merge {
        /** Returns the merged value. {@code one} is null if it is the value of a session without records. */
        @Nullable
        Object apply(Object key, @Nullable Object one, Object other);
    }

    private record ExistingSession(int slot, long startMs, long endMs, Field value) {}

    private SessionAggregate(
            OperatorContext context,
            AggregateStore spec,
            SessionWindows windows,
            WindowedChanges changes,
            Folds folds) {
        Codec<?> keys = context.keyCodec(spec.name(), spec.keySerde());
        Codec<?> valueSerde = context.valueCodec(spec.name(), spec.valueSerde());
        this.table = new WindowedTable(context, spec, keys, Codecs.sessionWindowed(keys), valueSerde, changes);
        this.store = new RawSessionStore(table.store());
        this.gapMs = windows.inactivityGap();
        store.keepIndex(gapMs);
        this.closing = ClosingTime.of(context, table.store(), windows.gracePeriodMs(), gapMs);
        this.graceMs = closing.graceMs();
        this.folds = folds;
        this.late = LateRecords.of(context, changes.isLateForwarded(), graceMs);
        this.taskProgress = context.progress();
        this.clock = context.clock();
        this.drops = context.drops();
        if (taskProgress.usesWatermarks()) {
            store.useWatermarks();
        }
        taskProgress.keepTime(spec.name(), () -> streamTimeMs, this::resume);
        closing.follow(() -> streamTimeMs);
        table.store().time().addKeptTime(() -> streamTimeMs);
        if (table.store().time().hasClock()) {
            table.store().time().retainFrom(this::firstRememberedMs);
        }
        this.closed = table.isOnClose() ? new ClosedSessionEmitter(store, table) : null;
        table.declareWindows(clock, store::latestEndMs, () -> closing.at(streamTimeMs) - gapMs);
        clock.declareTime(() -> streamTimeMs, () -> closing.at(streamTimeMs) - gapMs, graceMs);
    }

    /** Returns a factory for an operator that keeps its sessions in {@code store}. */
    public static OperatorFactory of(
            AggregateStore store, SessionWindows windows, WindowedChanges changes, Folds folds) {
        return context -> new SessionAggregate(context, store, windows, changes, folds);
    }

    /**
     * Restores the time of an earlier run, so that closed sessions stay closed. Without watermarks, the store has
     * one only if that run has ended its input.
     */
    private void restoreTime() {
        if (streamTimeMs == TaskProgress.NONE) {
            streamTimeMs = taskProgress.usesWatermarks() ? store.streamTimeMs() : store.storedStreamTimeMs();
            closing.inherit(streamTimeMs);
        }
    }

    /** The store knows only the segment of its time, so it would return expired sessions again after a restart. */
    private void resume(long timeMs) {
        closing.inherit(timeMs);
        advance(timeMs);
        store.advance(timeMs);
    }

    private void advance(long timeMs) {
        restoreTime();
        streamTimeMs = Math.max(streamTimeMs, timeMs);
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull()) {
            drops.addIncomplete(in);
            return;
        }
        restoreTime();
        streamTimeMs = clock.after(streamTimeMs, in.timestampMs());
        long closedBeforeMs = closing.at(streamTimeMs) - gapMs;
        if (closed == null) {
            aggregate(in, closedBeforeMs);
        } else {
            closed.emitAfter(() -> aggregate(in, closedBeforeMs), closedBeforeMs, in);
        }
    }

    private void aggregate(Row in, long closedBeforeMs) {
        long timestampMs = in.timestampMs();
        byte[] keyBytes = Objects.requireNonNull(table.key(in).copyOfBytes());
        find(keyBytes, timestampMs);
        Object key = Objects.requireNonNull(in.key().get());
        long startMs = timestampMs;
        long endMs = timestampMs;
        Object aggregate = folds.initial().get();
        for (ExistingSession session : found) {
            aggregate = folds.merge()
                    .apply(
                            key,
                            aggregate,
                            Objects.requireNonNull(session.value().get()));
            startMs = Math.min(startMs, session.startMs());
            endMs = Math.max(endMs, session.endMs());
        }
        if (endMs < closedBeforeMs || table.store().time().isTooOldToWrite(endMs)) {
            late.addMissedWindow(startMs, endMs);
            late.finishRecord(in, false, closedBeforeMs, streamTimeMs);
            return;
        }
        late.finishRecord(in, true, closedBeforeMs, streamTimeMs);
        if (timestampMs - gapMs < closedBeforeMs && table.store().time().hasClock()) {
            checkClosedSessions(in, keyBytes, closedBeforeMs);
        }
        List<ExistingSession> merged = startMs != timestampMs || endMs != timestampMs ? found : List.of();
        for (ExistingSession session : merged) {
            remove(keyBytes, session, in);
        }
        Object added;
        try {
            added = folds.add().apply(key, in.value().get(), aggregate);
        } catch (RuntimeException e) {
            // A handler may skip the record. Kafka Streams then loses the merged sessions.
            for (ExistingSession session : merged) {
                put(keyBytes, session.startMs(), session.endMs(), table.valueAsStored(session.value()), in);
            }
            throw e;
        }
        put(keyBytes, startMs, endMs, added, in);
    }

    /** Reports a record that belongs to a session which can no longer be changed (docs/internals/design/time.md). */
    private void checkClosedSessions(Row in, byte[] key, long closedBeforeMs) {
        long timestampMs = in.timestampMs();
        // An update replaces the result of a closed session for as long as the store merges that session.
        boolean isFinal = closed != null || clock.isSuppressed();
        long fixedBeforeMs = isFinal ? closedBeforeMs : firstWritableMs();
        boolean isWithinOpenSession =
                found.stream().anyMatch(each -> each.startMs() <= timestampMs && each.endMs() >= fixedBeforeMs);
        long earliestEndMs = Math.max(0, timestampMs - gapMs);
        if (isWithinOpenSession || earliestEndMs >= fixedBeforeMs) {
            return;
        }
        if (earliestEndMs < firstRememberedMs()) {
            drops.addAfterResult(in, () -> "which may belong to a session that has closed and expired");
            return;
        }
        long endMs = store.findRetainedEndMs(key, earliestEndMs, fixedBeforeMs - 1);
        if (endMs >= 0) {
            drops.addAfterResult(
                    in, () -> "which belongs to the closed session that ended at " + DropCounts.time(endMs));
        }
    }

    /** A store whose retention has grown may lack the sessions that an earlier run has closed. */
    private long firstWritableMs() {
        return Math.max(table.store().time().firstWritableMs(), closing.closedEarlierMs() - gapMs);
    }

    /** The store keeps an expired session for another gap, because a record that begins a new session may belong to it. */
    private long firstRememberedMs() {
        return Math.max(0, Math.max(0, firstWritableMs()) - gapMs);
    }

    private void find(byte[] key, long timestampMs) {
        found.clear();
        slots.clear();
        // A hold makes the store keep expired sessions for its readers. No record may extend these sessions.
        long earliestEndMs = Math.max(timestampMs - gapMs, firstWritableMs());
        store.find(key, earliestEndMs, timestampMs + gapMs, slots);
        table.store().load();
        for (int i = 0; i < slots.count(); i++) {
            int slot = slots.slot(i);
            Field value = table.copyOfValue(slot);
            if (value.get() != null) {
                found.add(new ExistingSession(slot, slots.discriminator(i), slots.timeMs(i), value));
            }
        }
    }

    private void remove(byte[] key, ExistingSession session, Row in) {
        Field old = table.oldValue(session.slot(), null);
        store.remove(session.slot(), key, session.startMs(), session.endMs());
        table.sessionChanged(session.slot(), in, null, old, session.endMs());
    }

    private void put(byte[] key, long startMs, long endMs, @Nullable Object aggregate, Row in) {
        int slot = store.slot(key, startMs, endMs);
        if (slot < 0) {
            throw new IllegalStateException("Expected store " + table.store().name()
                    + " to retain open sessions, but the session that ends at " + endMs
                    + " has already expired at stream time " + streamTimeMs);
        }

        if (aggregate == null) {
            store.remove(slot, key, startMs, endMs);
        } else {
            table.put(slot, Field.of(aggregate), endMs);
        }
        table.sessionChanged(slot, in, aggregate, Field.NULL, endMs);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        boolean hasForwarded = closeSessions(watermarkMs);
        // The store may delete closed sessions only after their results have been forwarded.
        store.advance(streamTimeMs);

        return hasForwarded;
    }

    @Override
    public boolean catchUp(long timeMs) {
        boolean hasForwarded = closeSessions(timeMs);
        // The readers of the store must not find expired sessions after the hold has ended.
        store.advance(table.store().time().timeOf(streamTimeMs));
        return hasForwarded;
    }

    private boolean closeSessions(long timeMs) {
        advance(timeMs);
        return closed != null && closed.emit(closing.at(streamTimeMs) - gapMs);
    }

    @Override
    public void countWaiting(WaitingCount count) {
        if (closed != null) {
            closed.countOpen(count, gapMs + graceMs);
        }
    }

    @Override
    public long nextClosingMs() {
        return table.nextClosingMs(streamTimeMs, gapMs + graceMs);
    }

    @Override
    public boolean endInput() {
        // A record could extend the latest session until one inactivity gap after its end.
        long latestMs = closing.staysOpen() ? -1 : store.latestEndMs();
        return latestMs >= 0 && (onWatermark(latestMs + 2 * gapMs + graceMs + 1) | store.storeStreamTime());
    }

    @Override
    public void flush() {
        if (taskProgress.usesWatermarks()) {
            store.storeStreamTime();
        }
        table.flush();
    }
}
