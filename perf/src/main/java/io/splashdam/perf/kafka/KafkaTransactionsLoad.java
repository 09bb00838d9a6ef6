package io.splashdam.perf.kafka;

import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordValues;
import io.splashdam.perf.load.Schedule;
import io.splashdam.shell.measure.Meter;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Commits transactions with one record for each partition. The latency of each counts from when it was due. */
public final class KafkaTransactionsLoad implements Load {
    private final KafkaTopic topic;
    private final RecordValues values;
    private final Producers producers;

    /** Creates a load and initializes its producers, each of which gets a thread. */
    public KafkaTransactionsLoad(KafkaTopic topic, ProducerSettings settings, int producerCount, RecordValues values)
            throws LoadFailure {
        this.topic = topic;
        this.values = values;
        this.producers = Producers.transactional(topic, settings, producerCount);
    }

    @Override
    public String name() {
        return "transactions-bootstrap";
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
                producers.all().stream()
                        .<Schedule.Producer>map(producer -> schedule -> commitAll(producer, schedule))
                        .toList());
    }

    private void commitAll(Producer<byte[], byte[]> producer, Schedule schedule) {
        while (schedule.awaitNext()) {
            long valueBytes = 0;
            producer.beginTransaction();
            for (int partition = 0; partition < topic.partitions(); partition++) {
                byte[] value = values.value(schedule.index() * topic.partitions() + partition);
                valueBytes += value.length;
                // The commit fails if a record does.
                var _ = producer.send(new ProducerRecord<>(topic.name(), partition, null, value));
            }
            Producers.commit(producer);
            schedule.meter().onCompleted(1, valueBytes, System.nanoTime() - schedule.dueNs());
        }
    }

    @Override
    public void close() {
        producers.close();
    }
}
