package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Holds the states and timers of the keys, and keeps the queues in step with the timers. Owned by the task's thread. */
final class KeyStores {
    final Codec<?> keys;
    final DueQueue byEventTime;
    final DueQueue byWallClock;
    final FurtherTimers further;
    final QueuedRecords records;

    private final RawStore states;
    private final RawStore timers;
    /** The stores that most calls of the function read. */
    private final List<RawStore> readStores;

    private final Codec<?> stateCodec;
    private final ByteSink buffer = new ByteSink(256);
    private final ExpectedEntries expected = new ExpectedEntries();

    KeyStores(OperatorContext context, TimerOperator.Config config, boolean hasStates) {
        this.states = context.store(config.stateStore());
        this.timers = context.store(config.timerStore());
        this.readStores = hasStates ? List.of(states, timers) : List.of(timers);
        this.keys = context.storeKeyCodec(config.stateStore());
        this.stateCodec = context.storeValueCodec(config.stateStore());
        RawStore queues = context.store(config.queueStore());
        List.of(states, timers, queues).forEach(RawStore::keepCacheComplete);
        this.byEventTime = new DueQueue(queues, Clock.EVENT_TIME);
        this.byWallClock = new DueQueue(queues, Clock.WALL_CLOCK);
        this.further = new FurtherTimers(queues, this::queue);
        this.records =
                new QueuedRecords(byEventTime, config.queueStore(), keys, context.storeValueCodec(config.queueStore()));
        context.progress().beforeChangelogs(byEventTime::storeAll);
        context.progress().beforeChangelogs(byWallClock::storeAll);
    }

    DueQueue queue(Clock clock) {
        return clock == Clock.EVENT_TIME ? byEventTime : byWallClock;
    }

    void readAhead(NextKeys next) {
        readStores.forEach(store -> next.load(store, keys));
    }

    /** Loads the keys of the first entries that wait for event time, as far as they are before a time. */
    void readAhead(long beforeMs) {
        List<byte[]> entries = byEventTime.head(ExpectedEntries.MAX_COUNT, beforeMs);
        readStores.forEach(store -> expected.readAhead(entries, DueQueue.KEY_AT, store));
    }

    /** Returns a loaded slot, which is valid until the next commit. */
    int stateSlot(byte[] key) {
        return load(states, key);
    }

    int timersSlot(byte[] key) {
        return load(timers, key);
    }

    private static int load(RawStore store, byte[] key) {
        int slot = store.slot(key, 0, key.length);
        store.load();
        return slot;
    }

    @Nullable
    Object state(int slot) {
        return Field.of(states.copyOfValue(slot), stateCodec).get();
    }

    void setState(int slot, @Nullable Object state) {
        byte[] bytes = state == null ? null : Field.of(state).toArray(stateCodec, buffer);
        int length = states.valueLength(slot);
        int at = states.valueAt(slot);
        if (bytes == null) {
            if (length >= 0) {
                states.delete(slot);
            }
        } else if (length != bytes.length || !Arrays.equals(bytes, 0, length, states.arena(), at, at + length)) {
            states.put(slot, bytes, 0, bytes.length);
        }
    }

    /** Returns timers in a new list, which the caller may change. */
    KeyTimers timers(int slot) {
        int length = timers.valueLength(slot);
        return length < 0 ? KeyTimers.of(null) : KeyTimers.of(timers.arena(), timers.valueAt(slot), length);
    }

    void setTimers(int slot, KeyTimers next) {
        if (!next.isEmpty()) {
            buffer.clear();
            next.write(buffer);
            timers.put(slot, buffer.array(), 0, buffer.size());
        } else if (timers.isPresent(slot)) {
            timers.delete(slot);
        }
    }

    /** Returns the timers that an entry of a queue stands for. Unlike {@link #timersSlot}, it leaves the cache of the store as it is. */
    List<Timer> timersOf(byte[] entry) {
        return DueQueue.isFurtherTimer(entry)
                ? List.of(
                        Timer.read(ByteBuffer.wrap(queue(DueQueue.clock(entry)).value(entry))))
                : KeyTimers.of(timers.get(DueQueue.key(entry))).timers();
    }

    /** Removes the timer that is next at the first entry of a queue. Of the timers of a key with the same time, that is the one set first. */
    Timer takeTimer(byte[] entry) {
        TimerChanges changes = new TimerChanges(this, DueQueue.key(entry));
        Timer listed = changes.first(DueQueue.clock(entry));
        Timer timer = listed != null && listed.time().toEpochMilli() == DueQueue.timeMs(entry)
                ? listed
                : timersOf(entry).stream()
                        .filter(each -> each.clock() == DueQueue.clock(entry))
                        .findFirst()
                        .orElseThrow();
        changes.cancel(timer.name());
        changes.apply();
        return timer;
    }

    /** Returns the time of the last queued record or event-time timer, or -1. Reads all timers, because the queue has only the first of each key. */
    long lastEventTimeMs(Predicate<Timer> isCounted) {
        long[] lastMs = {
            byEventTime.lastMs(entry -> DueQueue.isFurtherTimer(entry)
                    ? isCounted.test(timersOf(entry).getFirst())
                    : !DueQueue.isTimer(entry))
        };
        timers.reader().forEachValue(stored -> {
            for (Timer timer : KeyTimers.of(stored).timers()) {
                if (timer.clock() == Clock.EVENT_TIME && isCounted.test(timer)) {
                    lastMs[0] = Math.max(lastMs[0], timer.time().toEpochMilli());
                }
            }
        });
        return lastMs[0];
    }

    /** Returns the time of a queued record or of a counted event-time timer, or -1 if there is none. It reads all timers only if it must. */
    long nextEndMs(Predicate<Timer> isCounted) {
        if (!(byEventTime.last(_ -> true) instanceof byte[] last)) {
            return -1;
        }
        long lastMs = DueQueue.timeMs(last);
        boolean counts = !DueQueue.isTimer(last)
                || timersOf(last).stream()
                        .anyMatch(timer -> timer.clock() == Clock.EVENT_TIME
                                && timer.time().toEpochMilli() == lastMs
                                && isCounted.test(timer));
        return counts ? lastMs : lastEventTimeMs(isCounted);
    }
}
