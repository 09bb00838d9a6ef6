package io.splashdam.streams.engine.watermark;

import io.splashdam.broker.failure.FormatVersion;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps the stream times of a task's operators across restarts, so that closed windows stay closed. The time of an
 * operator can be far behind that of its task, for example after a filter. The times are committed with the offsets
 * (docs/internals/design/kafka-streams.md).
 *
 * <p>Owned by the task's thread.
 */
public final class OperatorTimes {
    /** Marks these entries in the metadata of an offset. The name of a store cannot contain it. */
    public static final String PREFIX = "~";

    /** Follows the name of a store in the name of the time up to which it has emitted final results. */
    public static final String EMITTED = " emitted";

    /** Follows the name of a store in the name of the {@code JoinLimit} of a join with its windows. */
    public static final String JOINED = " joined";

    /** Follows the name of a store in the name of the time that holds have postponed. */
    public static final String POSTPONED = " postponed";

    /** Follows the name of a store in the name of the least lag of a {@code TimerClock}. */
    public static final String LAG = " lag";

    /** Follows the name of a store in the name of the event time to which the wall clock has advanced its timers. */
    public static final String BY_CLOCK = " by clock";

    /** Follows the name of a store in the name of the time that an {@code IdleOperator} has taken from other tasks. */
    public static final String FOLLOWED = " followed";

    /** Follows the name of a store in the name of a mark that its timers wait for the rest of a batch of older records. */
    public static final String OLDER = " older";

    /** Follows the name of a store in the name of the time of the newest record that its operator with timers no longer keeps. */
    public static final String FORGOTTEN = " forgotten";

    /** Follows the name of a store in the name of the time up to which it has closed windows that have no grace period. */
    public static final String CLOSED = " closed";

    /** Follows the name of a store in the name of the event time of an operator that does not {@link #keep} a stream time. */
    public static final String REACHED = " reached";

    /** The operators of one store whose times follow it to other tasks. A cogroup has one for each input. */
    private static final int MAX_MOVED_PER_STORE = 64;

    /** The format version that the offsets of tasks with timers name. */
    public static final long FORMAT_OF_TIMERS = 7;

    private final Map<String, Time> times = new HashMap<>();
    private long[] checkedMs = {};
    private boolean hasTimers;
    private volatile boolean hasTimes;
    private volatile long earliestMs = WatermarkInput.NONE;

    private record Time(LongSupplier read, LongConsumer resume, boolean isCurrent) {}

    public void keep(String name, LongSupplier read, LongConsumer resume) {
        hasTimes = true;
        add(name, new Time(read, resume, true));
    }

    /**
     * Keeps a time that only an earlier topology has committed here. For example, a new watermark must not open the windows
     * that stream time has closed.
     */
    public void inherit(String name, LongConsumer resume) {
        LongAccumulator inheritedMs = new LongAccumulator(Math::max, WatermarkInput.NONE);
        add(name, new Time(inheritedMs::get, resume.andThen(inheritedMs::accumulate), false));
    }

    /** Keeps a time other than the stream time of an operator. It does not count for {@link #earliestMs}. */
    public void keepAside(String name, LongSupplier read, LongConsumer resume) {
        add(name, new Time(read, resume, false));
    }

    /** Lets each commit name the format of timers, so that an earlier version refuses the task instead of misreading its stores. */
    public void declareTimers() {
        hasTimers = true;
    }

    private void add(String name, Time time) {
        if (times.putIfAbsent(entry(name), time) != null) {
            // The operators of a cogroup share a store, but each has its own time.
            add(name + "+", time);
        }
    }

    /** Returns the entry of a time. It is a hash, because the metadata is limited to 4 KiB, and generated names are long. */
    public static String entry(String name) {
        return PREFIX + Integer.toUnsignedString(name.hashCode(), Character.MAX_RADIX);
    }

    /** Returns the entries that the operators of a store may have. */
    public static List<String> entries(String store) {
        return Stream.concat(
                        Stream.of(EMITTED, LAG, BY_CLOCK, FOLLOWED, OLDER, FORGOTTEN, CLOSED)
                                .map(suffix -> store + suffix),
                        Stream.of(store, store + POSTPONED, store + JOINED, store + REACHED)
                                .flatMap(OperatorTimes::ofEachOperator))
                .map(OperatorTimes::entry)
                .toList();
    }

    public static List<String> postponedEntries(String store) {
        return ofEachOperator(store + POSTPONED).map(OperatorTimes::entry).toList();
    }

    /** Returns the entries that say which event time the operators of a store have reached. */
    public static Stream<String> reachedEntries(String store) {
        return Stream.of(store, store + REACHED)
                .flatMap(OperatorTimes::ofEachOperator)
                .map(OperatorTimes::entry);
    }

    /** Returns true if an operator {@linkplain #keep keeps} its stream time under the name of a store. */
    public boolean hasTime(String store) {
        return times.get(entry(store)) instanceof Time time && time.isCurrent();
    }

    private static Stream<String> ofEachOperator(String first) {
        return Stream.iterate(first, name -> name + "+").limit(MAX_MOVED_PER_STORE);
    }

    /** Passes a committed entry to its operator. An entry of an operator that no longer exists is ignored. */
    public void resume(String entry, long timeMs) {
        Time time = times.get(entry);
        if (time != null) {
            time.resume().accept(timeMs);
            earliestMs = time.isCurrent() ? earlier(earliestMs, timeMs) : earliestMs;
        }
    }

    /** Adds an entry for each operator that has a time. The names of the entries begin with {@code owner}. */
    public void addTo(Map<String, Long> entries, String owner) {
        long earliest = WatermarkInput.NONE;
        for (Map.Entry<String, Time> each : times.entrySet()) {
            long timeMs = each.getValue().read().getAsLong();
            if (timeMs != WatermarkInput.NONE) {
                entries.put(owner + each.getKey(), timeMs);
                earliest = each.getValue().isCurrent() ? earlier(earliest, timeMs) : earliest;
            }
        }
        if (hasTimers) {
            entries.put(FormatVersion.KEY, FORMAT_OF_TIMERS);
        }
        earliestMs = earliest;
    }

    /** Returns true if a time differs from that of the last call. */
    public boolean hasChanged() {
        long[] nowMs = times.values().stream()
                .mapToLong(time -> time.read().getAsLong())
                .toArray();
        boolean hasChanged = !Arrays.equals(nowMs, checkedMs);
        checkedMs = nowMs;
        return hasChanged;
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
