package io.splashdam.engine.operator.window;

import io.splashdam.engine.operator.Origin;
import io.splashdam.engine.operator.Row;
import io.splashdam.state.SessionCursor;
import io.splashdam.state.SessionStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the final result of each session that has closed, ordered by end and key.
 *
 * <p>Owned by the task's thread.
 */
final class ClosedSessionEmitter {
    private static final Comparator<ClosedSession> ORDER = Comparator.comparingLong(ClosedSession::endMs)
            .thenComparing(ClosedSession::key, Arrays::compareUnsigned)
            .thenComparingLong(ClosedSession::startMs);

    private final SessionStore store;
    private final WindowedTable table;
    private final EmittedTime emitted;

    private record ClosedSession(byte[] key, long startMs, long endMs, byte[] stored, byte[] value) {}

    ClosedSessionEmitter(SessionStore store, WindowedTable table) {
        this.store = store;
        this.table = table;
        this.emitted = table.emittedTime(store::storedTimeMs, store::storedTimeMs);
    }

    /**
     * Forwards the results of all sessions that ended before {@code closedBeforeMs}. Called before a row is processed
     * that has advanced stream time.
     */
    void emit(long closedBeforeMs, Row in) {
        emit(closedBeforeMs, in.origin(), in.headers());
    }

    /**
     * Forwards the results of all sessions that ended before {@code closedBeforeMs}. Called after a watermark has
     * advanced time.
     *
     * @return true if results were forwarded
     */
    boolean emit(long closedBeforeMs) {
        return emit(closedBeforeMs, null, List.of());
    }

    private boolean emit(long closedBeforeMs, @Nullable Origin origin, List<Header> headers) {
        long emittedUpToMs = emitted.get();
        long fromMs = Math.max(0, emittedUpToMs);
        if (closedBeforeMs <= emittedUpToMs || closedBeforeMs - 1 < fromMs) {
            return false;
        }
        List<ClosedSession> closed = new ArrayList<>();
        try (SessionCursor cursor = store.findClosing(fromMs)) {
            while (cursor.next()) {
                if (cursor.endMs() < closedBeforeMs) {
                    closed.add(new ClosedSession(
                            cursor.key(), cursor.startMs(), cursor.endMs(), cursor.storedKey(), cursor.value()));
                }
            }
        }
        closed.sort(ORDER);
        for (ClosedSession session : closed) {
            table.emitFinal(session.stored(), session.value(), session.endMs(), origin, headers);
        }
        emitted.set(closedBeforeMs, origin);
        return !closed.isEmpty();
    }
}
