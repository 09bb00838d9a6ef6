package io.splashdam.streams.kstream.internals;

import io.splashdam.streams.kstream.Window;

/** Represents the window of a session. Both its start and its end are inclusive. */
public final class SessionWindow extends Window {
    /** Creates a window. Times are in milliseconds since 1970. */
    public SessionWindow(long startMs, long endMs) {
        super(startMs, endMs);
    }

    @Override
    public boolean overlap(Window other) {
        expectKindOf(other);
        return start() <= other.end() && other.start() <= end();
    }
}
