package io.splashdam.streams.engine.time;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Keeps the stream times of a task's operators across restarts, so that closed windows stay closed. The time of an
 * operator can be far behind that of its task, for example after a filter. The times are committed with the offsets
 * (ADR 50).
 *
 * <p>Owned by the task's thread.
 */
public final class OperatorTimes {
    /** Marks these entries in the metadata of an offset. The name of a store cannot contain it. */
    public static final String PREFIX = "~";

    private final Map<String, Time> times = new HashMap<>();
    private volatile boolean hasTimes;
    private volatile long earliestMs = WatermarkInput.NONE;

    private record Time(LongSupplier read, LongConsumer resume) {}

    public void keep(String name, LongSupplier read, LongConsumer resume) {
        hasTimes = true;
        // The metadata is limited to 4 KiB, and generated names are long.
        String entry = PREFIX + Integer.toUnsignedString(name.hashCode(), Character.MAX_RADIX);
        if (times.putIfAbsent(entry, new Time(read, resume)) != null) {
            // The operators of a cogroup share a store, but each has its own time.
            keep(name + "+", read, resume);
        }
    }

    /** Passes a committed entry to its operator. An entry of an operator that no longer exists is ignored. */
    public void resume(String entry, long timeMs) {
        Time time = times.get(entry);
        if (time != null) {
            time.resume().accept(timeMs);
            earliestMs = earlier(earliestMs, timeMs);
        }
    }

    /** Adds an entry for each operator that has a time. The names of the entries begin with {@code owner}. */
    public void addTo(Map<String, Long> entries, String owner) {
        long earliest = WatermarkInput.NONE;
        for (Map.Entry<String, Time> each : times.entrySet()) {
            long timeMs = each.getValue().read().getAsLong();
            if (timeMs != WatermarkInput.NONE) {
                entries.put(owner + each.getKey(), timeMs);
                earliest = earlier(earliest, timeMs);
            }
        }
        earliestMs = earliest;
    }

    private static long earlier(long knownMs, long timeMs) {
        return knownMs == WatermarkInput.NONE ? timeMs : Math.min(knownMs, timeMs);
    }

    /**
     * Returns the lowest time of the operators at the last commit. May be called by any thread.
     *
     * @param ofTaskMs is returned if no operator has a time of its own
     */
    public long earliestMs(long ofTaskMs) {
        return hasTimes ? earliestMs : ofTaskMs;
    }
}
