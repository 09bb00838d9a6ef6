package io.splashdam.server.api.record;

import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ProgressListener;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.PendingResponse;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A Fetch request that waits for records (long polling). It reads again whenever one of its partitions has progressed.
 * It completes once: when enough bytes are available, or when the client's maximum wait time has passed.
 *
 * <p>Owned by its connection's event loop. Any thread may call {@link #onProgress} and {@link #forceComplete}. The
 * number of waiting requests is limited by {@code max.connections} and {@code connection.queued.max.requests}.
 */
final class DelayedFetch implements ProgressListener {
    private static final RepeatLog log = RepeatLog.of(DelayedFetch.class);

    private final Connection connection;
    private final PendingResponse pendingResponse;
    private final FetchRead read;
    private final Set<DelayedFetch> waiting;

    /** Whether {@link #tryComplete} is already scheduled on the event loop. */
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    private @Nullable Future<?> timeout;
    private boolean isDone;

    DelayedFetch(Connection connection, PendingResponse pendingResponse, FetchRead read, Set<DelayedFetch> waiting) {
        this.connection = connection;
        this.pendingResponse = pendingResponse;
        this.read = read;
        this.waiting = waiting;
    }

    void start() {
        waiting.add(this);
        read.watch(this);
        timeout = connection.schedule(() -> connection.turns().execute(this::complete), read.waitMs());
        // Reads again, because records may have arrived before this request was registered.
        tryComplete();
    }

    @Override
    public void onProgress(Partition partition) {
        if (isCheckScheduled.compareAndSet(false, true)) {
            connection.turns().execute(this::tryComplete);
        }
    }

    private void tryComplete() {
        isCheckScheduled.set(false);
        if (isDone) {
            return;
        }
        try {
            // A read may add partitions that were parked. They are checked again once they are watched.
            while (read.mayComplete()) {
                if (read.tryRead()) {
                    complete();
                    return;
                }
                if (!read.watch(this)) {
                    return;
                }
            }
        } catch (RuntimeException | Error unexpected) {
            fail(unexpected);
        }
    }

    private void complete() {
        if (isDone) {
            return;
        }
        end();
        try {
            pendingResponse.send(read.toResponse(pendingResponse.hasSpareMemory()));
        } catch (RuntimeException | Error unexpected) {
            fail(unexpected);
        }
    }

    /**
     * Closes the connection after an unexpected error. The event loop would only log the exception, and a missing
     * response would block all later ones of the connection.
     */
    private void fail(Throwable unexpected) {
        cancel();
        log.error("Cannot complete a waiting Fetch request of {}", connection, unexpected);
        connection.close("a waiting Fetch request failed: " + unexpected);
    }

    /** Completes the request with the records that are available. Thread-safe. */
    void forceComplete() {
        connection.execute(this::complete);
    }

    boolean isOn(Connection other) {
        return connection == other;
    }

    /** Cancels the request without sending a response. */
    void cancel() {
        if (!isDone) {
            end();
            read.release();
        }
    }

    private void end() {
        isDone = true;
        read.ended();
        waiting.remove(this);
        read.unwatch(this);
        if (timeout != null) {
            timeout.cancel(false);
        }
    }
}
