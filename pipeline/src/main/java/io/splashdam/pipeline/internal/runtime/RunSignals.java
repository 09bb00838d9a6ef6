package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.internal.runtime.PipelineInstance.Condition;
import java.util.concurrent.TimeUnit;

/** Wakes the threads that wait for a pipeline when a part has changed its state, or a stop has been requested. Thread-safe. */
public final class RunSignals {
    /** Guarded by {@code this}, which is not held while a condition is tested. */
    private long changes;

    private volatile boolean isStopRequested;

    /** Ends all present and later waits for the pipeline. Does not block. */
    public void requestStop() {
        isStopRequested = true;
        onChange();
    }

    public boolean isStopRequested() {
        return isStopRequested;
    }

    synchronized void onChange() {
        changes++;
        notifyAll();
    }

    /** Tests a condition after each signal, and after each {@code recheckMs} without one. Returns false on timeout. */
    boolean await(Condition condition, long recheckMs, long timeoutNs) throws InterruptedException {
        long beginNs = System.nanoTime();
        for (long seen = changes(); !condition.holds(); seen = changes()) {
            long leftNs = timeoutNs - (System.nanoTime() - beginNs);
            if (leftNs <= 0) {
                return false;
            }
            awaitChange(seen, Math.min(leftNs, TimeUnit.MILLISECONDS.toNanos(recheckMs)));
        }
        return true;
    }

    private synchronized long changes() {
        return changes;
    }

    private synchronized void awaitChange(long seen, long timeoutNs) throws InterruptedException {
        if (changes == seen) {
            TimeUnit.NANOSECONDS.timedWait(this, timeoutNs);
        }
    }
}
