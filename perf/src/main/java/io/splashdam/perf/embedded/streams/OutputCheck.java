package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.perf.workload.Inputs;
import io.splashdam.perf.workload.LastCounts;
import io.splashdam.perf.workload.Workload;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads an output topic while it grows, and checks whether the output accounts for every input. */
final class OutputCheck implements AutoCloseable {
    private static final int POLL_BYTES = 1 << 20;

    private final Workload workload;
    private final long target;
    private final List<LocalReader> readers = new ArrayList<>();
    private final BatchView batch = new BatchView();
    private final RecordCursor cursor = new RecordCursor();
    private final LastCounts counts = new LastCounts();
    // Used instead of {@link #counts} for the workload with the most keys: the counts by the number in the key.
    private final byte[] smallCounts;
    private long lastNs;
    private long longestGapNs;
    private long records;
    private long accounted;

    /** Receives the timestamp of each output record. */
    interface Listener {
        void onRecord(long timestampMs);
    }

    private OutputCheck(Workload workload, long inputs) {
        this.workload = workload;
        this.target = workload.target(inputs);
        this.smallCounts = new byte[workload == Workload.LARGESTATE ? (int) Inputs.keysOfLargeState(inputs) : 0];
    }

    /** Creates a check that reads the whole topic. */
    static OutputCheck ofAll(LocalClient client, String topic, Workload workload, long inputs) {
        var check = new OutputCheck(workload, inputs);
        for (int partition = 0; partition < client.partitionCount(topic); partition++) {
            check.readers.add(client.reader(topic, partition, 0));
        }
        return check;
    }

    /** Creates a check that reads only records that are appended from now on. */
    static OutputCheck ofNew(LocalClient client, String topic, Workload workload, long inputs) {
        var check = new OutputCheck(workload, inputs);
        for (int partition = 0; partition < client.partitionCount(topic); partition++) {
            check.readers.add(client.reader(topic, partition, client.endOffset(topic, partition)));
        }
        return check;
    }

    /** Reads the available records. Waits up to {@code timeoutMs} if there are none. */
    void poll(long timeoutMs, Listener listener) {
        LocalReader.awaitAny(readers, timeoutMs);
        long before = records;
        long countedBefore = counts.sum();
        for (LocalReader reader : readers) {
            if (!reader.isAtEnd()) {
                read(reader.poll(POLL_BYTES, 0), listener);
            }
        }
        accounted += counts.sum() - countedBefore;
        if (records > before) {
            long nowNs = System.nanoTime();
            longestGapNs = before == 0 ? 0 : Math.max(longestGapNs, nowNs - lastNs);
            lastNs = nowNs;
        }
        if (accounted > target && !workload.retracts()) {
            throw new IllegalStateException("The output contains more than expected: " + this);
        }
    }

    private void read(ByteBuffer batches, Listener listener) {
        int position = 0;
        while (batch.wrap(batches, position).isComplete()) {
            if (!batch.isControl()) {
                cursor.open(batch);
                while (cursor.next()) {
                    accept(cursor.record());
                    listener.onRecord(cursor.record().timestampMs());
                }
            }
            position += batch.sizeBytes();
        }
    }

    private void accept(RecordView record) {
        records++;
        ByteBuffer buffer = record.buffer();
        if (!workload.emitsCounts()) {
            if (buffer.get(record.valuePosition()) == Workload.NOT_FOUND) {
                throw new IllegalStateException(
                        "An output record was not joined, although its partner exists: " + this);
            }
            accounted++;
            return;
        }
        long count = record.hasValue() ? buffer.getLong(record.valuePosition()) : 0;
        if (smallCounts.length > 0) {
            int number =
                    Inputs.numberOf(buffer.array(), buffer.arrayOffset() + record.keyPosition(), record.keyBytes());
            accounted += count - smallCounts[number];
            smallCounts[number] = (byte) count;
            return;
        }
        long hash = LastCounts.hash(buffer.array(), buffer.arrayOffset() + record.keyPosition(), record.keyBytes());
        counts.put(hash, count);
    }

    /** Reads the remaining records. Call it after the application has stopped. */
    void readToTheEnd() {
        long before;
        do {
            before = records;
            poll(0, timestampMs -> {});
        } while (records > before);
    }

    boolean isComplete() {
        return accounted == target;
    }

    /** Returns the longest time between two outputs that became visible one after the other, in milliseconds. */
    double longestGapMs() {
        return longestGapNs / 1e6;
    }

    long records() {
        return records;
    }

    @Override
    public void close() {
        readers.forEach(LocalReader::close);
    }

    @Override
    public String toString() {
        return records + " outputs, accounted for " + accounted + " of " + target;
    }
}
