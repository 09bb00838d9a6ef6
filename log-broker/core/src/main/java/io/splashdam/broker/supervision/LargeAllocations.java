package io.splashdam.broker.supervision;

import io.splashdam.broker.limit.HeapBusyException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one network thread of the process at a time expand a client's bytes to a large part of the heap. Otherwise
 * the limits on a decoded request and on a decompressed batch would be multiplied by the number of threads
 * (docs/internals/design/limits.md). No thread blocks: the others serve small requests, and keep their place in the
 * queue by trying again.
 */
public final class LargeAllocations {
    private static final long LARGE_BYTES = Runtime.getRuntime().maxMemory() / 64;

    /** Longer than the pause between two attempts. */
    private static final long PLACE_KEPT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final ScopedValue<Boolean> TAKES_PART = ScopedValue.newInstance();

    /** The time of the last attempt of each waiting thread. Guarded by the class. */
    private static final Map<Thread, Long> queue = new LinkedHashMap<>();

    private static volatile @Nullable Thread holder;

    private LargeAllocations() {}

    /** Runs a thread that takes part. It must call {@link #release} after each piece of work. */
    public static void run(Runnable thread) {
        try {
            ScopedValue.where(TAKES_PART, true).run(thread);
        } finally {
            release();
        }
    }

    /**
     * Announces that the memory of the current work grows.
     *
     * @throws HeapBusyException if it becomes large, and it is another thread's turn
     */
    public static void beforeGrowth(long toBytes) {
        if (toBytes > LARGE_BYTES && !Thread.currentThread().equals(holder) && TAKES_PART.isBound()) {
            acquire(Thread.currentThread(), System.nanoTime());
        }
    }

    private static synchronized void acquire(Thread thread, long nowNs) {
        queue.put(thread, nowNs);
        queue.values().removeIf(triedNs -> nowNs - triedNs > PLACE_KEPT_NS);
        if (holder != null || !queue.keySet().iterator().next().equals(thread)) {
            throw new HeapBusyException();
        }
        queue.remove(thread);
        holder = thread;
    }

    /** Ends the turn of the current thread. Its memory must be garbage, or counted in a limit. */
    public static void release() {
        if (Thread.currentThread().equals(holder)) {
            holder = null;
        }
    }
}
