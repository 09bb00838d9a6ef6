package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.store.RawWindowStore;
import io.splashdam.state.store.WindowCursor;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.table.TableState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the final result of each sliding window that has closed, ordered by start and key.
 *
 * <p>Owned by the task's thread.
 */
final class ClosedSlidingWindowEmitter extends ClosedEmitter {
    private static final Comparator<ClosedWindow> ORDER =
            Comparator.comparingLong(ClosedWindow::startMs).thenComparing(ClosedWindow::key, Arrays::compareUnsigned);

    private final RawWindowStore store;
    private final WindowedTable table;
    private final long differenceMs;

    private record ClosedWindow(byte[] key, long startMs, byte[] stored, byte[] value) {}

    ClosedSlidingWindowEmitter(RawWindowStore store, WindowedTable table, long differenceMs) {
        super(table.emittedTime(store::storedTimeMs, store::storedTimeMs));
        this.store = store;
        this.table = table;
        this.differenceMs = differenceMs;
    }

    @Override
    void forEachOpen(long emittedUpToMs, LongPredicate action) {
        long firstMs = Math.max(0, emittedUpToMs - differenceMs);
        try (WindowCursor cursor = store.fetchAll(firstMs, Long.MAX_VALUE)) {
            boolean wantsMore = true;
            while (wantsMore && cursor.next()) {
                wantsMore = action.test(cursor.startMs() + differenceMs + 1);
            }
        }
    }

    @Override
    @Nullable
    Closed find(long emittedUpToMs, long closedBeforeMs) {
        long lastMs = closedBeforeMs - differenceMs - 1;
        if (closedBeforeMs <= emittedUpToMs || lastMs < 0) {
            return null;
        }
        long firstMs = emittedUpToMs == TaskProgress.NONE ? 0 : Math.max(0, emittedUpToMs - differenceMs);
        List<ClosedWindow> closed = new ArrayList<>();
        try (WindowCursor cursor = store.fetchAll(firstMs, lastMs)) {
            while (cursor.next()) {
                closed.add(new ClosedWindow(cursor.key(), cursor.startMs(), cursor.storedKey(), cursor.value()));
            }
        }
        closed.sort(ORDER);
        return (origin, headers) -> {
            for (ClosedWindow window : closed) {
                table.emitFinal(
                        window.stored(), window.value(), TableState.readLong(window.value(), 0), origin, headers);
            }
            return !closed.isEmpty();
        };
    }
}
