package io.splashdam.tests.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * Writes the numbers 0, 1, 2, … to each partition with {@code acks=all}. It is the topic's only producer, so each value
 * equals its offset unless a record is lost, duplicated or reordered.
 */
final class IdempotentWriter extends PacedClient {
    static final String TOPIC = "numbers";

    private final KafkaProducer<Long, Long> producer;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLongArray acknowledged = new AtomicLongArray(Load.PARTITIONS);
    private final AtomicLongArray lastAckNs = new AtomicLongArray(Load.PARTITIONS);
    private final AtomicLong longestGapNs = new AtomicLong();
    private final BlockingQueue<Long> latenciesMs = new LinkedBlockingQueue<>();

    IdempotentWriter(ProcessCluster cluster) {
        super("the idempotent producer", 25);
        producer = new KafkaProducer<>(
                cluster.clientConfig(Map.of("delivery.timeout.ms", Integer.MAX_VALUE, "linger.ms", 0)),
                new LongSerializer(),
                new LongSerializer());
    }

    @Override
    void step() {
        long value = sent.getAndIncrement();
        long sentNs = System.nanoTime();
        for (int partition = 0; partition < Load.PARTITIONS; partition++) {
            var _ = producer.send(
                    new ProducerRecord<>(TOPIC, partition, null, value),
                    (at, failure) -> onResponse(value, sentNs, at, failure));
        }
    }

    private void onResponse(long value, long sentNs, RecordMetadata at, Exception failure) {
        if (failure != null || at.offset() != value) {
            fail(new AssertionError("Expected an acknowledgement at offset " + value + ", but got " + at, failure));
            return;
        }
        long nowNs = System.nanoTime();
        latenciesMs.add(TimeUnit.NANOSECONDS.toMillis(nowNs - sentNs));
        long previousNs = lastAckNs.getAndSet(at.partition(), nowNs);
        if (value > 0) {
            longestGapNs.accumulateAndGet(nowNs - previousNs, Math::max);
        }
        acknowledged.incrementAndGet(at.partition());
    }

    /** Returns the longest time between two acknowledgements of one partition since the last call. */
    long takeLongestGapMs() {
        return TimeUnit.NANOSECONDS.toMillis(longestGapNs.getAndSet(0));
    }

    /** Returns the sorted latencies of the records that were acknowledged since the last call. */
    List<Long> takeLatenciesMs() {
        List<Long> taken = new ArrayList<>();
        latenciesMs.drainTo(taken);
        return taken.stream().sorted().toList();
    }

    /** Returns the number of records that were sent to each partition. */
    long sent() {
        return sent.get();
    }

    boolean hasAcknowledged(long count) {
        return IntStream.range(0, Load.PARTITIONS).allMatch(partition -> acknowledged.get(partition) >= count);
    }

    @Override
    BooleanSupplier nextProgress() {
        long count = sent() + 1;
        return () -> hasAcknowledged(count);
    }

    @Override
    void release() {
        producer.close(Duration.ZERO);
    }
}
