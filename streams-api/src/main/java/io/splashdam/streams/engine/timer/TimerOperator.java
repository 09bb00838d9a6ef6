package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Punctuations;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.operator.table.BufferedChange;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.time.TimerClock;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes records and timers to a {@link KeyFunction} in the order of their event times (ADR 228). A record is due when no older record can arrive,
 * and a timer when no record of its own time can arrive either. The holds of the inputs decide that, so a sorted backlog never enters the queue.
 *
 * <p>Owned by the task's thread.
 */
public final class TimerOperator implements Operator {
    public static final KeyLayout QUEUE_KEYS = KeyLayout.between(DueQueue.KEY_AT, 0);

    /** How often due wall-clock timers check whether the backlog of the start has been processed. */
    private static final long BACKLOG_CHECK_MS = 100;

    /** The numbers of queued records begin at the wall-clock time with this shift, so that they follow those of earlier runs. */
    private static final int NUMBER_BITS_PER_MS = 20;

    private final OperatorContext context;
    private final Config config;
    private final KeyFunction function;
    private final KeyStores stores;
    private final Codec<?> values;
    private final Output output;
    private final TaskProgress progress;
    private final EventClock clock;
    private final TimerClock timerClock;

    private final ByteSink buffer = new ByteSink(256);

    private long streamTimeMs = TaskProgress.NONE;

    /** A record before this time is late, because the function has got a later record or timer. */
    private long calledUpToMs = TaskProgress.NONE;

    private long number;

    /** True while due entries are being passed, or a postponed step is going to pass them. */
    private boolean isReleasing;

    private Punctuations.@Nullable Scheduled wakeup;
    private long wakeupMs = DueQueue.NEVER;

    /**
     * @param name begins the names of the stores
     * @param acceptsNull true if records without a value are passed to the function
     */
    public record Config(String name, long graceMs, boolean acceptsNull) {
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
        this.stores = new KeyStores(context, config);
        this.values = context.storeValueCodec(config.queueStore());
        this.output = context.output();
        this.progress = context.progress();
        this.clock = context.clock();
        this.timerClock = progress.clock().timerClock(context.name());

        clock.declareTime(() -> streamTimeMs, this::dueMs, config.graceMs());
        clock.declareHeld(this::heldMs);
        progress.keepTime(config.stateStore(), () -> streamTimeMs, this::advanceTo);
        String stored = progress.storedName(config.stateStore());
        progress.operatorTimes().keepAside(stored + OperatorTimes.EMITTED, () -> calledUpToMs, this::noteCall);
        timerClock.connect(this::nextEffectMs, progress.operatorTimes(), stored, context.partition());
        context.postponedSteps().onResume(this::runStep);
        // An earlier run may have left timers.
        wakeUpAt(progress.wallClockMs());
    }

    // ---------------------------------------------------------------- records

    @Override
    public void process(Row in) {
        if (in.key().isNull() || (in.value().isNull() && !config.acceptsNull())) {
            context.drops().addIncomplete(in);
            return;
        }
        observe(in.timestampMs());
        release();
        byte[] key = in.key().toArray(stores.keys, buffer);
        if (in.timestampMs() > dueMs() || isReleasing) {
            enqueue(key, in);
        } else {
            callWithRecord(key, in);
            release();
        }
    }

    private void observe(long timestampMs) {
        streamTimeMs = clock.after(streamTimeMs, timestampMs);
        long nowMs = progress.wallClockMs();
        // A producer's clock that is ahead must not fire timers early. The clock of a test driver is unrelated to the
        // timestamps.
        if (timestampMs <= nowMs || context.commitsEachRecord()) {
            timerClock.onRecord(timestampMs, nowMs);
        } else {
            timerClock.onRecord(nowMs, nowMs);
        }
    }

    private void enqueue(byte[] key, Row in) {
        number = Math.max(number + 1, progress.wallClockMs() << NUMBER_BITS_PER_MS);
        byte[] value = in.value().isNull() ? null : in.value().toArray(values, buffer);
        var source = BufferedChange.Source.of(in.origin());
        buffer.clear();
        new BufferedChange(0, in.timestampMs(), source, in.headers(), null, null, value).write(buffer);
        byte[] entry = stores.byEventTime.entry(in.timestampMs(), number, key);
        stores.byEventTime.put(entry, Arrays.copyOf(buffer.array(), buffer.size()));
    }

    private void callWithRecord(byte[] key, Row row) {
        long earlierCallMs = calledUpToMs;
        boolean isLate = row.timestampMs() < earlierCallMs;
        call(key, row, call -> function.onRecord(row.value(), isLate, call));
        noteCall(row.timestampMs());
        if (isLate) {
            context.drops()
                    .addAfterResult(
                            row,
                            () -> "when records or timers up to " + DropCounts.time(earlierCallMs)
                                    + " had been processed",
                            "Use a longer late.records.wait.ms");
        }
    }

    private void call(byte[] key, Row row, Consumer<KeyCall> method) {
        KeyCall call = new KeyCall(stores, key, row, progress.wallClockMs());
        method.accept(call);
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

    /** Returns the stream time at which the first entry is due. */
    private long nextEffectMs() {
        byte[] first = stores.byEventTime.first();
        return first == null
                ? DueQueue.NEVER
                : DueQueue.timeMs(first) + config.graceMs() + (DueQueue.isTimer(first) ? 1 : 0);
    }

    /** The results of a wall-clock timer have the time that is due, even if the queue is empty. */
    private long heldMs() {
        return Math.min(stores.byEventTime.firstMs(), streamTimeMs < 0 ? HeldTimes.NOTHING : Math.max(0, dueMs()));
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

    /** Fires the timers that exist now. Those that they set for later times stay, so that a periodic timer cannot prevent the end. */
    @Override
    public boolean endInput() {
        long lastMs = stores.lastEventTimeMs();
        return lastMs >= 0 && onWatermark(lastMs + config.graceMs() + 1);
    }

    /** Passes the due entries, and leaves the rest to a postponed step if there are many. Returns true if there were any. */
    private boolean release() {
        if (isReleasing || nextEffectMs() > streamTimeMs) {
            return false;
        }
        isReleasing = true;
        for (int calls = 0; nextEffectMs() <= streamTimeMs; calls++) {
            if (isStepOver(calls)) {
                context.postponedSteps().add(this::runStep);
                return true;
            }
            releaseFirst(Objects.requireNonNull(stores.byEventTime.first()));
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
        byte[] key = DueQueue.key(entry);
        if (DueQueue.isTimer(entry)) {
            noteCall(DueQueue.timeMs(entry) + 1);
            fire(key, Clock.EVENT_TIME, DueQueue.timeMs(entry));
            return;
        }
        BufferedChange queued = BufferedChange.read(stores.byEventTime.value(entry), config.queueStore());
        stores.byEventTime.delete(entry);
        Field value = Field.of(queued.value(), values);
        Row row = new Row(
                Field.of(key, stores.keys),
                value,
                queued.timestampMs(),
                queued.headers(),
                queued.source().origin());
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

    /** Removes the first timer of a key before its function is called, so that an exception handler can skip it. */
    private void fire(byte[] key, Clock ofTimer, long timestampMs) {
        KeyTimers timers = stores.timers(key);
        KeyTimers.Timer timer = Objects.requireNonNull(timers.first(ofTimer));
        stores.replaceTimers(key, timers, timers.without(timer.name()));
        Row row = new Row(Field.of(key, stores.keys), Field.NULL, timestampMs, List.of(), null);
        // Unlike the event time of a wall-clock timer, its own time is the same in each attempt.
        Row due = new Row(row.key(), Field.NULL, timer.time().toEpochMilli(), List.of(), null);
        runFor(due, () -> call(key, row, call -> function.onTimer(timer.name(), call)));
    }

    @Override
    public void countWaiting(WaitingCount count) {
        for (byte[] entry : stores.byEventTime.firstEntries()) {
            if (!DueQueue.isTimer(entry) && !count.add(1, DueQueue.timeMs(entry) + config.graceMs())) {
                return;
            }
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
        if (stores.byWallClock.firstMs() <= nowMs && (isReleasing || !timerClock.hasPassedBacklog(nowMs))) {
            wakeUpAt(nowMs + BACKLOG_CHECK_MS);
            return;
        }
        for (int calls = 0; !isStepOver(calls) && stores.byWallClock.firstMs() <= nowMs; calls++) {
            byte[] key = DueQueue.key(Objects.requireNonNull(stores.byWallClock.first()));
            fire(key, Clock.WALL_CLOCK, Math.max(0, Math.max(dueMs(), calledUpToMs)));
            release();
        }
        wakeUpAt(stores.byWallClock.firstMs());
    }
}
