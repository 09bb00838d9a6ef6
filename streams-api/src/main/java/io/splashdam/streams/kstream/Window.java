package io.splashdam.streams.kstream;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Represents a time interval in milliseconds since 1970. Immutable. */
public abstract class Window {
    protected final long startMs;
    protected final long endMs;

    /** Creates a window. Throws an {@link IllegalArgumentException} if the start is negative or after the end. */
    public Window(long startMs, long endMs) {
        if (startMs < 0) {
            throw new IllegalArgumentException("A window cannot start at " + startMs + "; the earliest time is 0");
        }
        if (endMs < startMs) {
            throw new IllegalArgumentException("A window cannot end at " + endMs + ", before its start at " + startMs);
        }
        this.startMs = startMs;
        this.endMs = endMs;
    }

    /** Returns the first millisecond of the window. */
    public long start() {
        return startMs;
    }

    /**
     * Returns the end of the window. It is the timestamp of the last record for a session, and the first millisecond
     * after the window otherwise.
     */
    public long end() {
        return endMs;
    }

    /** Returns the start as an instant. */
    public Instant startTime() {
        return Instant.ofEpochMilli(startMs);
    }

    /** Returns the end as an instant. */
    public Instant endTime() {
        return Instant.ofEpochMilli(endMs);
    }

    /**
     * Returns true if both windows have a time in common.
     *
     * @throws IllegalArgumentException if the windows are of different types
     */
    public abstract boolean overlap(Window other);

    /** Throws an {@link IllegalArgumentException} if the other window is of another type. */
    protected final void expectKindOf(Window other) {
        if (other.getClass() != getClass()) {
            throw new IllegalArgumentException(
                    "Expected a window of " + getClass() + " to compare with, but found one of " + other.getClass());
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other != null
                && other.getClass() == getClass()
                && ((Window) other).startMs == startMs
                && ((Window) other).endMs == endMs;
    }

    @Override
    public int hashCode() {
        return (int) (((startMs << 32) | endMs) % 0xFFFFFFFFL);
    }

    @Override
    public String toString() {
        return "Window{startMs=" + startMs + ", endMs=" + endMs + "}";
    }
}
