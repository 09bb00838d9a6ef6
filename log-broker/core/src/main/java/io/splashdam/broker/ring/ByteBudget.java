package io.splashdam.broker.ring;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes of appends that have not been acknowledged yet ({@code ring.max.bytes}). An append that is larger
 * than the limit is accepted when no other is pending. Thread-safe.
 */
final class ByteBudget {
    private final long maxBytes;
    private final AtomicLong used = new AtomicLong();
    private final WaitingRequests requests;

    ByteBudget(long maxBytes, WaitingRequests requests) {
        this.maxBytes = maxBytes;
        this.requests = requests;
    }

    /** Reserves bytes for an append. Returns false if they exceed the limit. */
    boolean tryReserve(long bytes) {
        long before = used.get();
        while (before == 0 || before + bytes <= maxBytes) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
            before = used.get();
        }
        return false;
    }

    long maxBytes() {
        return maxBytes;
    }

    /** Releases reserved bytes. Waiting requests are offered again when at most half of the limit is in use. */
    void release(long bytes) {
        if (used.addAndGet(-bytes) <= maxBytes / 2) {
            requests.onBytesReleased();
        }
    }

    long usedBytes() {
        return used.get();
    }
}
