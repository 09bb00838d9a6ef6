package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.metrics.LogContext;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The threads that run the stateless tasks before a repartitioning in memory (docs/internals/design/exchange.md); see
 * {@link OffloadedTask}.
 *
 * <p>Owned by the stream thread, which must also create it.
 */
public final class WorkerPool implements AutoCloseable {
    private static final long MAX_RESULT_BYTES = 16 << 20;
    private static final long CLOSE_CHECK_NS = 1_000_000;

    /** Set only on workers. */
    private static final ThreadLocal<@Nullable Thread> STREAM_THREAD = new ThreadLocal<>();

    private final ExecutorService threads;
    private final int taskCount;
    private final WorkLimit resultLimit;
    private final Runnable wakeup;

    /**
     * Starts at most {@code count} threads, and not more than there are tasks.
     *
     * @param resultLimit limits the records that all tasks together have computed ahead
     * @param wakeup wakes up the stream thread
     */
    WorkerPool(int count, int taskCount, WorkLimit resultLimit, Runnable wakeup) {
        Thread owner = Thread.currentThread();
        AtomicInteger numbers = new AtomicInteger();
        this.threads = Executors.newFixedThreadPool(
                Math.min(count, taskCount),
                work -> new Thread(
                        LogContext.inherited(() -> {
                            STREAM_THREAD.set(owner);
                            work.run();
                        }),
                        owner.getName() + "-Worker-" + numbers.incrementAndGet()));
        this.taskCount = taskCount;
        this.resultLimit = resultLimit;
        this.wakeup = wakeup;
    }

    /** Returns true if the caller is a worker of this stream thread, which therefore cannot end before it. */
    public static boolean isCallerWorkerOf(Thread streamThread) {
        return streamThread.equals(STREAM_THREAD.get());
    }

    /** Returns true if a task that holds so many results may compute more. May be called by any thread. */
    boolean hasRoom(int records, long bytes) {
        return (long) records * taskCount < resultLimit.limit()
                && bytes * taskCount < MAX_RESULT_BYTES
                && !threads.isShutdown();
    }

    /**
     * Runs work and then wakes up the stream thread, unless the workers have been closed. May be called by any thread.
     */
    void execute(Runnable work) {
        try {
            threads.execute(() -> {
                work.run();
                wakeup.run();
            });
        } catch (RejectedExecutionException e) {
            // The records have not been committed, so the next run reads them again.
        }
    }

    /** Waits until the workers have left the user's code. What they have computed can still be processed. */
    @Override
    public void close() {
        threads.shutdown();
        while (!threads.isTerminated()) {
            LockSupport.parkNanos(this, CLOSE_CHECK_NS);
        }
    }
}
