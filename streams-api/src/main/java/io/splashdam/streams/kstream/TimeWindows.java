package io.splashdam.streams.kstream;

import io.splashdam.streams.kstream.internals.TimeWindow;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Defines windows of a fixed size. They are tumbling windows by default, and hopping windows if they advance by less
 * than their size.
 *
 * <pre>{@code
 * TimeWindows.ofSizeAndGrace(Duration.ofMinutes(5), Duration.ofSeconds(10)).advanceBy(Duration.ofMinutes(1))
 * }</pre>
 *
 * <p>In a pipeline, a window without a grace period stays open, as {@code docs/guides/time.md#windows-that-stay-open}
 * describes. It closes at its end if a processor uses its store. It also does so if the store is in memory, has no
 * changelog, has its own {@code retention.ms}, or comes from your own supplier, unless a built-in store has
 * {@code withRetention}. A window that has closed stays closed if you remove the limit, until you recalculate.
 *
 * <p>The end of the input calls no punctuations. It waits for a {@code delay} or {@code retry} only if a window or a
 * join of streams follows. In a cycle, results that return to closed windows are late.
 *
 * <p>If two tables of windows are joined, each waits for a lagging input, but for at most a day of event time plus the
 * retention. They also keep their windows for held records, so use watermarks with {@code idleAfter} if an input can be
 * quiet for long. A store from your own supplier keeps nothing beyond its retention. The join has a result for each
 * change of either table.
 *
 * <p>A record that {@code withLateRecords} saves gets the headers {@code splashdam.late.window.start}, {@code .window.end} and
 * {@code .closed.up.to}, in milliseconds as text.
 *
 * <p>With {@code backfill=true}, no window closes before the end of the input. When the producer has finished, call {@code endInput}
 * or {@code Pipeline.run}, or start again without the setting. Windows that an earlier run has closed stay closed.
 *
 * <p>A delayed record can begin a second session after the result of the first, and is then reported as {@code late_for_result}.
 *
 * <p>A table keeps a window for its retention, by default the size of the window plus the grace period, unless the window stays open.
 * A record that looks up an older window is dropped as late. Give the table a longer {@code Materialized.withRetention} to look
 * further back, or to join final results after a change of their key. For one final result of two tables of windows, use
 * {@code cogroup} and {@code suppress}.
 */
public final class TimeWindows extends Windows<TimeWindow> {
    /** The size of a window in milliseconds. */
    public final long sizeMs;

    /** The time between the starts of two successive windows, in milliseconds. */
    public final long advanceMs;

    private final long graceMs;

    /** The field must not be final, because the fingerprint of a pipeline includes all final fields. */
    private boolean hasGracePeriod;

    private TimeWindows(long sizeMs, long advanceMs, long graceMs, boolean hasGracePeriod) {
        this.sizeMs = sizeMs;
        this.advanceMs = advanceMs;
        this.graceMs = graceMs;
        this.hasGracePeriod = hasGracePeriod;
        if (sizeMs <= 0) {
            throw new IllegalArgumentException("The window size is " + sizeMs + " ms; use at least 1 ms");
        }
        if (advanceMs <= 0 || advanceMs > sizeMs) {
            throw new IllegalArgumentException(
                    ("Windows of %d ms cannot advance by %d ms; use a step between 1 ms and their size")
                            .formatted(sizeMs, advanceMs));
        }
        if (graceMs < 0) {
            throw new IllegalArgumentException("Grace period must not be negative.");
        }
    }

    /** Creates tumbling windows that close when stream time reaches their end, or {@linkplain #hasGracePeriod stay open} in a pipeline. */
    public static TimeWindows ofSizeWithNoGrace(Duration size) {
        long sizeMs = ms(size, "size");
        return new TimeWindows(sizeMs, sizeMs, 0, false);
    }

    /** Creates tumbling windows that close when stream time has passed their end by {@code afterWindowEnd}. */
    public static TimeWindows ofSizeAndGrace(Duration size, Duration afterWindowEnd) {
        long sizeMs = ms(size, "size");
        return new TimeWindows(sizeMs, sizeMs, ms(afterWindowEnd, "afterWindowEnd"), true);
    }

    /** Returns windows of the same size, of which a new one begins every {@code advance}. */
    public TimeWindows advanceBy(Duration advance) {
        return new TimeWindows(sizeMs, ms(advance, "advance"), graceMs, hasGracePeriod);
    }

    @Override
    public Map<Long, TimeWindow> windowsFor(long timestampMs) {
        Map<Long, TimeWindow> windows = new LinkedHashMap<>();
        for (long startMs = firstStartMs(timestampMs); startMs <= timestampMs; startMs += advanceMs) {
            windows.put(startMs, TimeWindow.ofSize(startMs, sizeMs));
        }
        return windows;
    }

    /** Returns the start of the earliest window that contains a timestamp, in milliseconds since 1970. */
    public long firstStartMs(long timestampMs) {
        return Math.max(0, timestampMs - sizeMs + advanceMs) / advanceMs * advanceMs;
    }

    /** Returns the time between the starts of two successive windows, in milliseconds. */
    public long advanceMs() {
        return advanceMs;
    }

    @Override
    public long size() {
        return sizeMs;
    }

    @Override
    public long gracePeriodMs() {
        return graceMs;
    }

    /**
     * Returns false if these windows come from {@link #ofSizeWithNoGrace}. A pipeline then keeps them open, unless the
     * topology needs them to close. Kafka Streams does not have this method.
     */
    public boolean hasGracePeriod() {
        return hasGracePeriod;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TimeWindows windows
                && windows.sizeMs == sizeMs
                && windows.advanceMs == advanceMs
                && windows.graceMs == graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(sizeMs, advanceMs, graceMs);
    }

    @Override
    public String toString() {
        return "TimeWindows{sizeMs=" + sizeMs + ", advanceMs=" + advanceMs + ", graceMs=" + graceMs + "}";
    }
}
