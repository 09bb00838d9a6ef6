package io.splashdam.perf.embedded;

import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.perf.load.DueTimes;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.shell.measure.Meter;
import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the time from when a record was due until a reader receives it. Each batch contains one record, and each
 * partition has its own reading thread.
 */
public final class EmbeddedLatencyLoad implements Load {
    private static final int POLL_BYTES = 1 << 20;
    private static final long POLL_MS = 200;

    private final EmbeddedTopic topic;
    private final boolean isOneInFlight;
    private final RecordContents contents;
    private final BatchBuilder builder = new BatchBuilder();
    private volatile boolean isDone;

    /** Creates a load with the given records. The first eight bytes of each value are replaced. */
    public EmbeddedLatencyLoad(
            EmbeddedTopic topic, Compression compression, RecordContents contents, boolean isOneInFlight) {
        this.topic = topic;
        this.isOneInFlight = isOneInFlight;
        this.contents = contents;
        builder.compression(compression);
    }

    @Override
    public String name() {
        return "latency-embedded";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    @Override
    public void run(LoadPlan loadPlan, Meter meter) throws LoadFailure, InterruptedException {
        isDone = false;
        var times = new DueTimes(loadPlan, meter, isOneInFlight);
        List<Thread> reading = startReaders(times, meter);
        times.sendAll((index, dueNs) -> send(index, dueNs, meter));
        times.awaitAll();
        isDone = true;
        for (Thread thread : reading) {
            thread.join();
        }
    }

    private void send(long index, long dueNs, Meter meter) {
        byte[] key = contents.keys().key(index);
        byte[] value = DueTimes.withDueNs(contents.values().value(index), dueNs);
        builder.begin(ByteBuffer.allocate(value.length + 2 * BatchView.HEADER_BYTES));
        builder.append(System.currentTimeMillis(), key, value);
        int partition = key == null
                ? (int) (index % topic.partitions())
                : PartitionHash.partition(key, 0, key.length, topic.partitions());
        topic.client().appendAsync(topic.name(), partition, builder.build()).whenComplete((offset, failure) -> {
            if (failure != null) {
                meter.onFailed(failure);
            }
        });
    }

    private List<Thread> startReaders(DueTimes times, Meter meter) {
        var threads = new ArrayList<Thread>();
        for (int partition = 0; partition < topic.partitions(); partition++) {
            long end = topic.client().endOffset(topic.name(), partition);
            LocalReader reader = topic.client().reader(topic.name(), partition, end);
            var thread = new Thread(() -> read(reader, times, meter), "perf-reader-" + partition);
            thread.start();
            threads.add(thread);
        }
        return threads;
    }

    private void read(LocalReader reader, DueTimes times, Meter meter) {
        var batch = new BatchView();
        var cursor = new RecordCursor();
        try (reader) {
            while (!isDone && !meter.hasFailed()) {
                ByteBuffer batches = reader.poll(POLL_BYTES, POLL_MS);
                for (int at = 0; batch.wrap(batches, at).isComplete(); at += batch.sizeBytes()) {
                    cursor.open(batch);
                    while (cursor.next()) {
                        times.onArrived(
                                cursor.record().buffer().getLong(cursor.record().valuePosition()),
                                cursor.record().valueBytes());
                    }
                }
            }
        } catch (RuntimeException e) {
            meter.onFailed(e);
        }
    }

    @Override
    public void close() {}
}
