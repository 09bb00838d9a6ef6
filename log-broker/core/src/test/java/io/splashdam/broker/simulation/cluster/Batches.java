package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds and reads the batches of the simulation. */
final class Batches {
    private static final int KEYS = 4;

    private Batches() {}

    /**
     * Builds a batch of one to four records. The last has a unique value, and the others may be tombstones.
     * Keys repeat often, so that compaction leaves gaps.
     */
    static ByteBuffer random(Cluster cluster, BatchBuilder builder) {
        Timeline time = cluster.time;
        builder.begin(ByteBuffer.allocate(512));
        for (int count = time.between(1, 4); count > 0; count--) {
            long id = cluster.nextId();
            // Some keys are only used for a second, so that their last record can be a tombstone.
            long number = time.oneIn(3) ? -1 - time.nowMs() / 1_000 : time.between(1, KEYS);
            byte[] key = ByteBuffer.allocate(Long.BYTES)
                    .putLong(time.oneIn(20) ? id : number)
                    .array();
            builder.append(
                    Cluster.START_WALL_MS + time.nowMs(),
                    key,
                    count > 1 && time.oneIn(2)
                            ? null
                            : ByteBuffer.allocate(time.between(8, 60))
                                    .putLong(id)
                                    .array());
        }
        return builder.build();
    }

    static BatchView header(ByteBuffer batch) {
        return new BatchView().wrap(batch, batch.position());
    }

    /** Returns the batches of a log from the one that contains {@code from} to the last one below {@code to}. */
    static List<BatchView> read(PartitionLog log, long from, long to) throws IOException {
        return read(from, to, offset -> log.read(offset, Integer.MAX_VALUE, to, true));
    }

    /** Reads like {@link #read(PartitionLog, long, long)}, but the broker does not learn of damage. */
    static List<BatchView> peek(PartitionLog log, long from, long to) throws IOException {
        return read(
                from,
                to,
                offset -> LogReader.read(log.segments().all(), log.end(), offset, Integer.MAX_VALUE, to, true));
    }

    private interface Reader {
        LogSlice read(long offset) throws IOException;
    }

    private static List<BatchView> read(long from, long to, Reader reader) throws IOException {
        List<BatchView> batches = new ArrayList<>();
        for (long offset = from; offset < to; ) {
            List<BatchView> next = split(take(reader.read(offset)));
            batches.addAll(next);
            offset = next.isEmpty() ? to : next.getLast().nextOffset();
        }
        return batches;
    }

    static List<BatchView> split(ByteBuffer bytes) {
        List<BatchView> batches = new ArrayList<>();
        for (int at = 0; at < bytes.limit(); at += batches.getLast().sizeBytes()) {
            batches.add(new BatchView().wrap(bytes, at));
        }
        return batches;
    }

    /** Copies and releases a slice. */
    static ByteBuffer take(LogSlice slice) throws IOException {
        try {
            return slice.isEmpty() ? ByteBuffer.allocate(0) : slice.read();
        } finally {
            slice.release();
        }
    }

    /** Holds a record. */
    record Entry(
            long offset, @Nullable ByteBuffer key, @Nullable ByteBuffer value) {}

    static List<Entry> records(BatchView batch) {
        List<Entry> records = new ArrayList<>();
        for (RecordCursor cursor = new RecordCursor().open(batch); cursor.next(); ) {
            RecordView record = cursor.record();
            records.add(new Entry(record.offset(), wrap(record.keyCopy()), wrap(record.valueCopy())));
        }
        return records;
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
