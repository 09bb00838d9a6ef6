package io.splashdam.streams.engine.operator;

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

    private record Time(LongSupplier read, LongConsumer resume) {}

    OperatorTimes() {}

    void keep(String name, LongSupplier read, LongConsumer resume) {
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
        }
    }

    /** Adds an entry for each operator that has a time. The names of the entries begin with {@code owner}. */
    public void addTo(Map<String, Long> entries, String owner) {
        times.forEach((entry, time) -> {
            long timeMs = time.read().getAsLong();
            if (timeMs != TaskProgress.NONE) {
                entries.put(owner + entry, timeMs);
            }
        });
    }
}
