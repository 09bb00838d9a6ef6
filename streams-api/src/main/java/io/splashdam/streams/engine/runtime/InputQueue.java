package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.task.CommitMetadata;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskInput;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records of one partition that have been read from the log, until their task processes them one by one.
 *
 * <p>Owned by the stream thread. If the task runs on a {@link Worker}, the queue holds the worker's results, and
 * processing a record releases its results.
 */
final class InputQueue {
    private static final int MAX_SPARE_BATCHES = 8;
    private final TopicPartition partition;
    private final Task task;
    private final TaskInput input;
    private final Deque<Part> parts = new ArrayDeque<>();
    private final Deque<SourceBatch> spare;
    private final InputLags lags;
    private @Nullable Worker worker;
    private @Nullable PackedInput packed;
    private boolean refusesBlocks;

    /** The offset to commit. */
    private long position;

    // See EndMarks.
    private long endMark;
    private boolean isOfEarlierEnd;

    /** True if the record at {@link #index} of the first part has been read. */
    private boolean isRead;

    private int index;
    private long nextTimestampMs;
    private long sizeBytes;
    private long partitionTimeMs = TaskProgress.NONE;
    private InputProgress progress = new InputProgress();

    /** Consecutive records of a batch: those from {@link #from} to {@link #to} (exclusive). */
    interface Part {
        SourceBatch batch();

        int from();

        int to();

        /** Reads a record and returns its timestamp. */
        long read(int index);

        /** Processes the record that has been read. */
        void process(int index);
    }

    private record WholeBatch(SourceBatch batch, TaskInput input) implements Part {
        @Override
        public int from() {
            return 0;
        }

        @Override
        public int to() {
            return batch.records().count();
        }

        @Override
        public long read(int index) {
            return input.read(batch.records(), index, batch.partition(), batch.offset(index));
        }

        @Override
        public void process(int index) {
            input.process();
        }
    }

    /** @param spare full batches that have been processed, whose memory the queues of a thread use again */
    InputQueue(TopicPartition partition, Task task, TaskInput input, Deque<SourceBatch> spare, InputLags lags) {
        this.lags = lags;
        this.spare = spare;
        this.partition = partition;
        this.task = task;
        this.input = input;
    }

    TopicPartition partition() {
        return partition;
    }

    Task task() {
        return task;
    }

    /** Continues from the metadata of the committed offset. Called before the first record. */
    void resume(CommitMetadata committed) {
        partitionTimeMs = committed.partitionTimeMs();
        task.resume(input, committed);
        endMark = EndMarks.of(committed);
        isOfEarlierEnd = true;
        if (packed != null) {
            packed.resume(committed);
        }
    }

    CommitMetadata commitMetadata(long offset) {
        CommitMetadata metadata = task.commitMetadata(partitionTimeMs);
        metadata = endMark > 0 ? metadata.with(EndMarks.ENTRY, endMark) : metadata;
        return packed == null ? metadata : packed.addPosition(metadata, offset);
    }

    /** Sets the offset of the first record. */
    void startAt(long offset) {
        position = offset;
        lags.advance(partition, offset, InputLags.UNKNOWN_TIME);
    }

    long position() {
        return position;
    }

    long endMark() {
        return endMark;
    }

    void setEndMark(int operator) {
        endMark = operator;
        isOfEarlierEnd = false;
    }

    void onInputEnded() {
        isOfEarlierEnd = true;
    }

    /** Declares the partition as one of a repartition topic. Must be called before {@link #resume}. */
    void setExchange(Exchange exchange, Consumer<RowBlock> watermarks) {
        packed = exchange == Exchange.PACKED ? new PackedInput(input, watermarks) : null;
        refusesBlocks = packed == null;
    }

    /** Lets a worker thread run the task. Must be called before the first record. */
    void runOn(Workers workers) {
        worker = new Worker(workers, task, input);
    }

    boolean hasWorker() {
        return worker != null;
    }

    /** Adds a copy of a batch. */
    void add(SourceBatch batch) {
        SourceBatch copy = batch.records().isFull() && !spare.isEmpty() ? spare.pop() : new SourceBatch();
        copy.copyFrom(batch);
        if (isEmpty() && copy.records().count() > 0) {
            lags.advance(partition, copy.offset(0), copy.records().timestampMs(0));
        }
        if (packed != null) {
            packed.add(copy);
            return;
        }
        if (refusesBlocks) {
            PackedInput.expectNoBlocks(copy);
        }
        sizeBytes += sizeBytes(copy);
        if (worker == null) {
            parts.add(new WholeBatch(copy, input));
        } else {
            worker.add(copy);
        }
    }

    /** An empty batch counts too, so that the size tells whether the queue is empty. */
    static long sizeBytes(SourceBatch batch) {
        return 1 + batch.records().sizeBytes();
    }

    long sizeBytes() {
        return packed == null ? sizeBytes : sizeBytes + packed.sizeBytes();
    }

    boolean isEmpty() {
        return sizeBytes() == 0;
    }

    /** Returns true if a record can be processed, and reads it. False if the queue is empty or waits for its worker. */
    boolean hasNext() {
        return isRead || readNext();
    }

    private boolean readNext() {
        for (Part part = firstPart(); part != null; part = firstPart()) {
            index = Math.max(index, part.from());
            if (index < part.to()) {
                nextTimestampMs = part.read(index);
                isRead = true;
                return true;
            }
            // A batch without records only advances the offset, for example past a transaction marker.
            progress.advance(part.batch().offset(index));
            remove(part);
        }
        return false;
    }

    private @Nullable Part firstPart() {
        if (worker != null && parts.isEmpty()) {
            Part computed = worker.poll();
            if (computed != null) {
                parts.add(computed);
            }
        }
        if (packed != null && parts.isEmpty() && packed.unpackNext()) {
            parts.add(packed);
            sizeBytes += sizeBytes(packed.batch());
        }
        return parts.peek();
    }

    private void remove(Part part) {
        parts.remove();
        index = 0;
        if (part.to() == part.batch().records().count()) {
            sizeBytes -= sizeBytes(part.batch());
            if (spare.size() < MAX_SPARE_BATCHES && part.batch().records().isFull()) {
                spare.push(part.batch());
            }
        }
    }

    /** Returns the timestamp of the next record. Requires {@link #hasNext}. */
    long nextTimestampMs() {
        return nextTimestampMs;
    }

    /** Processes the next record. Requires {@link #hasNext}. */
    void processNext() {
        Part part = parts.element();
        int processed = index++;
        isRead = false;
        partitionTimeMs = Math.max(partitionTimeMs, nextTimestampMs);
        progress.add(part.batch().offset(processed), nextTimestampMs);
        progress.advance(part.batch().offset(index));
        if (index == part.to()) {
            remove(part);
        }
        part.process(processed);
    }

    /** Returns what has been processed since the last call, or null if the offset has not advanced. */
    @Nullable
    InputProgress takeProgress() {
        if (!progress.hasAdvanced()) {
            return null;
        }
        InputProgress taken = progress;
        progress = new InputProgress();
        position = taken.nextOffset();
        endMark = isOfEarlierEnd && taken.count() > 0 ? 0 : endMark;
        lags.advance(partition, taken.nextOffset(), nextLogTimestampMs(taken));
        return taken;
    }

    /** Returns the timestamp that the next record has in the log, or else that of a record before it. */
    private long nextLogTimestampMs(InputProgress taken) {
        Part part = parts.peek();
        return part != null && part.from() < part.to()
                ? part.batch().records().timestampMs(Math.max(index, part.from()))
                : taken.maxTimestampMs();
    }
}
