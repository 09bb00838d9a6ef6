package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.store.RawWindowStore;
import io.splashdam.state.store.WindowCursor;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.table.TableState;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windows;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the final result of each time window that has closed, ordered by start and key.
 *
 * <p>Owned by the task's thread.
 */
final class ClosedWindowEmitter extends ClosedEmitter {
    private final RawWindowStore store;
    private final WindowedTable table;
    private final Windows<?> windows;

    ClosedWindowEmitter(RawWindowStore store, WindowedTable table, Windows<?> windows) {
        super(table.emittedTime(store::storedTimeMs, store::storedTimeMs));
        this.store = store;
        this.table = table;
        table.keepExpired();
        this.windows = windows;
    }

    @Override
    void forEachOpen(long emittedUpToMs, LongPredicate action) {
        long firstMs = firstOpenStartMs(emittedUpToMs);
        try (WindowCursor cursor = store.fetchAll(firstMs, Long.MAX_VALUE)) {
            boolean wantsMore = true;
            while (wantsMore && cursor.next()) {
                wantsMore = action.test(endMs(cursor.startMs()));
            }
        }
    }

    @Override
    @Nullable
    Closed find(long emittedUpToMs, long closedUpToMs) {
        long lastMs = lastClosedStartMs(closedUpToMs);
        if (closedUpToMs <= emittedUpToMs || lastMs < 0) {
            return null;
        }
        boolean isFirst = emittedUpToMs == TaskProgress.NONE;
        long firstMs = firstOpenStartMs(emittedUpToMs);
        if (!isFirst && isSameWindows(firstMs - 1, lastMs)) {
            return null;
        }
        // The cursor opens nothing before its first entry is read.
        WindowCursor cursor = store.fetchAll(firstMs, lastMs);
        return (origin, headers) -> {
            boolean hasForwarded = false;
            try (cursor) {
                while (cursor.next()) {
                    hasForwarded = true;
                    byte[] value = cursor.value();
                    table.emitFinal(cursor.storedKey(), value, TableState.readLong(value, 0), origin, headers);
                }
            }
            return hasForwarded;
        };
    }

    private long firstOpenStartMs(long emittedUpToMs) {
        return emittedUpToMs == TaskProgress.NONE ? 0 : Math.max(0, lastClosedStartMs(emittedUpToMs)) + 1;
    }

    private long endMs(long startMs) {
        return windows instanceof CalendarWindows calendar
                ? calendar.windowOf(startMs).end()
                : startMs + windows.size();
    }

    private long lastClosedStartMs(long closedUpToMs) {
        return windows instanceof CalendarWindows calendar
                ? calendar.windowOf(closedUpToMs).start() - 1
                : closedUpToMs - windows.size();
    }

    private boolean isSameWindows(long oneMs, long otherMs) {
        return windows instanceof TimeWindows time
                ? time.firstStartMs(oneMs) == time.firstStartMs(otherMs)
                        && oneMs / time.advanceMs() == otherMs / time.advanceMs()
                : oneMs == otherMs;
    }
}
