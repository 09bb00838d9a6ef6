package io.splashdam.streams.engine.app;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.failure.Printable;
import io.splashdam.state.StateException;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.runtime.ShutdownRequest;
import io.splashdam.streams.errors.StreamsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves an instance from one state to the next, with the effects of each transition.
 *
 * <p>Thread-safe. The lock of the {@link Lifecycle} guards the fields. Each transition notifies the threads that wait on that lock.
 */
final class StateTransitions {
    private static final Logger log = EscapingLogger.of(KafkaStreams.class);

    private final Object lock;
    private final InstanceContext context;
    private final ClientStates states = new ClientStates();
    private volatile @Nullable Throwable failure;
    private Runnable changeListener = () -> {};
    private Runnable leaveConsole = () -> {};
    private boolean isClosed;
    private boolean isFailureReportedByCaller;

    StateTransitions(Object lock, InstanceContext context) {
        this.lock = lock;
        this.context = context;
    }

    void setListener(KafkaStreams.@Nullable StateListener listener) {
        states.setListener(listener);
    }

    /** Implements {@link Lifecycle#onChange}. Requires the lock. */
    void onChange(Runnable listener) {
        changeListener = listener;
    }

    /** Sets the action that removes the instance from the console. Requires the lock. */
    void setLeaveConsole(Runnable action) {
        leaveConsole = action;
    }

    /** Implements {@link Lifecycle#leaveFailureToCaller}. Requires the lock. */
    void leaveFailureToCaller() {
        isFailureReportedByCaller = true;
    }

    State state() {
        return states.state();
    }

    /** Notifies the user's listener of the transitions so far. Must be called without the lock. */
    void deliver() {
        states.deliver();
    }

    void expectCreated() {
        if (state() != State.CREATED) {
            throw new IllegalStateException("Expected an application that has not been started, but it is " + state());
        }
    }

    void moveTo(State next) {
        synchronized (lock) {
            State before = state();
            if (next.hasCompletedShutdown()) {
                context.metrics().close();
            }
            states.moveTo(next);
            leaveConsoleIfClosed();
            lock.notifyAll();
            changeListener.run();
            if (state() != before) {
                log.info("Application {}: {} to {}", context.applicationId(), before, state());
            }
        }
    }

    /** Records the failure that stops the application, unless there is one already. */
    void recordFailure(Throwable cause) {
        synchronized (lock) {
            if (failure != null) {
                return;
            }
            failure = cause;
            moveTo(State.PENDING_ERROR);
            if (isFailureReportedByCaller) {
                log.debug("Application {} stops", context.applicationId(), cause);
            } else if (cause instanceof StartFailure
                    || cause instanceof StateException
                    || cause instanceof ShutdownRequest) {
                // The explanation of a changed topology has several lines, which this logger would escape.
                LoggerFactory.getLogger(StateTransitions.class)
                        .error(
                                "Application {} stops: {}",
                                context.applicationId(),
                                Printable.lines(String.valueOf(cause.getMessage())));
            } else {
                log.error("Application {} stops: {}", context.applicationId(), cause.getMessage(), cause);
            }
        }
    }

    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Throws a {@link StreamsException} whose cause is the {@link #failure}, if there is one. */
    void throwIfFailed() {
        Throwable cause = failure;
        if (cause != null) {
            throw new StreamsException(
                    "Application " + context.applicationId() + " has stopped: " + cause.getMessage(), cause);
        }
    }

    /** Notes that the instance has been closed. Requires the lock. */
    void onClose() {
        isClosed = true;
        leaveConsoleIfClosed();
    }

    /** Returns true if the instance has been closed, and has not failed. Requires the lock. */
    boolean isOrderly() {
        return isClosed && failure == null;
    }

    /** An application that has failed stays on the console until it is closed. */
    private void leaveConsoleIfClosed() {
        if (isClosed && state().hasCompletedShutdown()) {
            leaveConsole.run();
        }
    }
}
