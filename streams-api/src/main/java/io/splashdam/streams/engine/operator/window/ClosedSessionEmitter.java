package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.StoreType;
import io.splashdam.state.store.RawSessionStore;
import io.splashdam.state.store.SessionCursor;
import java.util.ArrayList;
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
    private static final Comparator<ClosedSession> IN_MEMORY = Comparator.comparingLong(ClosedSession::endMs)
            .thenComparing(ClosedSession::key, Arrays::compareUnsigned)
            .thenComparingLong(ClosedSession::startMs);
    private static final Comparator<ClosedSession> PERSISTENT = Comparator.comparingLong(ClosedSession::endMs)
            .thenComparingLong(ClosedSession::startMs)
            .thenComparing(ClosedSession::key, Arrays::compareUnsigned);

    private final RawSessionStore store;
    private final WindowedTable table;

    private record ClosedSession(byte[] key, long startMs, long endMs, byte[] stored, byte[] value) {}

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
        List<ClosedSession> closed = new ArrayList<>();
        try (SessionCursor cursor = store.findClosing(fromMs, closedBeforeMs - 1)) {
            while (cursor.next()) {
                if (cursor.endMs() < closedBeforeMs) {
                    closed.add(new ClosedSession(
                            cursor.key(), cursor.startMs(), cursor.endMs(), cursor.storedKey(), cursor.value()));
                }
            }
        }
        closed.sort(table.store().spec().type() == StoreType.BuiltIn.IN_MEMORY ? IN_MEMORY : PERSISTENT);
        return (origin, headers) -> {
            for (ClosedSession session : closed) {
                table.emitFinal(session.stored(), session.value(), session.endMs(), origin, headers);
            }
            return !closed.isEmpty();
        };
    }
}
