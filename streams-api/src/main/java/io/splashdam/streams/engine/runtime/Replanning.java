package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.processor.TaskId;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the stores on the heap and lets queries wait, while a {@link StreamThread} creates its tasks again for a new plan.
 *
 * <p>Owned by the stream thread, except for {@link #await}.
 */
final class Replanning {
    private static final long MAX_QUERY_WAIT_MS = 5_000;

    /** The tasks that the thread has closed for a new plan, until it runs all tasks again. */
    private final Set<TaskId> replanned = new HashSet<>();

    private volatile CountDownLatch ended = new CountDownLatch(0);

    /** Called before the engine of the old plan is closed. Queries begin to wait only if it runs all its tasks. */
    void begin(TaskEngine engine, boolean isRunningAllTasks) {
        // A processor may change a store while it is closed, which would discard the committed entries of the cache.
        engine.writeStores();
        Set<TaskId> tasks = engine.running().ids();
        replanned.addAll(tasks);
        engine.heap().keep(tasks);
        if (isRunningAllTasks) {
            ended = new CountDownLatch(1);
        }
    }

    /** Returns true if tasks have been closed, and the new engine has none yet. */
    boolean awaitsTasks(TaskEngine engine) {
        return !replanned.isEmpty() && engine.running().ids().isEmpty();
    }

    /** Called when the thread runs all its tasks, or has ended. */
    void end(TaskEngine engine) {
        engine.heap().release(replanned);
        replanned.clear();
        ended.countDown();
    }

    /** Waits for {@link #end} for a limited time. Called by the threads of queries. */
    void await() {
        try {
            if (!ended.await(MAX_QUERY_WAIT_MS, TimeUnit.MILLISECONDS)) {
                // Further queries fail at once, as in a rebalance.
                ended.countDown();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
