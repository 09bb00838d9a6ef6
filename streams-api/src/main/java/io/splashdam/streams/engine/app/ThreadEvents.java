package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.runtime.ShutdownRequest;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.runtime.ThreadListener;
import io.splashdam.streams.engine.task.MisplacedKey;
import org.jspecify.annotations.Nullable;

/**
 * Derives the state of an instance from the events of its threads.
 *
 * <p>Each thread reports its own events. The lock of the {@link Lifecycle} guards the counts of threads.
 */
final class ThreadEvents implements ThreadListener {
    private final Lifecycle app;
    private final InstanceContext context;
    private final StateTransitions transitions;
    private final ThreadFailures threadFailures;
    private volatile boolean hasRun;
    private int starting;
    private int alive;

    ThreadEvents(Lifecycle app, InstanceContext context, StateTransitions transitions, ThreadFailures threadFailures) {
        this.app = app;
        this.context = context;
        this.transitions = transitions;
        this.threadFailures = threadFailures;
    }

    @Override
    public void running() {
        onRunning();
        transitions.deliver();
    }

    @Override
    public void rebalancing() {
        onRebalancing();
        transitions.deliver();
    }

    @Override
    public boolean knowsAllPartitions() {
        return app.started().knowsAllPartitions();
    }

    @Override
    public boolean checkAfterPause() {
        return app.started().checkTombstones();
    }

    @Override
    public void onMisplaced(MisplacedKey found) {
        app.started().onMisplaced(found.source());
    }

    @Override
    public boolean waitsForCluster() {
        return context.waitsForCluster() && !context.settings().given().containsKey("cluster.timeout.ms");
    }

    @Override
    public boolean isSupervised(Throwable failure, @Nullable FailedRecord record) {
        return threadFailures.isSupervised(failure, record);
    }

    @Override
    public boolean isHeld() {
        return context.supervision().isHeld();
    }

    @Override
    public boolean shouldReplace(Throwable failure) {
        return threadFailures.shouldReplace(failure, this::stopAllInstances);
    }

    @Override
    public void ended(@Nullable Throwable failure) {
        onEnded(failure);
        transitions.deliver();
    }

    /** Called with the lock, before the threads are started. */
    void onStarting(int threadCount) {
        starting = threadCount;
        alive = starting;
    }

    /** Called with the lock if no thread is started. The background start then ends in place of the threads. */
    void onStartAbandoned() {
        alive = 1;
    }

    /** Called with the lock, before an additional thread is started. */
    void onAdding() {
        alive++;
        onRebalancing();
    }

    private void onRunning() {
        synchronized (app) {
            starting--;
            if (starting == 0 && transitions.state() == State.REBALANCING && transitions.failure() == null) {
                app.started().startFlushes(() -> transitions.state() == State.RUNNING);
                hasRun = true;
                transitions.moveTo(State.RUNNING);
            }
        }
    }

    private void onRebalancing() {
        synchronized (app) {
            starting++;
            if (transitions.state() == State.RUNNING) {
                transitions.moveTo(State.REBALANCING);
            }
        }
    }

    private void stopAllInstances() {
        transitions.moveTo(State.PENDING_ERROR);
        app.started().threads().forEach(StreamThread::closeAllInstances);
        transitions.deliver();
    }

    void onEnded(@Nullable Throwable cause) {
        if (cause != null) {
            transitions.recordFailure(cause);
        }
        if (cause instanceof ShutdownRequest) {
            // Leaving would begin another rebalance before all members have received the request.
            app.started().threads().forEach(StreamThread::closeWithoutLeaving);
        }
        if (cause != null) {
            app.started().close();
        }
        synchronized (app) {
            alive--;
            if (alive == 0) {
                app.release(app.started());
                transitions.moveTo(transitions.failure() != null ? State.ERROR : State.NOT_RUNNING);
            }
        }
    }

    boolean hasRun() {
        return hasRun;
    }
}
