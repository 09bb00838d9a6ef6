package io.splashdam.perf.embedded;

import io.splashdam.broker.local.LocalTransactionalProducer;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordValues;
import io.splashdam.perf.load.Schedule;
import io.splashdam.shell.measure.Meter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/** Commits transactions with one record for each partition. The latency of each counts from when it was due. */
public final class EmbeddedTransactionsLoad implements Load {
    private final EmbeddedTopic topic;
    private final Compression compression;
    private final RecordValues values;
    private final List<LocalTransactionalProducer> producers;

    /** Creates a load and initializes its producers, each of which gets a thread. */
    public EmbeddedTransactionsLoad(
            EmbeddedTopic topic, Compression compression, int producerCount, RecordValues values) {
        this.topic = topic;
        this.compression = compression;
        this.values = values;
        this.producers = IntStream.range(0, producerCount)
                .mapToObj(i -> topic.client().transactional(topic.name() + "-" + i))
                .toList();
    }

    @Override
    public String name() {
        return "transactions-embedded";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    @Override
    public void run(LoadPlan loadPlan, Meter meter) throws InterruptedException {
        Schedule.run(
                loadPlan,
                meter,
                producers.stream()
                        .<Schedule.Producer>map(producer -> schedule -> commitAll(producer, schedule))
                        .toList());
    }

    private void commitAll(LocalTransactionalProducer producer, Schedule schedule) {
        var builder = new BatchBuilder().compression(compression);
        int partitions = topic.partitions();
        while (schedule.awaitNext()) {
            long valueBytes = 0;
            producer.begin();
            for (int partition = 0; partition < partitions; partition++) {
                byte[] value = values.value(schedule.index() * partitions + partition);
                valueBytes += value.length;
                builder.begin(ByteBuffer.allocate(value.length + 2 * BatchView.HEADER_BYTES));
                builder.append(System.currentTimeMillis(), (byte[]) null, value);
                producer.append(topic.name(), partition, builder.build());
            }
            producer.commit().join();
            schedule.meter().onCompleted(1, valueBytes, System.nanoTime() - schedule.dueNs());
        }
    }

    @Override
    public void close() {
        producers.forEach(LocalTransactionalProducer::close);
    }
}
