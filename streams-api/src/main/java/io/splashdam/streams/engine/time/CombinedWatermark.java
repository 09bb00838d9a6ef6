package io.splashdam.streams.engine.time;

import io.splashdam.streams.kstream.Watermarks;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes the watermark of a task: the minimum of the watermarks of its inputs. An input is a partition that the task
 * reads, or a task before it.
 *
 * <pre>
 *   input        latest 12:07, bound 5 s   ─► 12:06:55 ─┐
 *   input        latest 12:03, bound 5 s   ─► 12:02:55 ─┴─► 12:02:55
 *   input, idle  latest 11:00               ignored; if all inputs are idle, the maximum is used
 * </pre>
 *
 * <p>The watermark never decreases. Owned by the task's thread. The caller passes the wall-clock time.
 */
public final class CombinedWatermark {
    /** The watermark before all inputs have one. */
    public static final long NONE = -1;

    private final Map<String, Input> inputs = new LinkedHashMap<>();

    /** The inputs, and the partitions of other tasks that are awaited too. */
    private final Set<Input> awaited = new LinkedHashSet<>();

    private long combinedMs = NONE;
    private boolean isIdle;

    private static final class Input {
        /** How the watermark of a partition is computed; null if the input is a task. */
        final @Nullable Watermarks source;

        /** For a partition the latest timestamp that has been read, for a task its watermark. */
        long latestMs = NONE;

        /** When records were last read from the partition, by the wall clock. */
        long lastReadMs;

        /** The time up to which the partition has followed others while it was idle. */
        long followedMs = NONE;

        boolean isIdle;

        Input(@Nullable Watermarks source, long nowMs) {
            this.source = source;
            this.lastReadMs = nowMs;
        }

        long watermarkMs(long nowMs) {
            if (source == null || latestMs == NONE) {
                return Math.max(followedMs, latestMs);
            }
            long passedMs = isIdle && source.isByWallClock() ? Math.max(0, nowMs - lastReadMs) : 0;
            return Math.max(followedMs, latestMs - source.outOfOrdernessMs() + passedMs);
        }
    }

    /** Adds a partition of a source as an input. */
    public void addSource(String name, Watermarks watermarks, long nowMs) {
        add(name, new Input(watermarks, nowMs));
    }

    /** Adds a task that sends records to this one as an input. */
    public void addTask(String name) {
        add(name, new Input(null, 0));
    }

    private void add(String name, Input input) {
        awaited.remove(inputs.put(name, input));
        awaited.add(input);
    }

    /** Waits for the partitions that another task of the same thread reads, but not for the watermark of that task. */
    public void awaitSourcesOf(CombinedWatermark other) {
        other.inputs.values().stream().filter(input -> input.source != null).forEach(awaited::add);
    }

    /** Returns true if there is an input with this name. */
    public boolean has(String name) {
        return inputs.containsKey(name);
    }

    private Input input(String name) {
        Input found = inputs.get(name);
        if (found == null) {
            throw new IllegalArgumentException("Expected one of " + inputs.keySet() + ", but found " + name);
        }
        return found;
    }

    /**
     * Called when records of a partition have been read.
     *
     * @param latestMs the latest timestamp of these records
     * @param nowMs the wall-clock time
     */
    public void onRecordsRead(String name, long latestMs, long nowMs) {
        Input input = input(name);
        input.latestMs = Math.max(input.latestMs, latestMs);
        input.lastReadMs = nowMs;
        input.isIdle = false;
    }

    /**
     * Restores the latest timestamp that an earlier run of the task had read. This does not count as activity of the
     * partition.
     */
    public void restore(String name, long latestMs) {
        Input input = input(name);
        input.latestMs = Math.max(input.latestMs, latestMs);
    }

    /** Returns the latest timestamp that has been read from a partition, or {@link #NONE}. */
    public long latestMs(String name) {
        return input(name).latestMs;
    }

    /** Returns when records were last read from a partition, by the wall clock. */
    public long lastReadMs(String name) {
        return input(name).lastReadMs;
    }

    /** Advances the watermark of a partition to one that includes it, and so passes it only while it is idle. */
    public void follow(String name, long watermarkMs) {
        Input input = input(name);
        input.followedMs = Math.max(input.followedMs, watermarkMs);
    }

    /** Updates the watermark and the idleness of a task before this one, or of all writers of a topic. */
    public void onTaskWatermark(String name, long watermarkMs, boolean isIdleNow) {
        Input input = input(name);
        input.latestMs = watermarkMs;
        input.isIdle = isIdleNow;
    }

    /**
     * Computes the watermark at a wall-clock time.
     *
     * @param isReadToEnd returns true for a partition that has been read up to its end. An input with unread records is
     *     slow, not idle.
     */
    public void combine(long nowMs, Predicate<String> isReadToEnd) {
        findIdle(nowMs, isReadToEnd);
        combinedMs = nextMs(nowMs);
        isIdle = idleCount() == inputs.size();
    }

    /** Marks the partitions that have become idle; see {@link #combine}. */
    public void findIdle(long nowMs, Predicate<String> isReadToEnd) {
        inputs.forEach((name, input) -> {
            if (input.source != null && !input.isIdle && nowMs - input.lastReadMs >= input.source.idleAfterMs()) {
                input.isIdle = isReadToEnd.test(name);
            }
        });
    }

    /** Returns the watermark that the inputs allow, without advancing to it. */
    public long nextMs(long nowMs) {
        long leastMs = Long.MAX_VALUE;
        long greatestMs = NONE;
        for (Input input : awaited) {
            long watermarkMs = input.watermarkMs(nowMs);
            greatestMs = Math.max(greatestMs, watermarkMs);
            leastMs = input.isIdle ? leastMs : Math.min(leastMs, watermarkMs);
        }
        return Math.max(combinedMs, Math.min(leastMs, greatestMs));
    }

    /** Returns true if any input is idle. */
    public boolean hasIdle() {
        return idleCount() > 0;
    }

    private int idleCount() {
        int idle = 0;
        for (Input input : inputs.values()) {
            idle += input.isIdle ? 1 : 0;
        }
        return idle;
    }

    /**
     * Returns the watermark: no more records before this time are expected. {@link #NONE} until all inputs have a
     * watermark.
     */
    public long watermarkMs() {
        return combinedMs;
    }

    /** Returns true if all inputs are idle. */
    public boolean isIdle() {
        return isIdle;
    }
}
