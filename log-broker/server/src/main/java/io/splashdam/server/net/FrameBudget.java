package io.splashdam.server.net;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory for the requests of all connections ({@code queued.max.request.bytes}). Thread-safe.
 *
 * <p>Small frames may use the whole limit, large ones must leave an eighth of it free. Connections that send large
 * frames and stop halfway therefore cannot block small requests.
 */
final class FrameBudget {
    /** Frames up to this size may use the whole limit. */
    static final int SMALL_BYTES = 64 << 10;

    private final long limitBytes;
    private final long largeLimitBytes;
    private final AtomicLong heldBytes = new AtomicLong();
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

    FrameBudget(long limitBytes) {
        this.limitBytes = limitBytes;
        this.largeLimitBytes = limitBytes - limitBytes / 8;
    }

    /**
     * Reserves {@code bytes} if they are available, and returns whether it did. If nothing is reserved, a frame of any
     * size is accepted.
     */
    boolean tryReserve(int bytes) {
        while (true) {
            long held = heldBytes.get();
            if (!fits(held, bytes)) {
                return false;
            }
            if (heldBytes.compareAndSet(held, held + bytes)) {
                return true;
            }
        }
    }

    /** Releases reserved bytes and retries the waiting attempts. */
    void release(int bytes) {
        long held = heldBytes.addAndGet(-bytes);
        if (held < 0) {
            throw new IllegalStateException("Expected frames to hold at least 0 bytes, but they hold " + held);
        }
        retryWaiting();
    }

    /**
     * Runs {@code retry} once bytes have been released. To be called after a failed attempt to reserve {@code bytes}.
     * {@code retry} may run during this call, so it must not reserve directly but schedule the attempt.
     */
    void await(int bytes, Runnable retry) {
        waiting.add(retry);
        if (fits(heldBytes.get(), bytes)) {
            // Bytes may have been released between the failed attempt and the line above.
            retryWaiting();
        }
    }

    long heldBytes() {
        return heldBytes.get();
    }

    private boolean fits(long held, int bytes) {
        return held == 0 || held + bytes <= (bytes <= SMALL_BYTES ? limitBytes : largeLimitBytes);
    }

    /**
     * Runs the attempts that are waiting now. An attempt that fails waits again; it is not retried here, because this
     * thread could then loop for long.
     */
    private void retryWaiting() {
        if (waiting.isEmpty()) {
            return;
        }
        for (int left = waiting.size(); left > 0; left--) {
            Runnable retry = waiting.poll();
            if (retry == null) {
                return;
            }
            retry.run();
        }
    }
}
