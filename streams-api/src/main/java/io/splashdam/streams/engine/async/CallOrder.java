package io.splashdam.streams.engine.async;

import io.splashdam.streams.kstream.Async.Order;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Decides when calls may start and in which order their results are forwarded.
 *
 * <pre>
 *   add ─► waits ─► begin ─► in flight ─► finish ─► pollFinished
 *                    └ at most maxInFlight from here ─┘
 * </pre>
 *
 * <p>Does no I/O. Owned by the task's thread.
 *
 * @param <C> the type of a call
 */
final class CallOrder<C> {
    private final Order order;
    private final int maxInFlight;
    private final Queue<QueuedCall<C>> ready = new ArrayDeque<>();
    // For each key with a call that is ready or in flight, the later calls for that key.
    private final Map<Object, Deque<QueuedCall<C>>> behind = new HashMap<>();
    // The calls in flight, in record order. Only used for ORDERED.
    private final Deque<QueuedCall<C>> inOrder = new ArrayDeque<>();
    private final Queue<QueuedCall<C>> finished = new ArrayDeque<>();
    private int waiting;
    private int inFlight;

    /** Tracks the state of one call. */
    static final class QueuedCall<C> {
        private final C call;
        private final @Nullable Object key;
        private boolean isFinished;

        private QueuedCall(C call, @Nullable Object key) {
            this.call = call;
            this.key = key;
        }

        C call() {
            return call;
        }
    }

    CallOrder(Order order, int maxInFlight) {
        this.order = order;
        this.maxInFlight = maxInFlight;
    }

    /** Adds a call. With order per key, a call with a null key does not wait for any other call. */
    QueuedCall<C> add(C call, @Nullable Object key) {
        QueuedCall<C> place = new QueuedCall<>(call, order == Order.PER_KEY ? key : null);
        waiting++;
        Deque<QueuedCall<C>> before = place.key == null ? null : behind.get(place.key);
        if (before != null) {
            before.add(place);
            return place;
        }
        if (place.key != null) {
            behind.put(place.key, new ArrayDeque<>(0));
        }
        ready.add(place);
        return place;
    }

    /** Marks the next call as in flight and returns it, or returns null if none may start now. */
    @Nullable
    QueuedCall<C> begin() {
        QueuedCall<C> next = inFlight < maxInFlight ? ready.poll() : null;
        if (next != null) {
            waiting--;
            inFlight++;
            if (order == Order.ORDERED) {
                inOrder.add(next);
            }
        }
        return next;
    }

    /** Marks a started call as completed, successfully or not. Must be called only once for each call. */
    void finish(QueuedCall<C> place) {
        if (place.isFinished) {
            throw new IllegalStateException("Expected a call to finish once, but " + place.call + " finished again");
        }
        place.isFinished = true;
        if (order != Order.ORDERED) {
            finished.add(place);
        }
        if (place.key != null) {
            Deque<QueuedCall<C>> after = behind.get(place.key);
            QueuedCall<C> next = after == null ? null : after.poll();
            if (next != null) {
                ready.add(next);
            } else {
                behind.remove(place.key);
            }
        }
    }

    /** Removes and returns the next call whose result can be forwarded, or returns null if there is none. */
    @Nullable
    C pollFinished() {
        QueuedCall<C> next = order == Order.ORDERED ? inOrder.peek() : finished.peek();
        if (next == null || !next.isFinished) {
            return null;
        }
        (order == Order.ORDERED ? inOrder : finished).remove();
        inFlight--;
        return next.call;
    }

    /** Returns the number of calls that have not started. */
    int waiting() {
        return waiting;
    }

    /** Returns the number of calls that wait only for the limit, and not for their key. */
    int ready() {
        return ready.size();
    }

    /** Returns the number of started calls whose results have not been forwarded. */
    int inFlight() {
        return inFlight;
    }

    boolean isEmpty() {
        return waiting == 0 && inFlight == 0;
    }
}
