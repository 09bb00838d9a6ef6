package io.splashdam.streams.engine.topology;

/**
 * Says what may close the windows of a store. It has only flags, because the fingerprints of pipelines ignore these.
 *
 * @param isOptional true if the aggregation sends updates, and states neither a grace period nor a place for late records
 * @param hasRetention true if the program states the retention of the store
 * @param isByRetention true if the planner keeps the windows open as long as the store retains them
 */
public record WindowClosing(boolean isOptional, boolean hasRetention, boolean isByRetention) {
    /** The windows close after their grace period, or the store has none. */
    public static final WindowClosing BY_GRACE = new WindowClosing(false, false, false);

    public WindowClosing byRetention() {
        return new WindowClosing(isOptional, hasRetention, true);
    }
}
