package io.splashdam.streams.kstream;

/** Determines when a windowed aggregation forwards the result of a window (KIP-825). */
public enum EmitStrategy {
    /** Forwards an update each time the result changes. */
    ON_WINDOW_UPDATE,

    /** Forwards the final result once, when the window has closed. */
    ON_WINDOW_CLOSE;

    /** Returns {@link #ON_WINDOW_UPDATE}. */
    public static EmitStrategy onWindowUpdate() {
        return ON_WINDOW_UPDATE;
    }

    /** Returns {@link #ON_WINDOW_CLOSE}. */
    public static EmitStrategy onWindowClose() {
        return ON_WINDOW_CLOSE;
    }
}
