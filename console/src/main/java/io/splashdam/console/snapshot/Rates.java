package io.splashdam.console.snapshot;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Calculates how fast numbers change. Used by one thread at a time. */
final class Rates {
    /** Limits the readings of a number, whose times a client may have chosen. */
    private static final int MAX_READINGS_PER_WINDOW = 16;

    private final long windowMs;
    private Map<List<?>, Deque<Reading>> current = new HashMap<>();
    private Map<List<?>, Deque<Reading>> previous = new HashMap<>();

    /** Stands for all readings from {@code fromMs} to {@code timeMs}, so that a constant number takes little memory. */
    private record Reading(long fromMs, long timeMs, long value) {}

    /** @param windowMs a rate covers at least this time, once the number has been read for so long */
    Rates(long windowMs) {
        this.windowMs = windowMs;
    }

    /** Forgets the numbers that were not read since the last call. */
    void beginRound() {
        previous = current;
        current = new HashMap<>();
    }

    /** Returns the rate of a counter. If it has decreased, it has been reset. */
    double ofCounter(List<?> key, long timeMs, long value) {
        forgetIfReset(key, key, value);
        return ofGauge(key, timeMs, value);
    }

    /** Forgets the readings of a number if a counter has decreased. Must be called before that counter is read. */
    void forgetIfReset(List<?> key, List<?> counter, long value) {
        Deque<Reading> known = previous.get(counter);
        if (known != null && known.getLast().value() > value) {
            previous.remove(key);
        }
    }

    /** Returns the change per second, which is 0 at the first reading. */
    double ofGauge(List<?> key, long timeMs, long value) {
        Deque<Reading> readings = previous.get(key);
        if (readings == null || readings.getLast().timeMs() > timeMs) {
            readings = new ArrayDeque<>(2);
        }
        current.put(key, readings);
        if (readings.isEmpty() || timeMs - readings.getLast().timeMs() >= windowMs / MAX_READINGS_PER_WINDOW) {
            boolean isSame = !readings.isEmpty() && readings.getLast().value() == value;
            readings.addLast(new Reading(isSame ? readings.removeLast().fromMs() : timeMs, timeMs, value));
        }
        Reading first = readings.removeFirst();
        while (!readings.isEmpty() && timeMs - readings.getFirst().fromMs() >= windowMs) {
            first = readings.removeFirst();
        }
        readings.addFirst(first);
        long sinceMs = Math.min(first.timeMs(), Math.max(first.fromMs(), timeMs - windowMs));
        return sinceMs == timeMs ? 0 : (value - first.value()) * 1_000.0 / (timeMs - sinceMs);
    }
}
