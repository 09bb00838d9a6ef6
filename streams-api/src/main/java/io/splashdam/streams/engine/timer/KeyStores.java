package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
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
    private static final byte[] NO_VALUE = {};

    final Codec<?> keys;
    final DueQueue byEventTime;
    final DueQueue byWallClock;
    final FurtherTimers further;

    private final RawStore states;
    private final RawStore timers;
    private final Codec<?> stateCodec;
    private final ByteSink buffer = new ByteSink(256);

    KeyStores(OperatorContext context, TimerOperator.Config config) {
        this.states = context.store(config.stateStore());
        this.timers = context.store(config.timerStore());
        this.keys = context.storeKeyCodec(config.stateStore());
        this.stateCodec = context.storeValueCodec(config.stateStore());
        this.byEventTime = new DueQueue(context.store(config.queueStore()), Clock.EVENT_TIME);
        this.byWallClock = new DueQueue(context.store(config.queueStore()), Clock.WALL_CLOCK);
        this.further = new FurtherTimers(context.store(config.queueStore()), this::queue);
        for (String name : List.of(config.stateStore(), config.timerStore(), config.queueStore())) {
            context.store(name).keepCacheComplete();
        }
    }

    DueQueue queue(Clock clock) {
        return clock == Clock.EVENT_TIME ? byEventTime : byWallClock;
    }

    @Nullable
    Object state(byte[] key) {
        return Field.of(read(states, key), stateCodec).get();
    }

    void setState(byte[] key, @Nullable Object state) {
        byte[] bytes = state == null ? null : Field.of(state).toArray(stateCodec, buffer);
        int slot = load(states, key);
        if (Arrays.equals(bytes, states.copyOfValue(slot))) {
            return;
        }
        if (bytes == null) {
            states.delete(slot);
        } else {
            states.put(slot, bytes, 0, bytes.length);
        }
    }

    /** Keeps the value in the cache of the store, because a call reads it again before it changes it. */
    private static byte @Nullable [] read(RawStore store, byte[] key) {
        return store.copyOfValue(load(store, key));
    }

    private static int load(RawStore store, byte[] key) {
        int slot = store.slot(key, 0, key.length);
        store.load();
        return slot;
    }

    KeyTimers timers(byte[] key) {
        return KeyTimers.of(read(timers, key));
    }

    /** Returns the timers that an entry of a queue stands for. Unlike {@link #timers}, it leaves the cache of the store as it is. */
    List<Timer> timersOf(byte[] entry) {
        return DueQueue.isFurtherTimer(entry)
                ? List.of(
                        Timer.read(ByteBuffer.wrap(queue(DueQueue.clock(entry)).value(entry))))
                : KeyTimers.of(timers.get(DueQueue.key(entry))).timers();
    }

    /** Removes the timer that is next at the first entry of a queue. Of the timers of a key with the same time, that is the one set first. */
    Timer takeTimer(byte[] entry) {
        TimerChanges changes = new TimerChanges(this, DueQueue.key(entry));
        Timer listed = changes.listed().first(DueQueue.clock(entry));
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

    void replaceTimers(byte[] key, KeyTimers before, KeyTimers after) {
        if (after.equals(before)) {
            return;
        }
        if (after.isEmpty()) {
            timers.delete(key);
        } else {
            timers.put(key, after.toBytes());
        }
        move(key, byEventTime, before.first(Clock.EVENT_TIME), after.first(Clock.EVENT_TIME));
        move(key, byWallClock, before.first(Clock.WALL_CLOCK), after.first(Clock.WALL_CLOCK));
    }

    private static void move(byte[] key, DueQueue queue, @Nullable Timer before, @Nullable Timer after) {
        if (before != null && after != null && before.time().equals(after.time())) {
            return;
        }
        if (before != null) {
            queue.delete(queue.entry(before.time().toEpochMilli(), DueQueue.OF_TIMER, key));
        }
        if (after != null) {
            queue.put(queue.entry(after.time().toEpochMilli(), DueQueue.OF_TIMER, key), NO_VALUE);
        }
    }
}
