package io.splashdam.perf.kafka;

import io.splashdam.perf.load.LoadFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Holds the producers of a load. */
record Producers(List<Producer<byte[], byte[]>> all) implements AutoCloseable {

    /** Creates producers that know the partitions of the topic. */
    static Producers connect(KafkaTopic topic, ProducerSettings settings, int count) {
        return create(topic, settings, count, false);
    }

    /** Creates producers that can begin a transaction. */
    static Producers transactional(KafkaTopic topic, ProducerSettings settings, int count) throws LoadFailure {
        try {
            return create(topic, settings, count, true);
        } catch (KafkaException e) {
            throw new LoadFailure("could not initialize a transactional producer: " + e.getMessage(), e);
        }
    }

    private static Producers create(KafkaTopic topic, ProducerSettings settings, int count, boolean isTransactional) {
        var producers = new Producers(new ArrayList<>());
        try {
            for (int i = 0; i < count; i++) {
                Map<String, Object> config = settings.asConfig();
                if (isTransactional) {
                    config.put("transactional.id", topic.name() + "-" + i);
                }
                var producer = new KafkaProducer<>(
                        topic.connect().clientConfig(config), new ByteArraySerializer(), new ByteArraySerializer());
                producers.all.add(producer);
                producer.partitionsFor(topic.name());
                if (isTransactional) {
                    producer.initTransactions();
                }
            }
            return producers;
        } catch (RuntimeException e) {
            producers.close();
            throw e;
        }
    }

    /** Commits the open transaction of a producer. */
    static void commit(Producer<byte[], byte[]> producer) {
        // Without a flush, the client can end the transaction ahead of its records (docs/reference/compatibility.md).
        producer.flush();
        producer.commitTransaction();
    }

    /** Returns the number of requests of all kinds that the producers have sent, according to their metrics. */
    long requests() {
        return all.stream()
                .mapToLong(producer -> ClientMetrics.total(producer.metrics(), "producer-metrics", "request-total"))
                .sum();
    }

    @Override
    public void close() {
        all.forEach(producer -> producer.close(Duration.ZERO));
    }
}
