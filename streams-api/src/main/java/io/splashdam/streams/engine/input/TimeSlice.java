package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.operator.TaskThread;
import java.util.function.BooleanSupplier;

/**
 * Bounds the work that a thread does before it returns to its loop, where it commits, polls and closes. A time slice is over
 * after a short time, or when the caches hold as many changes as one commit can forward.
 *
 * <p>Owned by the engine's thread, except {@link #wakeup}. An engine without a thread, as in tests, has no such limits.
 */
public final class TimeSlice implements TaskThread {
    public static final long DURATION_MS = 10;

    private final WakeupSignal signal = new WakeupSignal();
    private final Alarm alarm = new Alarm();
    private WorkLimit cacheLimit = new WorkLimit(Long.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
    private BooleanSupplier isSaturated = () -> false;
    private boolean isTimed;

    private int cachedChanges;

    /** Sets the limit of cached changes, and a callback that wakes up the thread. */
    public void attach(WorkLimit limit, Runnable wakeup) {
        cacheLimit = limit;
        isTimed = true;
        signal.setCallback(wakeup);
    }

    public void begin() {
        if (isTimed) {
            alarm.set();
        }
    }

    /** Sets the test for tasks that hold too many asynchronous calls. */
    public void setSaturation(BooleanSupplier test) {
        isSaturated = test;
    }

    @Override
    public boolean shouldYield() {
        return isOver() || (isTimed && isSaturated.getAsBoolean());
    }

    boolean isOver() {
        return isTimed && (cacheRoom() <= 0 || alarm.hasExpired());
    }

    @Override
    public void onChangesCached(int count) {
        cachedChanges += count;
    }

    /** Returns how many more changes the caches may hold before a commit has to forward them. */
    public int cacheRoom() {
        return cacheLimit.limit() - cachedChanges;
    }

    /** Runs the flush of a commit, and measures it. */
    public void flush(Runnable flush) {
        int changes = cachedChanges;
        long startNs = System.nanoTime();
        try {
            flush.run();
        } finally {
            // A flush that has outlasted its transaction fails, and the next one has to be smaller.
            cacheLimit.record(changes, System.nanoTime() - startNs);
            cachedChanges = 0;
        }
    }

    @Override
    public long nowMs() {
        return signal.nowMs();
    }

    @Override
    public void wakeup() {
        signal.wakeup();
    }

    @Override
    public void await(long untilMs) {
        signal.await(untilMs);
    }
}
