package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ProgressListener;
import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads the batches of one partition. All methods belong to one thread, except {@link #wakeUp}, which may be called by
 * any thread.
 *
 * <p>The buffer that {@link #poll} returns is valid until the next call of {@code poll}, which reuses its memory.
 */
public final class LocalReader implements AutoCloseable, ProgressListener {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final ReadablePartition partition;
    private final IsolationLevel isolationLevel;
    private final BatchView view = new BatchView();
    private final CommittedBatchFilter committed = new CommittedBatchFilter();

    private long position;
    private boolean isPaused;
    private volatile boolean wokenUp;
    private volatile Thread waiting;

    /** Creates a reader whose first record is the one at {@code fromOffset}. */
    public LocalReader(Partition partition, long fromOffset, IsolationLevel isolationLevel) {
        this(new StoredPartition(partition, isolationLevel), fromOffset, isolationLevel);
    }

    LocalReader(ReadablePartition partition, long fromOffset, IsolationLevel isolationLevel) {
        this.partition = partition;
        this.position = fromOffset;
        this.isolationLevel = isolationLevel;
        this.waiting = Thread.currentThread();
    }

    /** Returns the name of the topic. */
    public String topic() {
        return partition.name().topic();
    }

    /** Returns the partition number. */
    public int partition() {
        return partition.name().partition();
    }

    /** Returns the offset of the next record to read. */
    public long position() {
        return position;
    }

    /** Continues reading at {@code offset}. */
    public void seek(long offset) {
        position = offset;
    }

    /** Returns whether there are no more records to read at the moment. */
    public boolean isAtEnd() {
        return !partition.hasRecordsFrom(position);
    }

    /**
     * Returns complete batches, beginning with the one that contains the current position, and advances the position
     * past them. The first batch may contain records before the position, which the caller must skip. A {@code
     * read_committed} reader receives neither control batches nor batches of aborted transactions.
     *
     * <p>The result is empty if no records arrived before the timeout, or if all batches were filtered out.
     *
     * @param maxBytes the maximum size of the result; a single larger batch is returned anyway
     * @param timeoutMs the time to wait for records, or 0 to return at once
     * @throws LocalException if the position is outside the log, or the topic has been deleted
     */
    public ByteBuffer poll(int maxBytes, long timeoutMs) {
        if (isAtEnd() && timeoutMs > 0) {
            awaitProgress(timeoutMs);
        }
        if (partition.isClosed()) {
            throw new LocalException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, partition.name() + " has been deleted.");
        }
        return isAtEnd() ? NOTHING : read(maxBytes);
    }

    private void awaitProgress(long timeoutMs) {
        long deadlineNs = System.nanoTime() + timeoutMs * 1_000_000;
        waiting = Thread.currentThread();
        partition.addProgressListener(this);
        try {
            long leftNs = timeoutMs * 1_000_000;
            while (isAtEnd() && !wokenUp && !partition.isClosed() && leftNs > 0) {
                LockSupport.parkNanos(this, Math.min(leftNs, partition.checkIntervalNs()));
                leftNs = deadlineNs - System.nanoTime();
            }
        } finally {
            partition.removeProgressListener(this);
            wokenUp = false;
        }
    }

    /**
     * Pauses or resumes this reader. {@link #awaitAny} ignores the available records of a paused reader, but {@link
     * #wakeUp} still ends the wait.
     */
    public void setPaused(boolean isOn) {
        isPaused = isOn;
    }

    /** Returns whether this reader is paused. */
    public boolean isPaused() {
        return isPaused;
    }

    /**
     * Waits until one of the readers has records, is woken up or loses its topic, but at most {@code timeoutMs}. All
     * readers must belong to the calling thread.
     */
    public static void awaitAny(List<LocalReader> readers, long timeoutMs) {
        long deadlineNs = System.nanoTime() + timeoutMs * 1_000_000;
        long intervalNs = Long.MAX_VALUE;
        for (LocalReader reader : readers) {
            intervalNs = Math.min(intervalNs, reader.partition.checkIntervalNs());
            reader.waiting = Thread.currentThread();
            reader.partition.addProgressListener(reader);
        }
        try {
            long leftNs = timeoutMs * 1_000_000;
            while (leftNs > 0 && !isAnyReady(readers)) {
                LockSupport.parkNanos(readers, Math.min(leftNs, intervalNs));
                leftNs = deadlineNs - System.nanoTime();
            }
        } finally {
            for (LocalReader reader : readers) {
                reader.partition.removeProgressListener(reader);
                reader.wokenUp = false;
            }
        }
    }

    private static boolean isAnyReady(List<LocalReader> readers) {
        for (LocalReader reader : readers) {
            boolean hasNews = !reader.isAtEnd() || reader.partition.isClosed();
            if (reader.wokenUp || hasNews && !reader.isPaused) {
                return true;
            }
        }
        return false;
    }

    private ByteBuffer read(int maxBytes) {
        FetchedBatches fetched = partition.read(position, maxBytes);
        ByteBuffer batches = fetched.batches();
        position = wholeBatches(batches);
        if (isolationLevel == IsolationLevel.READ_COMMITTED && committed.hasTransactions(batches)) {
            committed.retainCommitted(batches, fetched.aborted());
        }
        return batches;
    }

    /** Limits the buffer to its complete batches, and returns the offset after the last one. */
    private long wholeBatches(ByteBuffer buffer) {
        int end = 0;
        long next = position;
        while (view.wrap(buffer, end).isComplete()) {
            next = view.nextOffset();
            end += view.sizeBytes();
        }
        buffer.limit(end);
        return next;
    }

    /** Makes a waiting {@link #poll} or {@link #awaitAny} return at once, or the next one if none is waiting. */
    public void wakeUp() {
        wokenUp = true;
        LockSupport.unpark(waiting);
    }

    @Override
    public void onProgress(Partition progressed) {
        LockSupport.unpark(waiting);
    }

    @Override
    public void close() {
        partition.removeProgressListener(this);
    }
}
