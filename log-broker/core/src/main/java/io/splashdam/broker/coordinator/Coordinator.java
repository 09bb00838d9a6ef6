package io.splashdam.broker.coordinator;

import io.splashdam.broker.supervision.Supervised;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Implements the life cycle of the group, transaction and share coordinators. */
public abstract class Coordinator implements AutoCloseable {
    private final String threadName;
    private volatile @Nullable ShardThread thread;

    /** The clock of a thread that starts with the first election. Elections and the shutdown run on different threads. */
    private @Nullable Supplier<ClockReading> deferredClock;

    private boolean wasElected;

    protected Coordinator(String threadName) {
        this.threadName = threadName;
    }

    /** Returns the runtime that holds the shards. */
    protected abstract CoordinatorRuntime<?> runtime();

    /** Makes this broker the coordinator for a partition. See {@link CoordinatorRuntime#elect}. */
    public void elect(int partition, int leaderEpoch, ShardLog log) {
        runtime().elect(partition, leaderEpoch, log);
        onElected();
    }

    /** Gives up a partition. See {@link CoordinatorRuntime#resign}. */
    public void resign(int partition) {
        runtime().resign(partition);
    }

    /** Starts the thread that loads the shards from the log and handles requests, and returns it. */
    public Supervised start(Supplier<ClockReading> clock) {
        ShardThread started = new ShardThread(threadName, runtime(), clock);
        thread = started;
        started.start();
        return started;
    }

    /** Starts the thread like {@link #start}, but only when this broker becomes the coordinator for a partition. */
    public synchronized Supervised startWhenElected(Supplier<ClockReading> clock) {
        deferredClock = clock;
        if (wasElected) {
            onElected();
        }
        return () -> {
            ShardThread started = thread;
            return started == null ? List.of() : started.threads();
        };
    }

    private synchronized void onElected() {
        wasElected = true;
        if (deferredClock != null) {
            start(deferredClock);
            deferredClock = null;
        }
    }

    /**
     * Runs one step on the caller's thread, for simulations that do not call {@link #start}. Returns the number of
     * things done.
     */
    public int doWork(ClockReading now) {
        return runtime().doWork(now);
    }

    /** Returns the monotonic time at which {@link #doWork} must be called next for a timer. */
    public long nextDeadlineMs() {
        return runtime().nextDeadlineMs();
    }

    /** Returns whether all shards were loaded from the log. */
    public boolean isLoaded() {
        return runtime().isLoaded();
    }

    /** Runs a task, which must not block, when the requests that are queued now have been decided. */
    public void afterQueuedRequests(Runnable task) {
        runtime().afterQueuedRequests(task);
    }

    /** Returns the size in bytes of all waiting requests. A setting {@code *.pending.max.bytes} limits it. */
    public long pendingBytes() {
        return runtime().pendingBytes();
    }

    /**
     * Returns how often a shard threw an exception and was reloaded from the log. Any value other than 0 indicates a
     * bug.
     */
    public long unexpectedErrors() {
        return runtime().unexpectedErrors();
    }

    /** Stops the coordinator. Waiting requests fail. Blocks until the coordinator's thread has ended. */
    @Override
    public void close() {
        synchronized (this) {
            deferredClock = null;
        }
        ShardThread started = thread;
        if (started == null) {
            runtime().close();
        } else {
            started.close();
        }
    }
}
