package io.splashdam.broker.supervision;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one thread of a group at a time expand a client's bytes to a large part of the heap. Otherwise the limits on
 * a decoded request and on a decompressed batch would be multiplied by the number of threads (ADR 82). Thread-safe.
 */
public final class LargeAllocations {
    private static final long LARGE_BYTES = Runtime.getRuntime().maxMemory() / 64;

    /** A thread that hangs must not stop the others. */
    private static final long MAX_WAIT_MS = 10_000;

    /** Null for threads without a group, and for those that have waited since their last release. */
    private static final ThreadLocal<@Nullable ReentrantLock> GROUP_LOCK = new ThreadLocal<>();

    private final ReentrantLock lock = new ReentrantLock(true);

    /** Runs a thread as a member of this group. It must call {@link #release} after each piece of work. */
    public void run(Runnable thread) {
        GROUP_LOCK.set(lock);
        try {
            thread.run();
        } finally {
            release();
        }
    }

    /** Blocks if memory is about to become large, until no other thread of the current one's group has such memory. */
    public static void beforeGrowth(long toBytes) {
        ReentrantLock lock = toBytes > LARGE_BYTES ? GROUP_LOCK.get() : null;
        if (lock != null) {
            GROUP_LOCK.set(null);
            try {
                var unused = lock.tryLock(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Lets the next thread continue. The memory of the current one must be garbage, or counted in a limit. */
    public void release() {
        GROUP_LOCK.set(lock);
        if (lock.isHeldByCurrentThread()) {
            lock.unlock();
        }
    }
}
