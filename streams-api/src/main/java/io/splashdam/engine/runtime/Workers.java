package io.splashdam.engine.runtime;

import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.runtime.WorkQueue.Job;
import io.splashdam.engine.runtime.WorkQueue.Result;
import io.splashdam.engine.task.LocalPartition;
import io.splashdam.engine.task.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stateless tasks before a repartitioning in memory on worker threads (ADR 57).
 *
 * <pre>
 *   stream thread   read 1, 2, 3 ─┐                    ┌─► deliver 1 ─► commit ─► deliver 2, 3
 *   workers                       └─► process 1, 2, 3 ─┘
 * </pre>
 *
 * <p>The stream thread delivers the results to the downstream tasks in the order in which it has read the batches. A
 * batch counts as processed only then, so a commit does not wait for the workers. A task runs on one worker at a time.
 *
 * <p>Owned by the stream thread, which must also create it.
 */
final class Workers implements AutoCloseable {
    /** So many batches keep a worker busy during a commit of the stream thread. */
    private static final int MAX_PENDING_BATCHES = 24;

    private static final long MAX_PENDING_INPUT_BYTES = 8 << 20;
    private static final long CLOSE_CHECK_NS = 1_000_000;

    /** Set only on workers. */
    private static final ThreadLocal<@Nullable Thread> STREAM_THREAD = new ThreadLocal<>();

    private final WorkQueue queue = new WorkQueue();
    private final List<Thread> threads = new ArrayList<>();
    /** Does not change after the threads have been started. */
    private final Map<Task, TaskResults> resultsOf = new HashMap<>();

    private final Deque<Job> pending = new ArrayDeque<>();
    private final Deque<SourceBatch> spare = new ArrayDeque<>();
    private long pendingBytes;

    /** Collects what a task writes to in-memory partitions. Owned by the worker that runs the task. */
    private final class TaskResults {
        private final List<LocalPartition> proxies = new ArrayList<>();
        private @Nullable Job job;

        TaskResults(Task task, List<LocalPartition> upstreamFirst) {
            Map<LocalPartition, LocalPartition> proxyOf = new HashMap<>();
            task.redirect(partition -> proxyOf.computeIfAbsent(partition, this::proxy));
            upstreamFirst.stream().map(proxyOf::get).filter(Objects::nonNull).forEach(proxies::add);
        }

        private LocalPartition proxy(LocalPartition partition) {
            return LocalPartition.proxy(new LocalPartition.Receiver() {
                @Override
                public RecordBatch emptyBatch() {
                    return queue.emptyBatch();
                }

                @Override
                public void take(RecordBatch batch) {
                    queue.addResult(Objects.requireNonNull(job), partition, batch);
                }
            });
        }

        void process(Job next) {
            job = next;
            SourceBatch input = next.input;
            next.task.extractTimes(next.topic, input.partition().partition(), input.baseOffset(), input.records());
            next.task.process(next.topic, input.baseOffset(), input.records());
            proxies.forEach(LocalPartition::drain);
        }
    }

    /**
     * Starts at most {@code count} threads, and not more than there are tasks.
     *
     * @param tasks {@linkplain Task#isStateless stateless} tasks that have not processed any record
     * @param upstreamFirst all in-memory partitions
     */
    void start(int count, List<Task> tasks, List<LocalPartition> upstreamFirst) {
        tasks.forEach(task -> resultsOf.put(task, new TaskResults(task, upstreamFirst)));
        Thread owner = Thread.currentThread();
        for (int number = 1; number <= Math.min(count, tasks.size()); number++) {
            Thread thread = new Thread(() -> work(owner), owner.getName() + "-Worker-" + number);
            threads.add(thread);
            thread.start();
        }
    }

    /** Returns true if the caller is a worker of this stream thread, which therefore cannot end before it. */
    static boolean isCallerWorkerOf(Thread streamThread) {
        return streamThread.equals(STREAM_THREAD.get());
    }

    private void work(Thread owner) {
        STREAM_THREAD.set(owner);
        for (Job job = queue.start(); job != null; job = queue.start()) {
            Throwable failure = null;
            try {
                Objects.requireNonNull(resultsOf.get(job.task)).process(job);
            } catch (Throwable e) {
                failure = e;
            }
            queue.finish(job, failure);
        }
    }

    /** Returns true if the batches of a task must be {@linkplain #submit submitted}. */
    boolean runs(Task task) {
        return resultsOf.containsKey(task);
    }

    /** Passes a copy of a batch to the workers. */
    void submit(Task task, String topic, SourceBatch batch) {
        SourceBatch copy = spare.isEmpty() ? new SourceBatch() : spare.pop();
        copy.copyFrom(batch);
        Job job = new Job(task, topic, copy);
        pending.add(job);
        pendingBytes += WorkQueue.sizeBytes(copy.records());
        queue.add(job);
    }

    /** Returns true if a batch has been submitted and not delivered. */
    boolean hasPending() {
        return !pending.isEmpty();
    }

    /** Returns true if a batch must be delivered before the next one is submitted. */
    boolean isFull() {
        return pending.size() >= MAX_PENDING_BATCHES || pendingBytes >= MAX_PENDING_INPUT_BYTES;
    }

    /** Returns the oldest pending job. Its input is valid until the next call of {@link #submit}. */
    Job oldest() {
        return pending.element();
    }

    /**
     * Waits for the results of the oldest job, and lets the downstream tasks process them. Throws the exception of the
     * job's task or of a downstream task.
     */
    void deliverOldest() {
        Job job = pending.remove();
        while (true) {
            boolean wasDone = job.isDone();
            Result result = queue.takeResult(job);
            if (result != null) {
                result.partition().deliver(result.records());
                queue.recycle(result.records());
            } else if (wasDone) {
                break;
            } else {
                // The user's code on the worker may be waiting for a query of a store.
                EngineRequests.executeOwn();
                queue.awaitResult(job);
            }
        }
        pendingBytes -= WorkQueue.sizeBytes(job.input.records());
        spare.push(job.input);
        rethrow(job.failure());
    }

    private static void rethrow(@Nullable Throwable failure) {
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw new IllegalStateException("A worker thread has failed: " + failure, failure);
        }
    }

    /** Discards the pending batches, and waits until the workers have left the user's code. */
    @Override
    public void close() {
        queue.close();
        for (Thread thread : threads) {
            while (thread.isAlive()) {
                EngineRequests.executeOwn();
                LockSupport.parkNanos(this, CLOSE_CHECK_NS);
            }
        }
    }
}
