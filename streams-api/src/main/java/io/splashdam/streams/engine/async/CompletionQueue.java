package io.splashdam.streams.engine.async;

import io.splashdam.streams.engine.operator.TaskThread;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Passes completed attempts to the task's thread. The size is limited by the number of calls in flight.
 *
 * <p>Any thread may call {@link #add}; the other methods belong to the task's thread. That thread is woken up at most
 * once until it starts polling again.
 */
final class CompletionQueue {
    private final Queue<Attempt> completed = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWakeupPending = new AtomicBoolean();
    private final TaskThread thread;
    private volatile boolean isClosed;

    CompletionQueue(TaskThread thread) {
        this.thread = thread;
    }

    void add(Attempt attempt) {
        if (isClosed) {
            return;
        }
        completed.add(attempt);
        if (!isWakeupPending.getPlain() && isWakeupPending.compareAndSet(false, true)) {
            thread.wakeup();
        }
    }

    /** Enables the next wake-up. Called before each series of calls to {@link #poll}. */
    void open() {
        if (isWakeupPending.get()) {
            isWakeupPending.set(false);
        }
    }

    @Nullable
    Attempt poll() {
        return completed.poll();
    }

    /** Discards the queued attempts and ignores those that complete later. */
    void close() {
        isClosed = true;
        completed.clear();
    }
}
