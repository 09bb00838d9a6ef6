package io.splashdam.broker.maintenance;

import io.splashdam.broker.log.cleaner.LogCleaning;
import io.splashdam.broker.supervision.Progress;

/**
 * Limits the bytes per second that the log cleaner reads and writes ({@code log.cleaner.io.max.bytes.per.second}).
 * After each chunk of work, the cleaner waits until the chunk has taken as long as the limit requires.
 *
 * <p>{@link #stop} and {@link #setLimit} may be called by any thread. All other methods belong to the cleaner's thread.
 */
final class CleanerThrottle implements LogCleaning.Throttle {
    /**
     * The largest number of bytes between two checks of the clock. With a low limit, a tenth of a second's worth is
     * used instead.
     */
    private static final long MAX_CHUNK_BYTES = 1 << 20;

    private static final long REST_NS = 20_000_000;

    /**
     * The time that the cleaner may catch up after a slow chunk. Without this limit, a long stall of the disk would be
     * followed by a burst of I/O.
     */
    private static final long MAX_CREDIT_NS = 100_000_000;

    private static final long NS_PER_SECOND = 1_000_000_000L;

    private volatile double maxBytesPerSecond;
    private volatile boolean isStopped;
    private long chunkBytes;
    private long startNs = System.nanoTime();

    CleanerThrottle(double maxBytesPerSecond) {
        this.maxBytesPerSecond = maxBytesPerSecond;
    }

    /** Changes the limit, and ends a wait that the former limit had caused. */
    synchronized void setLimit(double bytesPerSecond) {
        maxBytesPerSecond = bytesPerSecond;
        notifyAll();
    }

    @Override
    public boolean acquire(long bytes) {
        chunkBytes += bytes;
        double limit = maxBytesPerSecond;
        if (chunkBytes >= Math.max(1, Math.min(MAX_CHUNK_BYTES, (long) (limit / 10)))) {
            long dueNs = (long) (chunkBytes / limit * NS_PER_SECOND);
            awaitNs(dueNs - (System.nanoTime() - startNs), limit);
            chunkBytes = 0;
            long nowNs = System.nanoTime();
            // If the wait took too long, the next chunk may be faster. The start must not lie in the future, which
            // would otherwise happen when a wait ended early.
            startNs = Math.min(nowNs, Math.max(startNs + dueNs, nowNs - MAX_CREDIT_NS));
        }
        return !isStopped;
    }

    /** Waits briefly while the cleaning depends on the progress of the checkpoint or the high watermark. */
    void pause() {
        awaitNs(REST_NS, maxBytesPerSecond);
    }

    /**
     * Waits for {@code ns} nanoseconds, or until the cleaner is stopped or its limit changes.
     *
     * @param limit the value of {@link #maxBytesPerSecond} that the wait was calculated with
     */
    private synchronized void awaitNs(long ns, double limit) {
        long endNs = System.nanoTime() + ns;
        Progress.idle();
        for (long left = ns; left > 0 && !isStopped && maxBytesPerSecond == limit; left = endNs - System.nanoTime()) {
            try {
                wait(left / 1_000_000, (int) (left % 1_000_000));
            } catch (InterruptedException e) {
                throw new IllegalStateException("Expected the cleaner thread not to be interrupted", e);
            }
        }
        Progress.advance();
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Tells the cleaner to stop as soon as possible. */
    synchronized void stop() {
        isStopped = true;
        notifyAll();
    }
}
