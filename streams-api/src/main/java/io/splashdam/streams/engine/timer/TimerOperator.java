package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Punctuations;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.time.TimerClock;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes records and timers to a {@link KeyFunction} in the order of their event times
 * (docs/internals/design/timers.md). A record is due when no older record can arrive, and a timer when no record of its
 * own time can arrive either. The {@link TimerClock} and the holds of the inputs decide that, so a sorted backlog never
 * enters the queue.
 *
 * <p>Owned by the task's thread.
 */
public final class TimerOperator implements Operator {
    public static final KeyLayout QUEUE_KEYS = KeyLayout.between(DueQueue.KEY_AT, 0);

    /** Limits the entries that a count of the waiting results reads, because many may have none. */
    private static final int MAX_COUNTED_ENTRIES = 20_000;

    /** How often due wall-clock timers check whether the input has been read up to their time. */
    private static final long BACKLOG_CHECK_MS = 100;

    private static final int CALLS_BEFORE_READ_AHEAD = 4;

    private final OperatorContext context;
    private final Config config;
    private final KeyFunction function;
    private final KeyStores stores;
    private final Output output;
    private final TaskProgress progress;
    private final EventClock clock;
    private final TimerClock timerClock;

    private final ByteSink buffer = new ByteSink(256);
    private final SeparateCall<Row> processing = new SeparateCall<>(this::processRecord);
    private final SeparateCall<byte[]> releasing = new SeparateCall<>(this::releaseFirst);

    private long streamTimeMs = TaskProgress.NONE;

    /** A record before this time is late, because the function has got a later record or timer. */
    private long calledUpToMs = TaskProgress.NONE;

    /** True if the last record has entered the queue. */
    private boolean wasQueued;

    /** True while due entries are being passed, or a postponed step is going to pass them. */
    private boolean isReleasing;

    private End end = End.NONE;

    private Punctuations.@Nullable Scheduled wakeup;
    private long wakeupMs = DueQueue.NEVER;

    /** Says what the end of the input is releasing. */
    private enum End {
        NONE,
        RECORDS,
        TIMERS
    }

    /**
     * @param name begins the names of the stores
     * @param passesAtOnce true if only timers wait for older records
     * @param followers the node of the only records that can prevent a timer, or null if each record can. These records have no values
     */
    public record Config(
            String name,
            long graceMs,
            boolean passesAtOnce,
            @Nullable String followers) {
        /** Returns true if records without a value are passed to the function. */
        boolean acceptsNull() {
            return followers != null;
        }

        public String stateStore() {
            return name + "-state";
        }

        public String timerStore() {
            return name + "-timers";
        }

        public String queueStore() {
            return name + "-waiting";
        }
    }

    public TimerOperator(OperatorContext context, Config config, KeyFunction function) {
        this.context = context;
        this.config = config;
        this.function = function;
        this.stores = new KeyStores(context, config, function.hasState());
        this.output = context.output();
        this.progress = context.progress();
        this.clock = context.clock();
        this.timerClock = progress.clock().timerClock(context.name());

        clock.declareTime(() -> streamTimeMs, this::dueMs, config.graceMs());
        clock.declareHeld(this::heldMs);
        progress.keepTime(config.stateStore(), () -> streamTimeMs, this::advanceTo);
        String stored = progress.storedName(config.stateStore());
        progress.operatorTimes().keepAside(stored + OperatorTimes.EMITTED, () -> calledUpToMs, this::noteCall);
        String refuting = Objects.requireNonNullElse(config.followers(), context.name());
        timerClock.connect(this::hasEffectAt, refuting, progress.operatorTimes(), stored, context.partition());
        context.postponedSteps().onResume(this::runStep);
        // An earlier run may have left timers.
        wakeUpAt(progress.wallClockMs());
    }

    // ---------------------------------------------------------------- records

    @Override
    public void process(Row in) {
        processing.accept(in);
    }

    private void processRecord(Row in) {
        if (in.key().isNull() || (in.value().isNull() && !config.acceptsNull())) {
            context.drops().addIncomplete(in);
            return;
        }
        observe(in.timestampMs());
        release();
        byte[] key = in.key().toArray(stores.keys, buffer);
        boolean isDue = in.timestampMs() <= dueMs();
        wasQueued =
                config.passesAtOnce() ? isDue && isReleasing : !isDue || isReleasing || timerClock.awaitsOlderRecords();
        if (wasQueued) {
            stores.records.add(key, in, progress.wallClockMs());
        } else {
            callWithRecord(key, in);
            release();
        }
    }

    private void observe(long timestampMs) {
        if (context.commitsEachRecord()) {
            timerClock.onRecordOfTest(timestampMs, progress.wallClockMs());
        } else {
            timerClock.onRecord(timestampMs, progress.wallClockMs());
        }
        streamTimeMs = clock.after(streamTimeMs, timestampMs);
        if (timestampMs < dueMs() || (timestampMs == dueMs() && clock.awaitsOlderThan(timestampMs))) {
            timerClock.onOlderRecord();
        }
    }

    /** Queued records are read ahead when they are due. */
    @Override
    public void readAhead(NextKeys keys) {
        if (!wasQueued && function.readsStoresForEachRecord()) {
            stores.readAhead(keys);
        }
    }

    private void callWithRecord(byte[] key, Row row) {
        long earlierCallMs = calledUpToMs;
        boolean isLate = row.timestampMs() < earlierCallMs;
        KeyCall call = newCall(key, row);
        function.onRecord(row.value(), isLate, call);
        apply(call);
        if (!config.passesAtOnce()) {
            noteCall(row.timestampMs());
        }
        if (isLate) {
            reportLate(row, earlierCallMs);
            call.taken().forEach(taken -> reportLate(taken.row(), earlierCallMs));
        }
    }

    private void reportLate(Row row, long earlierCallMs) {
        if (function.suffersFromLate(row.value(), row.timestampMs())) {
            context.drops()
                    .addAfterResult(
                            row,
                            () -> "when records or timers up to " + DropCounts.time(earlierCallMs)
                                    + " had been processed",
                            "Use a longer grace period, with Timed.withGrace");
        }
    }

    private KeyCall newCall(byte[] key, Row row) {
        return new KeyCall(stores, key, row, progress.wallClockMs(), end != End.NONE);
    }

    private void apply(KeyCall call) {
        call.apply(output);
        wakeUpAt(stores.byWallClock.firstMs());
    }

    private void noteCall(long timeMs) {
        calledUpToMs = Math.max(calledUpToMs, timeMs);
    }

    // ---------------------------------------------------------------- event time

    /** Returns the time up to which records are due. */
    private long dueMs() {
        return streamTimeMs - config.graceMs();
    }

    /** Returns true if an entry is due at a stream time. */
    private boolean hasEffectAt(long timeMs) {
        long dueMs = timeMs - config.graceMs();
        byte[] first = stores.byEventTime.firstUpTo(dueMs);
        return first != null && (DueQueue.timeMs(first) < dueMs || !DueQueue.isTimer(first));
    }

    /** The results of a wall-clock timer have the time that is due, even if the queue is empty. */
    private long heldMs() {
        long dueMs = streamTimeMs < 0 ? HeldTimes.NOTHING : Math.max(0, dueMs());
        return stores.byEventTime.firstUpTo(dueMs) instanceof byte[] first ? DueQueue.timeMs(first) : dueMs;
    }

    private void advanceTo(long timeMs) {
        streamTimeMs = Math.max(streamTimeMs, timeMs);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        advanceTo(watermarkMs);
        return release();
    }

    @Override
    public boolean catchUp(long timeMs) {
        return onWatermark(timeMs);
    }

    /** Passes the queued records, and then fires the timers. Those that these set for later times stay, so that a periodic timer cannot prevent the end. */
    @Override
    public boolean endInput() {
        timerClock.endInput();
        end = End.RECORDS;
        return release() || isReleasing;
    }

    /** Returns true if an entry is due. At the end of the input, it advances the time to the entries that are left. */
    private boolean hasDue() {
        while (end != End.NONE && !hasEffectAt(streamTimeMs)) {
            long lastMs = end == End.RECORDS ? stores.byEventTime.lastRecordMs() : -1;
            if (lastMs < 0 && (end == End.RECORDS || !function.mayRepeatTimers())) {
                end = End.TIMERS;
                lastMs = function.mayRepeatTimers()
                        ? stores.lastEventTimeMs(function::isDueAtEnd)
                        : stores.nextEndMs(function::isDueAtEnd);
            }
            if (lastMs < 0) {
                end = End.NONE;
            } else {
                advanceTo(lastMs + config.graceMs() + 1);
            }
        }
        return hasEffectAt(streamTimeMs) && !timerClock.awaitsOlderRecords();
    }

    /** Passes the due entries, and leaves the rest to a postponed step if there are many. Returns true if there were any. */
    private boolean release() {
        if (isReleasing || !hasDue()) {
            return false;
        }
        isReleasing = true;
        for (int calls = 0; hasDue(); calls++) {
            if (isStepOver(calls)) {
                context.postponedSteps().add(this::runStep);
                return true;
            }
            // Most releases end after a few entries.
            if (calls % ExpectedEntries.MAX_COUNT == CALLS_BEFORE_READ_AHEAD) {
                stores.readAhead(dueMs() + 1);
            }
            releasing.accept(Objects.requireNonNull(stores.byEventTime.first()));
        }
        isReleasing = false;
        return true;
    }

    /** A slow function must not keep the thread from committing. A test driver has no such limits. */
    private boolean isStepOver(int calls) {
        return !context.commitsEachRecord()
                && calls > 0
                && (calls == CLOSING_STEP_RECORDS || context.thread().shouldYield());
    }

    private void runStep() {
        isReleasing = false;
        context.punctuations()
                .guarded(context.name(), () -> output.callOperator(this::release))
                .run();
    }

    private void releaseFirst(byte[] entry) {
        if (DueQueue.isTimer(entry)) {
            noteCall(DueQueue.timeMs(entry) + 1);
            fire(entry, DueQueue.timeMs(entry));
            return;
        }
        byte[] key = DueQueue.key(entry);
        Row row = stores.records.read(entry, key);
        stores.records.delete(entry);
        runFor(row, () -> callWithRecord(key, row));
    }

    /** Attributes a failure to a due record or timer, so that it is reported and skipped instead of the record that has made it due. */
    private void runFor(Row due, Runnable action) {
        try {
            action.run();
        } catch (OperatorFailure e) {
            throw e;
        } catch (Exception e) {
            OperatorFailureHandler.handle(context.failureHandler(), context.name(), due, e);
        }
    }

    /** Removes a timer before its function is called, so that an exception handler can skip it. */
    private void fire(byte[] entry, long timestampMs) {
        byte[] key = DueQueue.key(entry);
        Timer timer = stores.takeTimer(entry);
        Row row = new Row(Field.of(key, stores.keys), Field.NULL, timestampMs, List.of(), null);
        // Unlike the event time of a wall-clock timer, its own time is the same in each attempt.
        Row due = new Row(row.key(), Field.NULL, timer.time().toEpochMilli(), List.of(), null);
        runFor(due, () -> {
            KeyCall call = newCall(key, row);
            function.onTimer(timer, call);
            apply(call);
        });
    }

    @Override
    public void countWaiting(WaitingCount count) {
        List<byte[]> entries = stores.byEventTime.head(MAX_COUNTED_ENTRIES + 1, DueQueue.NEVER);
        for (int i = 0; i < entries.size() && !count.hasMore(); i++) {
            if (i == MAX_COUNTED_ENTRIES) {
                count.leaveOutRest();
            } else {
                countWaiting(entries.get(i), count);
            }
        }
    }

    private void countWaiting(byte[] entry, WaitingCount count) {
        if (DueQueue.isTimer(entry)) {
            stores.timersOf(entry).stream()
                    .filter(timer -> timer.clock() == Clock.EVENT_TIME && function.hasResult(timer))
                    .forEach(timer -> count.add(1, timer.time().toEpochMilli() + config.graceMs() + 1));
        } else if (!stores.records.read(entry, DueQueue.key(entry)).value().isNull()) {
            count.add(1, DueQueue.timeMs(entry) + config.graceMs());
        }
    }

    // ---------------------------------------------------------------- wall clock

    private void wakeUpAt(long timeMs) {
        if (timeMs < wakeupMs) {
            cancelWakeup();
            wakeupMs = timeMs;
            wakeup = context.punctuations().byWallClockFrom(context.name(), timeMs, 1, this::onWallClock);
        }
    }

    private void cancelWakeup() {
        if (wakeup != null) {
            wakeup.cancel();
        }
        wakeupMs = DueQueue.NEVER;
    }

    private void onWallClock(long nowMs) {
        cancelWakeup();
        long dueMs = isReleasing ? TaskProgress.NONE : timerClock.wallClockDueMs(nowMs);
        for (int calls = 0; !isStepOver(calls) && stores.byWallClock.firstMs() <= dueMs; calls++) {
            fire(Objects.requireNonNull(stores.byWallClock.first()), Math.max(0, Math.max(dueMs(), calledUpToMs)));
            release();
        }
        long firstMs = stores.byWallClock.firstMs();
        wakeUpAt(firstMs > dueMs && firstMs <= nowMs ? nowMs + BACKLOG_CHECK_MS : firstMs);
    }
}
