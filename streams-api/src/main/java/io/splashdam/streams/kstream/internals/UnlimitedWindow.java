package io.splashdam.streams.kstream.internals;

import io.splashdam.streams.kstream.Window;

/** Represents a window that begins at a time and never ends. */
public final class UnlimitedWindow extends Window {
    /** Creates a window that begins at {@code startMs}, in milliseconds since 1970. */
    public UnlimitedWindow(long startMs) {
        super(startMs, Long.MAX_VALUE);
    }

    @Override
    public boolean overlap(Window other) {
        expectKindOf(other);
        return true;
    }
}
