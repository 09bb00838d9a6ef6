package io.splashdam.broker.ring;

import io.splashdam.broker.supervision.RepeatLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * The requests that wait for free slots and bytes in the ring. They are accepted in the order in which they were
 * submitted. New requests wait behind them, so a large request cannot starve.
 *
 * <p>Any thread may add requests, but only the append thread offers them again. It does so after each batch of events,
 * when the slots of the batch are free, and when it is woken up because a request was added or bytes were released. No
 * lock is held meanwhile, so a request may submit others.
 */
final class WaitingRequests {
    private static final RepeatLog log = RepeatLog.of(WaitingRequests.class);

    private final Queue<BooleanSupplier> requests = new ConcurrentLinkedQueue<>();
    private final LongAdder added = new LongAdder();
    private final Runnable wakeUp;

    /** Whether the append thread has to offer the requests again, although it may have nothing else to do. */
    private volatile boolean isDue;

    private volatile boolean closed;

    /** @param wakeUp wakes the append thread up if it is parked */
    WaitingRequests(Runnable wakeUp) {
        this.wakeUp = wakeUp;
    }

    /** See {@link Ring#trySubmit}. */
    boolean trySubmit(BooleanSupplier request) {
        return requests.isEmpty() && request.getAsBoolean();
    }

    /** See {@link Ring#submit}. */
    void submit(BooleanSupplier request) {
        if (trySubmit(request)) {
            return;
        }
        added.increment();
        requests.add(request);
        // Space may have become free before the request was in the queue, so it is offered at least once more.
        makeDue();
        if (closed) {
            offerAll();
        }
    }

    /** Called on any thread when enough bytes are free to continue. */
    void onBytesReleased() {
        if (!requests.isEmpty()) {
            makeDue();
        }
    }

    private void makeDue() {
        if (!isDue) {
            isDue = true;
            wakeUp.run();
        }
    }

    boolean isDue() {
        return isDue;
    }

    /** Offers the requests in order until the ring rejects one. Append thread only. */
    void offerAgain() {
        if (isDue) {
            // Reset before the requests are offered, so that bytes that are released meanwhile are noticed.
            isDue = false;
        }
        BooleanSupplier first = requests.peek();
        while (first != null && isDone(first)) {
            requests.remove();
            first = requests.peek();
        }
    }

    /** Returns whether the ring has accepted the request, or it cannot be offered because of an exception. */
    private static boolean isDone(BooleanSupplier request) {
        try {
            return request.getAsBoolean();
        } catch (RuntimeException | Error e) {
            // One failed request must stop neither the append thread nor the other requests.
            log.error("A request that waited for space in the ring threw an exception", e);
            return true;
        }
    }

    /**
     * Offers all requests a last time. Called when the append thread has ended and the ring is closed, so that it
     * completes each request with an error.
     */
    void close() {
        closed = true;
        offerAll();
    }

    private void offerAll() {
        BooleanSupplier next = requests.poll();
        while (next != null) {
            isDone(next);
            next = requests.poll();
        }
    }

    /** Returns the number of requests since the start that had to wait. */
    long added() {
        return added.sum();
    }
}
