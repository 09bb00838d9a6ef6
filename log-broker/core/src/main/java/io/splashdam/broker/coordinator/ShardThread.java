package io.splashdam.broker.coordinator;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the thread of a {@link CoordinatorRuntime}. It sleeps until a request, an append outcome or a timer must be
 * handled. It is never interrupted, because an interrupt would close the segment files that it reads.
 */
public final class ShardThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShardThread.class);

    /** The maximum time to sleep, so that a lost wake-up only delays the work. */
    private static final long MAX_PARK_MS = 60_000;

    private final CoordinatorRuntime<?> runtime;
    private final Supplier<ClockReading> clock;
    private final Thread thread;
    private volatile boolean isParked;
    private volatile boolean isStopping;

    /**
     * Creates the thread without starting it.
     *
     * @param clock returns the current time; called by the new thread
     */
    public ShardThread(String name, CoordinatorRuntime<?> runtime, Supplier<ClockReading> clock) {
        this.runtime = runtime;
        this.clock = clock;
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    /** Starts the thread. Must be called once. */
    public void start() {
        runtime.setWakeUp(this::wakeUp);
        thread.start();
    }

    private void run() {
        while (!isStopping) {
            try {
                if (runtime.doWork(clock.get()) == 0) {
                    park();
                }
            } catch (RuntimeException | Error e) {
                LOG.error(
                        "{} stopped after an unexpected error. Its requests fail until the broker is restarted.",
                        thread.getName(),
                        e);
                break;
            }
        }
        runtime.close();
    }

    private void park() {
        isParked = true;
        if (!runtime.hasEvents() && !isStopping) {
            long nextMs = runtime.nextDeadlineMs();
            long waitMs = nextMs == Long.MAX_VALUE
                    ? MAX_PARK_MS
                    : Math.min(MAX_PARK_MS, nextMs - clock.get().nowMs());
            if (waitMs > 0) {
                LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(waitMs));
            }
        }
        isParked = false;
    }

    private void wakeUp() {
        if (isParked) {
            LockSupport.unpark(thread);
        }
    }

    /** Stops the thread after its current step and fails all waiting requests. Blocks until the thread has ended. */
    @Override
    public void close() {
        isStopping = true;
        LockSupport.unpark(thread);
        boolean wasInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
