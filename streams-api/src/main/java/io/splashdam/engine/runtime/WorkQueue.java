package io.splashdam.engine.runtime;

import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.task.LocalPartition;
import io.splashdam.engine.task.Task;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Holds the batches that a stream thread has passed to its {@link Workers}, and their results. Thread-safe.
 *
 * <p>A worker takes the oldest job whose task is not running. The oldest job is therefore always running or about to
 * run, and the stream thread can wait for it while later jobs wait for the stream thread.
 */
final class WorkQueue {
    /** A worker waits while the results of its job that the stream thread has not taken exceed this size. */
    private static final long MAX_RESULT_BYTES = 2 << 20;

    /** The size of a row in a batch without its key and value. */
    private static final int ROW_BYTES = 36;

    private static final int MAX_SPARE_BATCHES = 256;

    /** Buffers up to this size are reused, however little they have held. */
    private static final int SMALL_BUFFER_BYTES = 64 << 10;

    private static final long MAX_WAIT_NS = 10_000_000;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasChanged = lock.newCondition();
    /** The jobs that have not been started, oldest first. */
    private final Deque<Job> jobs = new ArrayDeque<>();
    /** The tasks that are running or have failed. */
    private final Set<Task> unavailable = new HashSet<>();

    private final Deque<RecordBatch> spare = new ArrayDeque<>();
    private final Thread streamThread = Thread.currentThread();
    private boolean isClosed;

    /** Records for an in-memory partition. */
    record Result(LocalPartition partition, RecordBatch records, long bytes) {}

    /** One batch of one task. Its fields are changed only with the lock of the queue. */
    static final class Job {
        final Task task;
        final String topic;
        final SourceBatch input;
        private final Deque<Result> results = new ArrayDeque<>();
        private volatile long resultBytes;
        private volatile boolean isDone;
        private volatile @Nullable Throwable failure;

        Job(Task task, String topic, SourceBatch input) {
            this.task = task;
            this.topic = topic;
            this.input = input;
        }

        /** Returns true if no more results are added. */
        boolean isDone() {
            return isDone;
        }

        @Nullable
        Throwable failure() {
            return failure;
        }
    }

    /** Adds a job. Called by the stream thread. */
    void add(Job job) {
        change(() -> jobs.add(job));
    }

    /** Waits for a job that can be started. Returns null if the queue has been closed. Called by a worker. */
    @Nullable
    Job start() {
        lock.lock();
        try {
            for (; !isClosed; hasChanged.awaitUninterruptibly()) {
                for (Job job : jobs) {
                    if (unavailable.add(job.task)) {
                        jobs.remove(job);
                        return job;
                    }
                }
            }
            return null;
        } finally {
            lock.unlock();
        }
    }

    /** Returns a batch for results. Called by a worker. */
    RecordBatch emptyBatch() {
        lock.lock();
        try {
            return spare.isEmpty() ? new RecordBatch() : spare.pop();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Adds a result, and waits if the job has too many. Called by a worker.
     *
     * @throws CancellationException if the queue has been closed
     */
    void addResult(Job job, LocalPartition partition, RecordBatch records) {
        long bytes = sizeBytes(records);
        lock.lock();
        try {
            job.results.add(new Result(partition, records, bytes));
            job.resultBytes = job.resultBytes + bytes;
            while (job.resultBytes > MAX_RESULT_BYTES && !isClosed) {
                LockSupport.unpark(streamThread);
                hasChanged.awaitUninterruptibly();
            }
            if (isClosed) {
                throw new CancellationException("The stream thread has stopped");
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the size of the rows of a batch that owns its bytes. */
    static long sizeBytes(RecordBatch records) {
        return (long) records.count() * ROW_BYTES
                + records.keys().ownBytes()
                + records.values().ownBytes();
    }

    /** Ends a job. After a failure, no other job of its task is started. Called by a worker. */
    void finish(Job job, @Nullable Throwable failure) {
        change(() -> {
            job.failure = failure;
            job.isDone = true;
            if (failure == null) {
                unavailable.remove(job.task);
            }
        });
        LockSupport.unpark(streamThread);
    }

    /** Removes the oldest result of a job. Returns null if it has none now. Called by the stream thread. */
    @Nullable
    Result takeResult(Job job) {
        lock.lock();
        try {
            Result result = job.results.poll();
            if (result != null) {
                if (job.resultBytes > MAX_RESULT_BYTES) {
                    hasChanged.signalAll();
                }
                job.resultBytes = job.resultBytes - result.bytes();
            }
            return result;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits a limited time until a job is done or its worker waits. The wait also ends when the thread is unparked.
     * Called by the stream thread.
     */
    void awaitResult(Job job) {
        // Waiting for the lock may have used up an earlier wake-up, so the state is checked without the lock.
        if (!job.isDone && job.resultBytes <= MAX_RESULT_BYTES) {
            LockSupport.parkNanos(this, MAX_WAIT_NS);
        }
    }

    /**
     * Keeps the batch of a result that has been processed for later results, unless its buffers were mostly unused.
     * With skewed keys, all batches would otherwise grow to the size that the busiest partition needs. Called by the
     * stream thread.
     */
    void recycle(RecordBatch records) {
        long bufferBytes =
                (long) records.keys().bytes().length + records.values().bytes().length;
        if (bufferBytes > Math.max(SMALL_BUFFER_BYTES, 4 * sizeBytes(records))) {
            return;
        }
        records.clear();
        lock.lock();
        try {
            if (spare.size() < MAX_SPARE_BATCHES) {
                spare.push(records);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Makes the workers end. Called by the stream thread. */
    void close() {
        change(() -> isClosed = true);
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            hasChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
