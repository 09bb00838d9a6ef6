package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.log.OffsetOutOfRangeException;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ProgressListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads a partition of a single node from its log. Owned by the reader's thread. */
final class StoredPartition implements ReadablePartition {
    private final Partition partition;
    private final TopicPartition name;
    private final IsolationLevel isolationLevel;
    private final CommittedBatchFilter filter = new CommittedBatchFilter();
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    StoredPartition(Partition partition, IsolationLevel isolationLevel) {
        this.partition = partition;
        this.name = new TopicPartition(partition.topic(), partition.number());
        this.isolationLevel = isolationLevel;
    }

    @Override
    public TopicPartition name() {
        return name;
    }

    @Override
    public boolean hasRecordsFrom(long offset) {
        return offset < partition.readableEnd(isolationLevel);
    }

    @Override
    public FetchedBatches read(long offset, int maxBytes) {
        try {
            LogSlice slice = partition.read(offset, maxBytes, isolationLevel, true);
            try {
                load(slice);
                boolean isFiltered = isolationLevel == IsolationLevel.READ_COMMITTED && filter.hasTransactions(buffer);
                return new FetchedBatches(buffer.duplicate(), isFiltered ? slice.abortedTransactions() : List.of());
            } finally {
                slice.release();
            }
        } catch (OffsetOutOfRangeException e) {
            throw new LocalException(ErrorCode.OFFSET_OUT_OF_RANGE, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void load(LogSlice slice) throws IOException {
        if (buffer.capacity() < slice.bytes()) {
            buffer = ByteBuffer.allocate(slice.bytes());
        }
        buffer.clear().limit(slice.bytes());
        if (!slice.isEmpty()) {
            slice.readInto(buffer);
        }
        buffer.flip();
    }

    @Override
    public boolean isClosed() {
        return partition.isClosed();
    }

    @Override
    public long checkIntervalNs() {
        return Long.MAX_VALUE;
    }

    @Override
    public void addProgressListener(ProgressListener listener) {
        partition.addProgressListener(listener);
    }

    @Override
    public void removeProgressListener(ProgressListener listener) {
        partition.removeProgressListener(listener);
    }
}
