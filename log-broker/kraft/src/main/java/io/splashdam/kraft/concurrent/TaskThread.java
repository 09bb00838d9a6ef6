package io.splashdam.kraft.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks one after the other on a daemon thread. Tasks are dropped once it is closed. Thread-safe. */
public final class TaskThread implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TaskThread.class);
    private static final long CLOSE_TIMEOUT_MS = 30_000;

    private final String name;
    private final ScheduledThreadPoolExecutor executor;

    /** Creates the thread, which starts with the first task. */
    public TaskThread(String name) {
        this.name = name;
        executor =
                new ScheduledThreadPoolExecutor(1, task -> daemon(name, task), new ThreadPoolExecutor.DiscardPolicy());
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Returns a daemon thread that has not been started. */
    public static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Runs a task as soon as possible. */
    public void execute(Runnable task) {
        after(0, task);
    }

    /** Runs a task after a delay. */
    public void after(long delayMs, Runnable task) {
        var unused = executor.schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
    }

    /** Runs a task now, and then repeatedly. */
    public void every(long intervalMs, Runnable task) {
        var unused = executor.scheduleWithFixedDelay(() -> run(task), 0, intervalMs, TimeUnit.MILLISECONDS);
    }

    /** Passes the result or the failure of a future to an action on this thread. */
    public <T> void whenComplete(CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> action) {
        var unused = future.whenComplete((result, failure) -> execute(() -> action.accept(result, failure)));
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            log.error("A task of the thread {} failed", name, e);
        }
    }

    /** Waits for the running task. It is not interrupted, because an interrupt closes the files that it uses. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                log.warn("The thread {} did not end within {} ms", name, CLOSE_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
