package io.splashdam.server.net;

import io.netty.channel.EventLoop;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Limits how long one client keeps an event loop from serving the others. After {@link #TURN_NS} of work, its
 * connections wait until the event loop has polled all sockets again. After a request that has taken much longer, they
 * wait for as long again, but only while other clients are active. Owned by the event loop.
 */
final class TurnQueue {
    static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Other clients need several round trips to log in, and must not wait this long for each. */
    private static final long LONG_TURN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A longer turn means that the process was paused or the disk has hung, which is not the client's fault. */
    private static final long MAX_REST_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int CHECKS_PER_REST = 4;

    /** Counts the work of all clients on an event loop. */
    private static final ThreadLocal<long[]> WORK_COUNT = ThreadLocal.withInitial(() -> new long[1]);

    private final long[] workCount = WORK_COUNT.get();
    private final EventLoop loop;
    private final Set<Turns> waiting = new LinkedHashSet<>();
    private int outsideCount;
    private long usedNs;
    private boolean isNextTurnScheduled;

    TurnQueue(EventLoop loop) {
        this.loop = loop;
    }

    boolean isOver() {
        return usedNs >= TURN_NS;
    }

    int size() {
        return waiting.size() + outsideCount;
    }

    /** Runs {@code next} after a delay. Until then, its connection counts for {@link #size}, but gets no turn. */
    void waitOutside(Runnable next, long delayMs) {
        outsideCount++;
        Runnable end = () -> {
            outsideCount--;
            next.run();
        };
        var _ = loop.schedule(end, delayMs, TimeUnit.MILLISECONDS);
    }

    void charge(long workNs) {
        workCount[0]++;
        usedNs += workNs;
        if (isOver()) {
            scheduleNextTurn();
        }
    }

    /** Ends the turn, and delays the next one. */
    void backOff() {
        usedNs = Math.max(usedNs, LONG_TURN_NS);
        scheduleNextTurn();
    }

    void add(Turns connection) {
        waiting.add(connection);
        scheduleNextTurn();
    }

    void remove(Turns connection) {
        waiting.remove(connection);
    }

    private void scheduleNextTurn() {
        if (!isNextTurnScheduled && !loop.isShuttingDown()) {
            isNextTurnScheduled = true;
            // Unlike a task that is executed, a scheduled one does not run before the next poll.
            var _ = loop.schedule(() -> rest(usedNs < LONG_TURN_NS ? 0 : CHECKS_PER_REST), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void rest(int checksLeft) {
        if (checksLeft == 0) {
            nextTurn();
            return;
        }
        long before = workCount[0];
        var _ = loop.schedule(
                () -> rest(workCount[0] == before ? 0 : checksLeft - 1),
                Math.min(usedNs, MAX_REST_NS) / CHECKS_PER_REST,
                TimeUnit.NANOSECONDS);
    }

    private void nextTurn() {
        isNextTurnScheduled = false;
        usedNs = 0;
        for (int left = waiting.size(); left > 0 && !waiting.isEmpty() && !isOver(); left--) {
            Turns first = waiting.iterator().next();
            waiting.remove(first);
            first.runNext();
        }
    }
}
