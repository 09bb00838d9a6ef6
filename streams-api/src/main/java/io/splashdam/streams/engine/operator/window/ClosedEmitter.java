package io.splashdam.streams.engine.operator.window;

import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.WaitingCount;
import java.util.List;
import java.util.function.LongPredicate;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Forwards the final result of each window or session that has closed. Owned by the task's thread. */
abstract class ClosedEmitter {
    private final EmittedTime emitted;

    /** Holds closed windows. They stay readable until the next commit, even if the store's time advances. */
    @FunctionalInterface
    interface Closed {
        /** Forwards the results, and returns true if there are any. */
        boolean forward(@Nullable Origin origin, List<Header> headers);
    }

    ClosedEmitter(EmittedTime emitted) {
        this.emitted = emitted;
    }

    /** Returns the windows that have closed between two times, or null if there can be none. */
    abstract @Nullable Closed find(long emittedMs, long closeTimeMs);

    /**
     * Counts the windows that have not been forwarded.
     *
     * @param delayMs how far the close time is behind the operator's time
     */
    final void countOpen(WaitingCount count, long delayMs) {
        forEachOpen(emitted.get(), closeTimeMs -> count.add(1, closeTimeMs + delayMs));
    }

    /** Passes the least close time that forwards each window that is open at {@code emittedMs}, until that returns false. */
    abstract void forEachOpen(long emittedMs, LongPredicate action);

    /**
     * Updates the windows of a row, and then forwards the results of those that the row has closed. They are found
     * before the update, because it can make them expire.
     */
    final void emitAfter(Runnable update, long closeTimeMs, Row in) {
        Closed closed = find(emitted.get(), closeTimeMs);
        try {
            update.run();
        } finally {
            emit(closed, closeTimeMs, in.origin(), in.headers());
        }
    }

    /** Forwards the results of the windows that a watermark has closed. Returns true if there are any. */
    final boolean emit(long closeTimeMs) {
        return emit(find(emitted.get(), closeTimeMs), closeTimeMs, null, List.of());
    }

    private boolean emit(@Nullable Closed closed, long closeTimeMs, @Nullable Origin origin, List<Header> headers) {
        if (closed == null) {
            return false;
        }
        boolean hasForwarded = closed.forward(origin, headers);
        emitted.set(closeTimeMs, origin);
        return hasForwarded;
    }
}
