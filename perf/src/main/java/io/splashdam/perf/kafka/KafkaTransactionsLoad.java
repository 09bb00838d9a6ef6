package io.splashdam.perf.kafka;

import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.PreciseWait;
import io.splashdam.perf.load.RecordValues;
import io.splashdam.perf.measure.Meter;
import io.splashdam.perf.measure.Pace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Commits transactions with one record for each partition. The latency of each counts from when it was due. */
public final class KafkaTransactionsLoad implements Load {
    private final KafkaTopic topic;
    private final RecordValues payload;
    private final List<Producer<byte[], byte[]>> producers = new ArrayList<>();

    /** Creates a load and initializes its producers, each of which gets a thread. */
    public KafkaTransactionsLoad(KafkaTopic topic, ProducerSettings settings, int producerCount, RecordValues payload)
            throws LoadFailure {
        this.topic = topic;
        this.payload = payload;
        try {
            for (int i = 0; i < producerCount; i++) {
                Map<String, Object> config = settings.asConfig();
                config.put("transactional.id", topic.name() + "-" + i);
                producers.add(new KafkaProducer<>(
                        topic.connect().clientConfig(config), new ByteArraySerializer(), new ByteArraySerializer()));
                producers.get(i).initTransactions();
            }
        } catch (KafkaException e) {
            close();
            throw new LoadFailure("could not initialize a transactional producer: " + e.getMessage(), e);
        }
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
        long startNs = System.nanoTime();
        var next = new AtomicLong();
        List<Thread> threads = producers.stream()
                .map(producer ->
                        new Thread(() -> commitAll(producer, loadPlan, startNs, next, meter), "perf-transactions"))
                .toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void commitAll(
            Producer<byte[], byte[]> producer, LoadPlan loadPlan, long startNs, AtomicLong next, Meter meter) {
        var pace = new Pace(startNs, loadPlan.ratePerSecond());
        while (!meter.hasFailed()) {
            long index = next.getAndIncrement();
            long nowNs = System.nanoTime();
            long dueNs = pace.dueNs(index, nowNs);
            if (loadPlan.isFinished(index, Math.max(nowNs, dueNs) - startNs)) {
                return;
            }
            PreciseWait.until(dueNs);
            try {
                commit(producer, payload.value(index));
                meter.onCompleted(1, System.nanoTime() - dueNs);
            } catch (RuntimeException e) {
                meter.onFailed(e);
            }
        }
    }

    private void commit(Producer<byte[], byte[]> producer, byte[] value) {
        producer.beginTransaction();
        for (int partition = 0; partition < topic.partitions(); partition++) {
            // The commit fails if a record does.
            var unused = producer.send(new ProducerRecord<>(topic.name(), partition, null, value));
        }
        // Without a flush, the client can end the transaction ahead of its records (docs/compatibility.md).
        producer.flush();
        producer.commitTransaction();
    }

    @Override
    public void close() {
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }
}
