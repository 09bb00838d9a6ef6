package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.task.ExchangeResults;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskInput;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Runs one stateless task ahead of the stream thread, on one worker of the {@link WorkerPool} at a time.
 *
 * <pre>
 *   stream thread   add ─► batches          computed slices ─► poll ─► released record by record, in the order of time
 *   worker                    └─► task.process ─┘
 * </pre>
 *
 * <p>A record counts as processed when its results have been released, so a commit does not wait for a worker. The lock
 * of this object guards both queues; it is not held while the task runs.
 */
final class OffloadedTask {
    private static final int MAX_PART_RECORDS = 8192;

    private final WorkerPool workers;
    private final Task task;
    private final TaskInput input;
    private final Alarm alarm = new Alarm();
    private final Deque<SourceBatch> batches = new ArrayDeque<>();
    private final Deque<ComputedSlice> computed = new ArrayDeque<>();

    /** The index of the next record in the first batch. */
    private int next;

    private int computedRecords;
    private long computedBytes;

    /** True while a thread runs the task or is about to, and after a failure. */
    private boolean isBusy;

    private boolean hasFailed;

    OffloadedTask(WorkerPool workers, Task task, TaskInput input) {
        this.workers = workers;
        this.task = task;
        this.input = input;
    }

    synchronized void add(SourceBatch batch) {
        batches.add(batch);
        schedule();
    }

    /** Returns the next records with their results, or null if none have been computed. */
    synchronized Lane.@Nullable Slice poll() {
        ComputedSlice slice = computed.poll();
        if (slice != null) {
            computedRecords -= slice.records();
            computedBytes -= slice.results.sizeBytes();
            schedule();
        }
        return slice;
    }

    /** Returns true if {@link #poll} will return further records, even if none are added. */
    synchronized boolean hasMore() {
        return !computed.isEmpty() || (!batches.isEmpty() && !hasFailed);
    }

    private void schedule() {
        if (!isBusy && !batches.isEmpty() && workers.hasRoom(computedRecords, computedBytes)) {
            isBusy = true;
            ComputedSlice slice = new ComputedSlice(batches.element(), next);
            workers.execute(() -> finish(slice.compute()));
        }
    }

    private synchronized void finish(ComputedSlice slice) {
        computed.add(slice);
        computedRecords += slice.records();
        computedBytes += slice.results.sizeBytes();
        next = slice.to;
        if (next == slice.batch.records().count()) {
            batches.remove();
            next = 0;
        }
        hasFailed = slice.failure != null;
        isBusy = hasFailed;
        schedule();
    }

    private final class ComputedSlice implements Lane.Slice {
        private final SourceBatch batch;
        private final int from;
        private final ExchangeResults results = new ExchangeResults();
        private final long[] timestampsMs;

        /** For each record, the index of its first result; and at the end, the number of results. */
        private final int[] firstResults;

        private int to;

        /** What the last record has thrown. The stream thread throws it when it reaches that record. */
        private @Nullable Throwable failure;

        ComputedSlice(SourceBatch batch, int from) {
            this.batch = batch;
            this.from = from;
            this.to = from;
            this.timestampsMs = new long[batch.records().count() - from];
            this.firstResults = new int[timestampsMs.length + 1];
        }

        /** Processes records for the length of a time slice, or until their results are too many. */
        ComputedSlice compute() {
            task.collectInto(results);
            alarm.set();
            try {
                while (to < batch.records().count() && hasRoom() && (to == from || !alarm.hasExpired())) {
                    int index = to++;
                    timestampsMs[index - from] =
                            input.read(batch.records(), index, batch.partition(), batch.offset(index));
                    input.process();
                    firstResults[to - from] = results.count();
                }
            } catch (Throwable e) {
                failure = e;
            }
            return this;
        }

        private boolean hasRoom() {
            return results.count() < MAX_PART_RECORDS && workers.hasRoom(results.count(), results.sizeBytes());
        }

        int records() {
            return results.count();
        }

        @Override
        public SourceBatch batch() {
            return batch;
        }

        @Override
        public int from() {
            return from;
        }

        @Override
        public int to() {
            return to;
        }

        @Override
        public long read(int index) {
            return timestampsMs[index - from];
        }

        @Override
        public void process(int index) {
            if (failure instanceof Error error && index == to - 1) {
                throw error;
            }
            if (failure != null && index == to - 1) {
                throw failure instanceof RuntimeException unchecked
                        ? unchecked
                        : new IllegalStateException("A worker thread has failed: " + failure, failure);
            }
            results.release(
                    firstResults[index - from], firstResults[index - from + 1], batch.partition(), batch.offset(index));
        }
    }
}
