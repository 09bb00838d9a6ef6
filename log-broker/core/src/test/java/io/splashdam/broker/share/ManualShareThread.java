package io.splashdam.broker.share;

import io.splashdam.broker.coordinator.ClockReading;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs the tasks of the share partitions on the test's thread, with a clock that the test moves. */
final class ManualShareThread implements ShareThread {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final PriorityQueue<Timeout> timeouts = new PriorityQueue<>(Comparator.comparingLong(Timeout::dueMs));
    private long nowMs;

    private record Timeout(long dueMs, Runnable task) {}

    @Override
    public ClockReading now() {
        return new ClockReading(nowMs, nowMs);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Runnable schedule(Runnable task, long delayMs) {
        var timeout = new Timeout(nowMs + delayMs, task);
        timeouts.add(timeout);
        return () -> timeouts.remove(timeout);
    }

    /** Moves the clock, and runs tasks until none is due. */
    void advance(long ms) {
        nowMs += ms;
        while (!tasks.isEmpty() || (!timeouts.isEmpty() && timeouts.element().dueMs() <= nowMs)) {
            (tasks.isEmpty() ? timeouts.remove().task() : tasks.remove()).run();
        }
    }

    boolean hasTimeouts() {
        return !timeouts.isEmpty();
    }
}
