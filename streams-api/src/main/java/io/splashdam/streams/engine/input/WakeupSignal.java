package io.splashdam.streams.engine.input;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets the engine's thread wait until an asynchronous call has a result. A wake-up that arrives while the
 * thread is not waiting ends its next wait.
 *
 * <p>{@link #wakeup} may be called by any thread, all other methods only by the engine's thread. The
 * simulation overrides the clock and the wait.
 */
class WakeupSignal {
    private volatile Runnable callback = () -> {};
    private volatile boolean isSignalled;
    private volatile @Nullable Thread waiting;

    /**
     * Sets a callback that is also called by {@link #wakeup}, because the thread may be waiting for something else. May
     * be called by any thread.
     */
    void setCallback(Runnable wakeup) {
        callback = wakeup;
    }

    long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    void wakeup() {
        isSignalled = true;
        LockSupport.unpark(waiting);
        callback.run();
    }

    /** Waits until {@link #wakeup} is called or the time is reached. */
    void await(long untilMs) {
        waiting = Thread.currentThread();
        for (long leftMs = untilMs - nowMs(); !isSignalled && leftMs > 0; leftMs = untilMs - nowMs()) {
            LockSupport.parkNanos(this, Math.min(leftMs, 1_000) * 1_000_000);
        }
        isSignalled = false;
        waiting = null;
    }
}
