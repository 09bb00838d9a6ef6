package io.splashdam.kraft.concurrent;

import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.broker.supervision.SupervisedExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs tasks one after the other on a daemon thread. Tasks are dropped once it is closed. Thread-safe. */
public final class TaskThread implements Supervised, AutoCloseable {
    private final SupervisedExecutor executor;

    /** Creates the thread, which starts with the first task. */
    public TaskThread(String name) {
        executor = new SupervisedExecutor(name).discardingLateTasks();
    }

    /** Runs a task as soon as possible. */
    public void execute(Runnable task) {
        after(0, task);
    }

    /** Runs a task after a delay. */
    public void after(long delayMs, Runnable task) {
        var _ = executor.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    /** Runs a task now, and then repeatedly, also if it throws. */
    public void every(long intervalMs, Runnable task) {
        execute(() -> repeat(intervalMs, task));
    }

    private void repeat(long intervalMs, Runnable task) {
        try {
            task.run();
        } finally {
            after(intervalMs, () -> repeat(intervalMs, task));
        }
    }

    /** Passes the result or the failure of a future to an action on this thread. */
    public <T> void whenComplete(CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> action) {
        var _ = future.whenComplete((result, failure) -> execute(() -> action.accept(result, failure)));
    }

    @Override
    public List<Progress> threads() {
        return executor.threads();
    }

    @Override
    public void close() {
        executor.stop();
    }
}
