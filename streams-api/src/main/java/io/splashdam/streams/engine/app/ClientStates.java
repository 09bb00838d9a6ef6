package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.KafkaStreams.StateListener;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the state that {@link KafkaStreams} reports, and notifies its listener.
 *
 * <p>Thread-safe. The lock orders the changes. The listener is called without a lock, so that it can use the
 * application and delays nobody else.
 */
final class ClientStates {
    private static final Logger log = LoggerFactory.getLogger(ClientStates.class);

    private final Queue<Runnable> undelivered = new ArrayDeque<>();
    private volatile State state = State.CREATED;
    private volatile @Nullable StateListener listener;
    private boolean isDelivering;

    /** Returns the current state. */
    State state() {
        return state;
    }

    /** Sets the listener, or none for null. */
    void setListener(@Nullable StateListener newListener) {
        listener = newListener;
    }

    /**
     * Changes the state if the transition is valid. A shutdown ends in the state that belongs to its beginning,
     * whatever has happened since. {@link #deliver} must be called afterwards.
     */
    synchronized void moveTo(State next) {
        if (next.hasCompletedShutdown()) {
            change(next == State.ERROR ? State.PENDING_ERROR : State.PENDING_SHUTDOWN);
            change(state == State.PENDING_ERROR ? State.ERROR : State.NOT_RUNNING);
        } else {
            change(next);
        }
    }

    private void change(State next) {
        if (state.isValidTransition(next)) {
            State before = state;
            undelivered.add(() -> notifyListener(next, before));
            state = next;
        }
    }

    private void notifyListener(State next, State before) {
        StateListener target = listener;
        if (target != null) {
            target.onChange(next, before);
        }
    }

    /** Notifies the listener of the changes in their order, unless another call is doing that. */
    void deliver() {
        for (Runnable notification = claim(); notification != null; notification = claim()) {
            try {
                notification.run();
            } catch (RuntimeException e) {
                // The thread may be in the middle of its shutdown, which must be completed.
                log.error("The state listener has failed", e);
            } finally {
                release();
            }
        }
    }

    private synchronized @Nullable Runnable claim() {
        if (isDelivering || undelivered.isEmpty()) {
            return null;
        }
        isDelivering = true;
        return undelivered.poll();
    }

    private synchronized void release() {
        isDelivering = false;
    }
}
