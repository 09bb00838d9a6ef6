package io.splashdam.streams.group;

import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces records at a constant rate on a separate thread, until it is closed. */
final class Feeder implements AutoCloseable {
    private static final int KEYS = 500;

    private final KafkaProducer<String, Long> producer;
    private final Thread thread;
    private volatile boolean isClosing;
    private volatile long maxRecords = Long.MAX_VALUE;

    Feeder(String bootstrap, int perSecond, long seed) {
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "linger.ms", 5), new StringSerializer(), new LongSerializer());
        Random random = new Random(seed);
        thread = new Thread(() -> feed(perSecond, random), "feeder");
        thread.start();
    }

    private void feed(int perSecond, Random random) {
        long nextNs = System.nanoTime();
        long records = 0;
        while (!isClosing) {
            for (int i = 0; i < perSecond / 100 && records < maxRecords; i++) {
                records++;
                producer.send(new ProducerRecord<>("in", "k" + random.nextInt(KEYS), (long) random.nextInt(1000)));
            }
            nextNs += TimeUnit.MILLISECONDS.toNanos(10);
            LockSupport.parkNanos(nextNs - System.nanoTime());
        }
    }

    /** Pauses the input when it has this many records, until the limit is raised. */
    void limit(long records) {
        maxRecords = records;
    }

    /** Sends a unique record to a partition. */
    void send(int partition, String key, long value) {
        producer.send(new ProducerRecord<>("in", partition, key, value));
    }

    @Override
    public void close() throws InterruptedException {
        isClosing = true;
        thread.join();
        producer.flush();
        producer.close();
    }
}
