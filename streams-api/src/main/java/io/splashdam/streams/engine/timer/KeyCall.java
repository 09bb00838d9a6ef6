package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import io.splashdam.streams.engine.timer.KeyTimers.Waiting;
import io.splashdam.streams.engine.timer.QueuedRecords.Queued;
import io.splashdam.streams.kstream.KeyContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Collects what one call of a {@link KeyFunction} does, so that a call that fails changes nothing. Owned by the task's thread. */
public final class KeyCall implements KeyContext<Object, Object, Object> {
    /** Keeps sums of times from overflowing. */
    private static final Instant LAST_TIME = Instant.ofEpochMilli(Long.MAX_VALUE / 4);

    private static final int UNUSED = -1;

    private final KeyStores stores;
    private final byte[] keyBytes;
    private final Row row;
    private final long nowMs;
    private final boolean hasInputEnded;

    private @Nullable List<Row> results;
    private @Nullable TimerChanges timers;
    private List<Queued> taken = List.of();
    private int stateSlot = UNUSED;
    private @Nullable Object state;

    /** @param row gives the results their key, timestamp and headers */
    KeyCall(KeyStores stores, byte[] keyBytes, Row row, long nowMs, boolean hasInputEnded) {
        this.stores = stores;
        this.keyBytes = keyBytes;
        this.row = row;
        this.nowMs = nowMs;
        this.hasInputEnded = hasInputEnded;
    }

    /** Stores the state and the timers, and then forwards the results. */
    void apply(Output output) {
        if (stateSlot != UNUSED) {
            stores.setState(stateSlot, state);
        }
        if (timers != null) {
            timers.apply();
        }
        for (int i = 0; i < taken.size(); i++) {
            stores.records.delete(taken.get(i).entry());
        }
        if (results != null) {
            results.forEach(output::forward);
        }
    }

    /**
     * Offers the next records of this key, so that a function can process a batch of late records together.
     *
     * @param maxCount limits the offered records, and the work of finding them
     * @param beforeMs must not be after the time of an earlier call, so that the records are due
     * @param taker returns how many of the first records it has processed. The function is not called with these
     */
    public void takeQueued(int maxCount, long beforeMs, ToIntFunction<List<Row>> taker) {
        List<Queued> offered = stores.records.ofKey(keyBytes, maxCount, beforeMs);
        taken = offered.subList(
                0, taker.applyAsInt(offered.stream().map(Queued::row).toList()));
    }

    List<Queued> taken() {
        return taken;
    }

    /** A call that uses no timer does not read their store. */
    private TimerChanges timers() {
        if (timers == null) {
            timers = new TimerChanges(stores, keyBytes);
        }
        return timers;
    }

    @Override
    public Object key() {
        return Objects.requireNonNull(row.key().get());
    }

    /** Returns the key as the stores have it. The array must not be changed, and may be kept. */
    public byte[] keyBytes() {
        return keyBytes;
    }

    @Override
    public Instant eventTime() {
        return Instant.ofEpochMilli(row.timestampMs());
    }

    @Override
    public Instant wallClockTime() {
        return Instant.ofEpochMilli(nowMs);
    }

    @Override
    public @Nullable Object state() {
        if (stateSlot == UNUSED) {
            int slot = stores.stateSlot(keyBytes);
            state = stores.state(slot);
            stateSlot = slot;
        }
        return state;
    }

    @Override
    public void setState(@Nullable Object next) {
        if (stateSlot == UNUSED) {
            stateSlot = stores.stateSlot(keyBytes);
        }
        state = next;
    }

    @Override
    public void emit(Object result) {
        emit(result, row.timestampMs());
    }

    /** Emits a result with another time than that of the call. */
    public void emit(Object result, long timestampMs) {
        Field value = Field.of(Objects.requireNonNull(result, "result cannot be null"));
        if (results == null) {
            results = new ArrayList<>(2);
        }
        results.add(new Row(row.key(), value, null, timestampMs, row.headers(), row.origin(), row.isSuperseded()));
    }

    /** Returns the {@link #eventTime}. */
    public long timeMs() {
        return row.timestampMs();
    }

    @Override
    public void setTimer(String name, Instant time) {
        set(name, Clock.EVENT_TIME, time, row.timestampMs());
    }

    @Override
    public void setWallClockTimer(String name, Instant time) {
        set(name, Clock.WALL_CLOCK, time, nowMs + 1);
    }

    private void set(String name, Clock clock, Instant time, long earliestMs) {
        Objects.requireNonNull(name, "name cannot be null");
        timers().set(new Timer(name, clock, limit(Objects.requireNonNull(time, "time cannot be null"), earliestMs)));
    }

    private static Instant limit(Instant time, long earliestMs) {
        Instant limited = time.isAfter(LAST_TIME) ? LAST_TIME : time;
        return Instant.ofEpochMilli(
                limited.isBefore(Instant.EPOCH) ? earliestMs : Math.max(earliestMs, limited.toEpochMilli()));
    }

    /** Sets an event-time timer that keeps a record, for a function that has no other timers. */
    void setOnlyTimer(String name, Instant time, Waiting record) {
        timers().setOnly(new Timer(name, Clock.EVENT_TIME, limit(time, row.timestampMs()), record));
    }

    /** Sets an event-time timer that keeps a record. */
    void setTimer(String name, long timeMs, Waiting record) {
        timers().set(new Timer(name, Clock.EVENT_TIME, Instant.ofEpochMilli(timeMs), record));
    }

    @Nullable
    Timer findTimer(String name) {
        return timers().find(name);
    }

    boolean hasInputEnded() {
        return hasInputEnded;
    }

    @Override
    public @Nullable Instant timer(String name) {
        Timer timer = timers().find(name);
        return timer == null ? null : timer.time();
    }

    @Override
    public void cancelTimer(String name) {
        timers().cancel(name);
    }
}
