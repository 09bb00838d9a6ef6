package io.splashdam.engine.operator.window;

import io.splashdam.engine.operator.Origin;
import io.splashdam.engine.operator.Row;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.table.TableState;
import io.splashdam.state.WindowCursor;
import io.splashdam.state.WindowStore;
import io.splashdam.streams.kstream.TimeWindows;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the final result of each time window that has closed, ordered by start and key.
 *
 * <p>Owned by the task's thread.
 */
final class ClosedWindowEmitter {
    private final WindowStore store;
    private final WindowedTable table;
    private final TimeWindows windows;
    private final EmittedTime emitted;

    ClosedWindowEmitter(WindowStore store, WindowedTable table, TimeWindows windows) {
        this.store = store;
        this.table = table;
        table.keepExpired();
        this.emitted = table.emittedTime(store::storedTimeMs, store::storedTimeMs);
        this.windows = windows;
    }

    /**
     * Forwards the results of all windows that end at {@code closedUpToMs} or earlier. Called before a row is processed
     * that has advanced stream time.
     */
    void emit(long closedUpToMs, Row in) {
        emit(closedUpToMs, in.origin(), in.headers());
    }

    /**
     * Forwards the results of all windows that end at {@code closedUpToMs} or earlier. Called after a watermark has
     * advanced time.
     *
     * @return true if results were forwarded
     */
    boolean emit(long closedUpToMs) {
        return emit(closedUpToMs, null, List.of());
    }

    private boolean emit(long closedUpToMs, @Nullable Origin origin, List<Header> headers) {
        long emittedUpToMs = emitted.get();
        long lastMs = closedUpToMs - windows.size();
        if (closedUpToMs <= emittedUpToMs || lastMs < 0) {
            return false;
        }
        boolean isFirst = emittedUpToMs == TaskProgress.NONE;
        long firstMs = isFirst ? 0 : Math.max(0, emittedUpToMs - windows.size()) + 1;
        if (!isFirst && isSameWindows(firstMs - 1, lastMs)) {
            return false;
        }
        boolean hasForwarded = false;
        try (WindowCursor cursor = store.fetchAll(firstMs, lastMs)) {
            while (cursor.next()) {
                hasForwarded = true;
                byte[] value = cursor.value();
                table.emitFinal(cursor.storedKey(), value, TableState.readLong(value, 0), origin, headers);
            }
        }
        emitted.set(closedUpToMs, origin);
        return hasForwarded;
    }

    private boolean isSameWindows(long oneMs, long otherMs) {
        return windows.firstStartMs(oneMs) == windows.firstStartMs(otherMs)
                && oneMs / windows.advanceMs() == otherMs / windows.advanceMs();
    }
}
