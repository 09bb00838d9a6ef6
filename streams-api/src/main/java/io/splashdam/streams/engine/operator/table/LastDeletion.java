package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.TaskProgress;

/**
 * Tells the joins with an unversioned table when a row was last deleted or has expired in this run. An older record that finds no row
 * may have missed that one.
 *
 * <p>Owned by the task's thread.
 */
public final class LastDeletion {
    private long timeMs = TaskProgress.NONE;

    private LastDeletion() {}

    /** Returns the instance that the writer and the readers of a store share. */
    public static LastDeletion of(OperatorContext context, String store) {
        return context.shared("last deletion in " + context.store(store).name(), LastDeletion::new);
    }

    void onDeleted(long timestampMs) {
        timeMs = Math.max(timeMs, timestampMs);
    }

    /** Returns the greatest timestamp of a deletion in milliseconds, or -1. */
    public long timeMs() {
        return timeMs;
    }
}
