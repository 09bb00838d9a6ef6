package io.splashdam.broker.coordinator;

import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.Supervised;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs the thread of a {@link CoordinatorRuntime}. It sleeps until a request, an append outcome or a timer must be
 * handled. It is never interrupted, because an interrupt would close the segment files that it reads.
 */
public final class ShardThread implements Supervised, AutoCloseable {
    /** The maximum time to sleep, so that a lost wake-up only delays the work. */
    private static final long MAX_PARK_MS = 60_000;

    private final CoordinatorRuntime<?> runtime;
    private final Supplier<ClockReading> clock;
    private final Progress progress = new Progress(Trait.NOT_NEEDED_TO_FOLLOW);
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
        this.thread = progress.newThread(name, true, this::run);
    }

    /** Starts the thread. Must be called once. */
    public void start() {
        runtime.setWakeUp(this::wakeUp);
        thread.start();
    }

    @Override
    public List<Progress> threads() {
        return List.of(progress);
    }

    private void run() {
        while (!isStopping) {
            try {
                Progress.advance();
                if (runtime.doWork(clock.get()) == 0) {
                    park();
                }
            } catch (RuntimeException | Error e) {
                progress.fail(e);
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
                Progress.idle();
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
