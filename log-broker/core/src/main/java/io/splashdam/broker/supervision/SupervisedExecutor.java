package io.splashdam.broker.supervision;

import io.splashdam.broker.supervision.Progress.Trait;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one after the other on a daemon thread, which starts with the first task. The exception of a task is
 * logged. The thread counts as dead after an {@link Error}, or if a periodic task has ended, because work may be lost
 * for good.
 */
public final class SupervisedExecutor extends ScheduledThreadPoolExecutor implements Supervised {
    private static final RepeatLog log = RepeatLog.of(SupervisedExecutor.class);
    private static final long STOP_TIMEOUT_MS = 30_000;

    private final String name;
    private final Progress progress;

    /** Creates the executor. Tasks that are not due when it stops are dropped. */
    public SupervisedExecutor(String name, Trait... traits) {
        super(1);
        this.name = name;
        progress = new Progress(traits);
        setThreadFactory(task -> progress.newThread(name, true, task));
        setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Makes the executor drop new tasks after {@link #stop} instead of throwing, and returns it. */
    public SupervisedExecutor discardingLateTasks() {
        setRejectedExecutionHandler(new DiscardPolicy());
        return this;
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable task) {
        Progress.advance();
    }

    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
        try {
            if (task instanceof RunnableScheduledFuture<?> future && future.isDone() && !future.isCancelled()) {
                future.get();
            }
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof Error || ((RunnableScheduledFuture<?>) task).isPeriodic()) {
                progress.fail(cause);
            } else {
                log.error("A task of the thread {} failed", name, cause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Progress.idle();
        }
    }

    @Override
    public List<Progress> threads() {
        return List.of(progress);
    }

    /**
     * Waits for the tasks that are due. They are not interrupted, because an interrupt closes the files that they use.
     */
    public void stop() {
        shutdown();
        try {
            if (!awaitTermination(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                log.warn("The thread {} did not end within {} ms", name, STOP_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
