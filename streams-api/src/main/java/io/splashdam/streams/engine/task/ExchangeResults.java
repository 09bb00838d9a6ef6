package io.splashdam.streams.engine.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.Row;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds what a task on a worker thread has written to in-memory partitions. The worker fills it, and then passes it to
 * the stream thread.
 */
public final class ExchangeResults {
    private final RecordBatch rows = new RecordBatch();
    private final List<LocalPartition> partitions = new ArrayList<>();

    void add(LocalPartition partition, Row serialized, long keptBytes) {
        rows.add(serialized, keptBytes);
        partitions.add(partition);
    }

    /** Returns the number of records. */
    public int count() {
        return rows.count();
    }

    /** Returns the approximate size of the records in bytes. */
    public long sizeBytes() {
        return rows.sizeBytes();
    }

    /**
     * Adds the records from {@code from} to {@code to} (exclusive), which stem from one input record, to their
     * partitions.
     */
    public void release(int from, int to, TopicPartition read, long readOffset) {
        for (int row = from; row < to; row++) {
            partitions.get(row).add(rows, row, read, readOffset);
        }
    }
}
