package io.splashdam.engine.operator.window;

import io.splashdam.engine.operator.Origin;
import io.splashdam.engine.operator.Row;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.table.TableState;
import io.splashdam.state.WindowCursor;
import io.splashdam.state.WindowStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the final result of each sliding window that has closed, ordered by start and key.
 *
 * <p>Owned by the task's thread.
 */
final class ClosedSlidingWindowEmitter {
    private static final Comparator<ClosedWindow> ORDER =
            Comparator.comparingLong(ClosedWindow::startMs).thenComparing(ClosedWindow::key, Arrays::compareUnsigned);

    private final WindowStore store;
    private final WindowedTable table;
    private final long differenceMs;
    private final EmittedTime emitted;

    private record ClosedWindow(byte[] key, long startMs, byte[] stored, byte[] value) {}

    ClosedSlidingWindowEmitter(WindowStore store, WindowedTable table, long differenceMs) {
        this.store = store;
        this.table = table;
        this.emitted = table.emittedTime(store::storedTimeMs, store::storedTimeMs);
        this.differenceMs = differenceMs;
    }

    /**
     * Forwards the results of all windows that end before {@code closedBeforeMs}. Called before a row is processed that
     * has advanced stream time.
     */
    void emit(long closedBeforeMs, Row in) {
        emit(closedBeforeMs, in.origin(), in.headers());
    }

    /**
     * Forwards the results of all windows that end before {@code closedBeforeMs}. Called after a watermark has advanced
     * time.
     *
     * @return true if results were forwarded
     */
    boolean emit(long closedBeforeMs) {
        return emit(closedBeforeMs, null, List.of());
    }

    private boolean emit(long closedBeforeMs, @Nullable Origin origin, List<Header> headers) {
        long emittedUpToMs = emitted.get();
        long lastMs = closedBeforeMs - differenceMs - 1;
        if (closedBeforeMs <= emittedUpToMs || lastMs < 0) {
            return false;
        }
        long firstMs = emittedUpToMs == TaskProgress.NONE ? 0 : Math.max(0, emittedUpToMs - differenceMs);
        List<ClosedWindow> closed = new ArrayList<>();
        try (WindowCursor cursor = store.fetchAll(firstMs, lastMs)) {
            while (cursor.next()) {
                closed.add(new ClosedWindow(cursor.key(), cursor.startMs(), cursor.storedKey(), cursor.value()));
            }
        }
        closed.sort(ORDER);
        for (ClosedWindow window : closed) {
            table.emitFinal(window.stored(), window.value(), TableState.readLong(window.value(), 0), origin, headers);
        }
        emitted.set(closedBeforeMs, origin);
        return !closed.isEmpty();
    }
}
