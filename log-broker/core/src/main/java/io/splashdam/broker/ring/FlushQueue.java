package io.splashdam.broker.ring;

import io.splashdam.broker.supervision.Progress;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The queue between the append thread and the flush thread, bounded in bytes. While the flush thread forces one group,
 * the next ones accumulate here, and it takes all of them at once.
 *
 * <p>Methods are synchronized because both threads wait for each other here. They meet once per group, not once per
 * record, so the lock is cheap.
 */
final class FlushQueue {
    private final long maxBytes;
    private final ArrayDeque<AppendGroup> groups = new ArrayDeque<>();
    private long bytes;
    private boolean isFlushThreadIdle;
    private boolean closed;

    FlushQueue(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds a group. Blocks while the queue holds more than its limit. Append thread only. */
    synchronized void put(AppendGroup group) {
        while (bytes > maxBytes && !groups.isEmpty()) {
            waitQuietly();
        }
        groups.add(group);
        bytes += group.bytes();
        notifyAll();
    }

    /**
     * Returns whether the flush thread is idle. Append thread only. If so, the append thread may use the state of the
     * flush thread until the next {@link #put}.
     */
    synchronized boolean isFlushThreadIdle() {
        return isFlushThreadIdle && groups.isEmpty();
    }

    /** Blocks until there is a group. Returns false if the queue is closed and empty. Flush thread only. */
    synchronized boolean await() {
        isFlushThreadIdle = true;
        while (groups.isEmpty() && !closed) {
            waitQuietly();
        }
        isFlushThreadIdle = false;
        return !groups.isEmpty();
    }

    /** Moves groups to {@code into} until they hold {@code limitBytes}, but at least one if there is one. */
    synchronized void take(List<AppendGroup> into, long limitBytes) {
        long taken = 0;
        AppendGroup next = groups.peek();
        while (next != null && (taken == 0 || taken + next.bytes() <= limitBytes)) {
            groups.remove();
            into.add(next);
            taken += Math.max(1, next.bytes());
            bytes -= next.bytes();
            next = groups.peek();
        }
        notifyAll();
    }

    synchronized long bytes() {
        return bytes;
    }

    synchronized int groups() {
        return groups.size();
    }

    long maxBytes() {
        return maxBytes;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    private void waitQuietly() {
        try {
            Progress.idle();
            wait();
            Progress.advance();
        } catch (InterruptedException e) {
            // An interrupt would close the file channels that the thread uses, for all other threads as well.
            throw new IllegalStateException(
                    "Expected " + Thread.currentThread().getName() + " never to be interrupted, but it was", e);
        }
    }
}
