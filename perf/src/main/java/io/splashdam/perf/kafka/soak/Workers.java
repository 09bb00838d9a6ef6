package io.splashdam.perf.kafka.soak;

import io.splashdam.perf.load.LoadFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs tasks on threads of their own until they are stopped. One thread starts and stops them. */
final class Workers {
    private final CompletableFuture<LoadFailure> firstFailure;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();

    /** A loop that ends when its workers are stopped. */
    interface Task {
        void run() throws Exception;
    }

    /** @param firstFailure is completed when a task throws an exception */
    Workers(CompletableFuture<LoadFailure> firstFailure) {
        this.firstFailure = firstFailure;
    }

    void start(String name, Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (Exception | Error e) {
                        firstFailure.complete(new LoadFailure(name + " failed: " + e, e));
                    }
                },
                name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    boolean isRunning() {
        return stopped.getCount() > 0;
    }

    /** Waits until {@code System.nanoTime()} has reached the deadline. Returns false as soon as the tasks must stop. */
    boolean awaitTime(long deadlineNs) throws InterruptedException {
        return !stopped.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** Requests the tasks to end, and returns whether all have ended within the timeout. */
    boolean stop(long timeoutMs) throws InterruptedException {
        stopped.countDown();
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        for (Thread thread : threads) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime());
        }
        return threads.stream().noneMatch(Thread::isAlive);
    }
}
