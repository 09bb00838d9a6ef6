package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Hands requests from the threads of the servers to the thread of the source, and gives each of them one response.
 *
 * <pre>
 *   add ─► waiting ─ take ─► being committed ─► respond
 *    │        └─ timeout or stop ─► 503
 *    └─ full ─► 429
 * </pre>
 *
 * Synchronized, because those threads and a timer share it.
 */
final class RequestQueue {
    /** Half of the connections of a port, so that a client gets a response before its connections are closed. */
    static final int MAX_REQUESTS = 128;

    /** The queue has room for this many of the largest bodies, and at least for those of the default size. */
    private static final long LARGEST_BODIES = 4;

    /** Well below the 30 s after which the server closes a connection. */
    static final long MAX_WAIT_MS = 10_000;

    private final String source;
    private final long maxWaitMs;
    private final long maxBytes;
    private final Deque<PendingRequest> waiting = new ArrayDeque<>();

    /** The waiting requests, and those that are being committed. */
    private final Set<PendingRequest> unanswered = new HashSet<>();

    private long bytes;
    private boolean isStopped;
    private boolean hasTimer;

    RequestQueue(String source, long maxWaitMs, int maxBodyBytes) {
        this.source = source;
        this.maxWaitMs = maxWaitMs;
        this.maxBytes = LARGEST_BODIES * Math.max(maxBodyBytes, Request.MAX_BODY_BYTES);
    }

    /** Lets a request wait for the source, or refuses it at once. */
    synchronized void add(PendingRequest request) {
        if (isStopped) {
            request.respond.accept(stopping());
        } else if (unanswered.size() >= MAX_REQUESTS || bytes + request.bytes > maxBytes) {
            request.respond.accept(Responses.full(source));
        } else {
            waiting.add(request);
            unanswered.add(request);
            bytes += request.bytes;
            startTimer();
        }
    }

    /** One timer serves all requests, because starting it wakes up a thread. */
    private void startTimer() {
        if (!hasTimer && !waiting.isEmpty()) {
            hasTimer = true;
            CompletableFuture.delayedExecutor(leftNs(waiting.element()), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(this::expire);
        }
    }

    private long leftNs(PendingRequest request) {
        return request.arrivedNs + TimeUnit.MILLISECONDS.toNanos(maxWaitMs) - System.nanoTime();
    }

    /** Refuses the requests that the source has not taken in time. */
    private synchronized void expire() {
        hasTimer = false;
        while (!waiting.isEmpty() && leftNs(waiting.element()) <= 0) {
            respond(
                    waiting.remove(),
                    Responses.unavailable(
                            source,
                            "has not been ready for " + maxWaitMs
                                    + " ms, because its pipeline is starting or its broker is not available; try again"));
        }
        startTimer();
    }

    /** Returns the oldest requests that fit into this size, but at least one if any is waiting. The caller must {@link #respond}. */
    synchronized List<PendingRequest> take(long maxBytes) {
        List<PendingRequest> taken = new ArrayList<>();
        long leftBytes = maxBytes;
        while (!waiting.isEmpty() && (taken.isEmpty() || waiting.element().bytes <= leftBytes)) {
            PendingRequest request = waiting.remove();
            leftBytes -= request.bytes;
            taken.add(request);
        }
        return taken;
    }

    /** Sends the response to a request that is not waiting, unless it has got one. */
    synchronized void respond(PendingRequest request, Page page) {
        if (unanswered.remove(request)) {
            bytes -= request.bytes;
            request.respond.accept(page);
            notifyAll();
        }
    }

    /** Refuses the waiting requests and all later ones, and waits for the commit of the others. Later calls have no effect. */
    synchronized void stop() {
        if (isStopped) {
            return;
        }
        isStopped = true;
        take(Long.MAX_VALUE).forEach(request -> respond(request, stopping()));
        long leftNs = TimeUnit.MILLISECONDS.toNanos(maxWaitMs);
        long deadlineNs = System.nanoTime() + leftNs;
        try {
            for (; !unanswered.isEmpty() && leftNs > 0; leftNs = deadlineNs - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Page stopping() {
        return Responses.unavailable(source, "is stopping; try again");
    }
}
