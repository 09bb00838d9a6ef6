package io.splashdam.streams.kstream;

import io.splashdam.streams.kstream.internals.UnlimitedWindow;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Defines a single window without an end. It contains all records from a start time on. */
public final class UnlimitedWindows extends Windows<UnlimitedWindow> {
    /** The start of the window in milliseconds since 1970. */
    public final long startMs;

    private UnlimitedWindows(long startMs) {
        this.startMs = startMs;
        if (startMs < 0) {
            throw new IllegalArgumentException("Window start time (startMs) cannot be negative.");
        }
    }

    /** Creates a window that contains all records. */
    public static UnlimitedWindows of() {
        return new UnlimitedWindows(0);
    }

    /** Returns a window that contains the records from {@code start} on. */
    public UnlimitedWindows startOn(Instant start) {
        if (start == null) {
            throw new IllegalArgumentException("Invalid value for parameter \"start\": it cannot be null");
        }
        return new UnlimitedWindows(start.toEpochMilli());
    }

    @Override
    public Map<Long, UnlimitedWindow> windowsFor(long timestampMs) {
        return timestampMs >= startMs ? Map.of(startMs, new UnlimitedWindow(startMs)) : Map.of();
    }

    /** Returns the start of the window in milliseconds since 1970. */
    public long startMs() {
        return startMs;
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long gracePeriodMs() {
        return NO_GRACE_PERIOD;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UnlimitedWindows windows && windows.startMs == startMs;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(startMs);
    }

    @Override
    public String toString() {
        return "UnlimitedWindows{startMs=" + startMs + "}";
    }
}
