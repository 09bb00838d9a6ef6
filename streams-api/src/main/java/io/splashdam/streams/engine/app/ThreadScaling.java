package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.metrics.ThreadState;
import io.splashdam.streams.engine.runtime.StreamThread;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Changes the number of stream threads of a running instance.
 *
 * <p>Any thread may call the methods. They take the lock of the {@link Lifecycle}.
 */
public final class ThreadScaling {
    private final Lifecycle app;
    private final ThreadEvents events;
    private final StateTransitions transitions;

    ThreadScaling(Lifecycle app, ThreadEvents events, StateTransitions transitions) {
        this.app = app;
        this.events = events;
        this.transitions = transitions;
    }

    /** Implements {@link KafkaStreams#addStreamThread}. */
    public Optional<String> addStreamThread() throws InterruptedException {
        StreamThread added;
        synchronized (app) {
            app.awaitPrepared(Lifecycle.deadlineNs(ChronoUnit.FOREVER.getDuration()));
            added = app.state().isRunningOrRebalancing() ? app.started().add() : null;
            if (added == null) {
                return Optional.empty();
            }
            events.onAdding();
            added.pause(app.isPaused());
            added.start();
        }
        transitions.deliver();
        return Optional.of(added.name());
    }

    /** Implements {@link KafkaStreams#removeStreamThread(Duration)}. */
    public Optional<String> removeStreamThread(Duration timeout) throws InterruptedException {
        long deadlineNs = Lifecycle.deadlineNs(timeout);
        StreamThread removed;
        synchronized (app) {
            if (!app.awaitPrepared(deadlineNs)) {
                throw new TimeoutException(
                        "No thread was removed, because the cluster has not responded within " + timeout);
            }
            // A thread that an earlier call has closed may still be blocked.
            List<StreamThread> open = app.started().threads().stream()
                    .filter(thread -> thread.state() != ThreadState.PENDING_SHUTDOWN && !thread.hasEnded())
                    .toList();
            if (!app.state().isRunningOrRebalancing() || open.size() < 2) {
                return Optional.empty();
            }
            removed = open.getLast();
            removed.close();
        }
        if (!removed.awaitEnd(TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()))) {
            throw new TimeoutException(
                    removed.name() + " has not stopped within " + timeout + "; it stops when it can");
        }
        app.started().remove(removed);
        return Optional.of(removed.name());
    }
}
