package io.splashdam.engine.runtime;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.operator.RecordBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Orders the records of a task that reads several partitions: the next record always comes from the partition whose
 * next record is the oldest. Records that exist are always ordered. For records that have not been written yet, the
 * task waits until their partition has been empty for {@code max.task.idle.ms} (KIP-695).
 *
 * <pre>
 *   a  5 7 9      ─► 5 (a)  6 (b)  7 (a)     9 (a) follows only when b has been read to its end
 *   b  6          ─┘
 * </pre>
 *
 * <p>Owned by the engine's thread. Has no side effects outside this object.
 */
final class InputOrder {
    /**
     * The maximum size of the held keys and values in bytes. Above this size, the task no longer waits for partitions
     * without records, unless it is idling. Then it pauses the others.
     */
    static final long MAX_WAITING_BYTES = 4 << 20;

    /** States that no partition has more records for now. */
    static final Predicate<TopicPartition> ALL_READ = partition -> true;

    private static final int MAX_SPARE_BATCHES = 8;

    /** If timestamps are equal, records of an earlier input come first. */
    private final Input[] inputs;

    private final Deque<SourceBatch> spare = new ArrayDeque<>();
    private final SourceBatch run = new SourceBatch();
    private long waitingBytes;

    private final long maxIdleMs;
    private long nowMs;

    InputOrder(List<TopicPartition> partitions, long maxIdleMs, long nowMs) {
        this.inputs = partitions.stream()
                .map(partition -> new Input(partition, nowMs))
                .toArray(Input[]::new);
        this.maxIdleMs = maxIdleMs;
        this.nowMs = nowMs;
    }

    /** Sets the wall-clock time. */
    void wallClock(long timeMs) {
        nowMs = timeMs;
    }

    /** Returns true if the task waits for a partition that has not been empty for long enough. */
    boolean isIdling() {
        for (Input input : inputs) {
            if (isIdling(input)) {
                return true;
            }
        }
        return false;
    }

    private boolean isIdling(Input input) {
        return maxIdleMs > 0 && input.pieces.isEmpty() && nowMs - input.lastRecordMs < maxIdleMs;
    }

    /** Returns the partitions from which no more records should be read for now. */
    Stream<TopicPartition> fullPartitions() {
        return waitingBytes > MAX_WAITING_BYTES && isIdling()
                ? Stream.of(inputs).filter(input -> !input.pieces.isEmpty()).map(input -> input.partition)
                : Stream.empty();
    }

    private static final class Input {
        final TopicPartition partition;
        final Deque<BufferedBatch> pieces = new ArrayDeque<>();

        /** The wall-clock time at which the last record was processed, or the task was started. */
        long lastRecordMs;

        Input(TopicPartition partition, long nowMs) {
            this.lastRecordMs = nowMs;
            this.partition = partition;
        }

        /** Returns the timestamp of the next record. There must be one. */
        long headMs() {
            BufferedBatch head = pieces.element();
            return head.batch.records().timestampMs(head.next);
        }
    }

    /** A batch that was read, of which the rows before {@code next} have been processed. */
    private static final class BufferedBatch {
        final SourceBatch batch;
        final long bytes;
        int next;

        BufferedBatch(SourceBatch batch, long bytes) {
            this.batch = batch;
            this.bytes = bytes;
        }
    }

    /**
     * Adds a batch and passes on all records that are in order.
     *
     * @param isReadToEnd returns true if a partition has no more records for now, so that the task does not wait for it
     */
    void take(SourceBatch read, Predicate<TopicPartition> isReadToEnd, Consumer<SourceBatch> task) {
        if (isEmpty() && isAlone(read.partition(), isReadToEnd)) {
            // The batch is processed at once, so it need not be copied.
            task.accept(read);
            if (read.records().count() > 0) {
                input(read.partition()).lastRecordMs = nowMs;
            }
            return;
        }
        add(read);
        release(isReadToEnd, task);
    }

    private boolean isAlone(TopicPartition partition, Predicate<TopicPartition> isReadToEnd) {
        for (Input input : inputs) {
            if (!input.partition.equals(partition) && (isIdling(input) || !isReadToEnd.test(input.partition))) {
                return false;
            }
        }
        return true;
    }

    /** Copies a batch, because its source reuses it. */
    private void add(SourceBatch read) {
        SourceBatch copy = spare.isEmpty() ? new SourceBatch() : spare.pop();
        copy.copyFrom(read);
        RecordBatch into = copy.records();
        long bytes = into.keys().ownBytes() + (long) into.values().ownBytes();
        input(read.partition()).pieces.add(new BufferedBatch(copy, bytes));
        waitingBytes += bytes;
    }

    private Input input(TopicPartition partition) {
        for (Input input : inputs) {
            if (input.partition.equals(partition)) {
                return input;
            }
        }
        throw new IllegalStateException("Expected a partition that this task reads, but found " + partition);
    }

    boolean isEmpty() {
        for (Input input : inputs) {
            if (!input.pieces.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Passes on records, oldest first, as long as every partition has a held record or {@code isReadToEnd} returns true
     * for it.
     */
    void release(Predicate<TopicPartition> isReadToEnd, Consumer<SourceBatch> task) {
        while (true) {
            Input oldest = null;
            // No other partition has a record up to this timestamp (inclusive).
            long limitMs = Long.MAX_VALUE;
            boolean isAwaited = false;
            for (Input input : inputs) {
                releaseEmptyBatches(input, task);
                if (input.pieces.isEmpty()) {
                    isAwaited |= isIdling(input)
                            || (waitingBytes <= MAX_WAITING_BYTES && !isReadToEnd.test(input.partition));
                } else if (oldest == null) {
                    oldest = input;
                } else if (input.headMs() < oldest.headMs()) {
                    limitMs = Math.min(limitMs, oldest.headMs() - 1);
                    oldest = input;
                } else {
                    limitMs = Math.min(limitMs, input.headMs());
                }
            }
            if (oldest == null || isAwaited) {
                return;
            }
            release(oldest, limitMs, task);
        }
    }

    /** Passes on batches without records, which only advance the position. */
    private void releaseEmptyBatches(Input input, Consumer<SourceBatch> task) {
        for (BufferedBatch head = input.pieces.peek();
                head != null && head.batch.records().count() == 0;
                head = input.pieces.peek()) {
            task.accept(head.batch);
            remove(input, head);
        }
    }

    /** Passes on the first record and all following ones up to {@code limitMs} (inclusive). */
    private void release(Input input, long limitMs, Consumer<SourceBatch> task) {
        BufferedBatch piece = input.pieces.element();
        RecordBatch rows = piece.batch.records();
        int from = piece.next;
        int to = from + 1;
        while (to < rows.count() && rows.timestampMs(to) <= limitMs) {
            to++;
        }
        piece.next = to;
        input.lastRecordMs = nowMs;
        boolean isUsedUp = to == rows.count();
        if (from == 0 && isUsedUp) {
            task.accept(piece.batch);
        } else {
            run.begin(input.partition, piece.batch.baseOffset()).viewRows(rows, from, to);
            run.end(isUsedUp ? piece.batch.nextOffset() : piece.batch.baseOffset() + rows.origin(to), 0);
            task.accept(run);
        }
        if (isUsedUp) {
            remove(input, piece);
        }
    }

    /** Removes a processed batch, and keeps its memory for the next one. */
    private void remove(Input input, BufferedBatch head) {
        input.pieces.remove();
        waitingBytes -= head.bytes;
        if (spare.size() < MAX_SPARE_BATCHES) {
            // Releases the references to deserialized objects.
            head.batch.records().clear();
            spare.push(head.batch);
        }
    }
}
