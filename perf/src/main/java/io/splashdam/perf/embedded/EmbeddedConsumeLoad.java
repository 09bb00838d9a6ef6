package io.splashdam.perf.embedded;

import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.shell.measure.Meter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a topic from its beginning, record by record. The latency of a record is the duration of the poll that returned
 * it.
 */
public final class EmbeddedConsumeLoad implements Load {
    /** How many bytes a poll returns by default. */
    public static final int POLL_BYTES = 1 << 20;

    private final EmbeddedTopic topic;
    private final int pollBytes;
    private final BatchView batch = new BatchView();
    private final RecordCursor cursor = new RecordCursor();
    private long valueBytes;

    /** Creates a load whose polls return at most this many bytes, or one batch if that is larger. */
    public EmbeddedConsumeLoad(EmbeddedTopic topic, int pollBytes) {
        this.topic = topic;
        this.pollBytes = pollBytes;
    }

    @Override
    public String name() {
        return "consume-embedded";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    @Override
    public void run(LoadPlan loadPlan, Meter meter) {
        List<LocalReader> readers = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions(); partition++) {
            long start = topic.client().beginningOffset(topic.name(), partition);
            readers.add(topic.client().reader(topic.name(), partition, start));
        }
        long startNs = System.nanoTime();
        long read = 0;
        while (!readers.isEmpty() && !meter.hasFailed() && !loadPlan.isFinished(read, System.nanoTime() - startNs)) {
            LocalReader reader = readers.remove(0);
            long polledNs = System.nanoTime();
            long count = readRecords(reader.poll(pollBytes, 0));
            meter.onCompleted(count, valueBytes, System.nanoTime() - polledNs);
            read += count;
            if (reader.isAtEnd()) {
                reader.close();
            } else {
                readers.add(reader);
            }
        }
        readers.forEach(LocalReader::close);
    }

    /** Decodes each record, and sets {@link #valueBytes} to the size of their values. Returns their number. */
    private long readRecords(ByteBuffer batches) {
        long count = 0;
        int position = 0;
        valueBytes = 0;
        while (batch.wrap(batches, position).isComplete()) {
            cursor.open(batch);
            while (!batch.isControl() && cursor.next()) {
                valueBytes += Math.max(0, cursor.record().valueBytes());
                count++;
            }
            position += batch.sizeBytes();
        }
        return count;
    }

    @Override
    public void close() {}
}
