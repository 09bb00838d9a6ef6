package io.splashdam.streams.kstream.internals;

import io.splashdam.streams.kstream.Window;

/** Represents a window of a fixed size. Its start is inclusive and its end is exclusive. */
public class TimeWindow extends Window {
    /** Creates a window. Times are in milliseconds since 1970. */
    public TimeWindow(long startMs, long endMs) {
        super(startMs, endMs);
        if (startMs == endMs) {
            throw new IllegalArgumentException(
                    "A time window that starts and ends at " + startMs + " is empty; its end is exclusive");
        }
    }

    /**
     * Returns the window of a size that begins at {@code startMs}. Its end is {@link Long#MAX_VALUE} if the sum would
     * overflow.
     */
    public static TimeWindow ofSize(long startMs, long sizeMs) {
        long endMs = startMs + sizeMs;
        return new TimeWindow(startMs, endMs < 0 ? Long.MAX_VALUE : endMs);
    }

    @Override
    public boolean overlap(Window other) {
        expectKindOf(other);
        return start() < other.end() && other.start() < end();
    }
}
