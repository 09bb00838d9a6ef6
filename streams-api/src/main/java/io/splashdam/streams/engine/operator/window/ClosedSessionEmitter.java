package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.StoreType;
import io.splashdam.state.store.RawSessionStore;
import io.splashdam.state.store.RawSessionStore.Session;
import io.splashdam.state.store.SessionCursor;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the final result of each session that has closed, ordered by end. Sessions with the same end have the order
 * of the store that Kafka Streams would use.
 *
 * <p>Owned by the task's thread.
 */
final class ClosedSessionEmitter extends ClosedEmitter {
    private static final Comparator<Session> IN_MEMORY = Comparator.comparingLong(Session::endMs)
            .thenComparing(Session::key, Arrays::compareUnsigned)
            .thenComparingLong(Session::startMs);
    private static final Comparator<Session> PERSISTENT = Comparator.comparingLong(Session::endMs)
            .thenComparingLong(Session::startMs)
            .thenComparing(Session::key, Arrays::compareUnsigned);

    private final RawSessionStore store;
    private final WindowedTable table;

    ClosedSessionEmitter(RawSessionStore store, WindowedTable table) {
        super(table.emittedTime(store::storedTimeMs, store::storedTimeMs));
        this.store = store;
        this.table = table;
    }

    @Override
    void forEachOpen(long emittedUpToMs, LongPredicate action) {
        long firstMs = Math.max(0, emittedUpToMs);
        try (SessionCursor cursor = store.findSessions(null, null, firstMs, Long.MAX_VALUE)) {
            boolean wantsMore = true;
            while (wantsMore && cursor.next()) {
                wantsMore = action.test(cursor.endMs() + 1);
            }
        }
    }

    @Override
    @Nullable
    Closed find(long emittedUpToMs, long closedBeforeMs) {
        long fromMs = Math.max(0, emittedUpToMs);
        if (closedBeforeMs <= emittedUpToMs || closedBeforeMs - 1 < fromMs) {
            return null;
        }
        List<Session> closed = store.findClosing(fromMs, closedBeforeMs - 1);
        closed.sort(table.store().spec().type() == StoreType.BuiltIn.IN_MEMORY ? IN_MEMORY : PERSISTENT);
        return (origin, headers) -> {
            for (Session session : closed) {
                table.emitFinal(session.storedKey(), session.value(), session.endMs(), origin, headers);
            }
            return !closed.isEmpty();
        };
    }
}
