package io.splashdam.perf.kafka;

import io.splashdam.perf.load.Acknowledgements;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.PreciseWait;
import io.splashdam.shell.measure.Pace;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Sends numbered records to all partitions of an empty topic at a fixed rate, before and after a fault. Then it reads
 * the topic and compares it with the acknowledgements. Used once, by one thread.
 */
public final class FailoverLoad {
    /** The rate at which records are sent, per second. */
    public static final int RATE = 2_000;

    /** The size of a value. */
    public static final int RECORD_BYTES = 100;

    private static final long BEFORE_FAULT_NS = 1_500_000_000L;
    private static final long AFTER_RECOVERY_NS = 1_000_000_000L;
    private static final long TIMEOUT_NS = 60_000_000_000L;

    /** Acknowledgements that arrive this soon after the fault may have been sent before it. */
    private static final long IN_FLIGHT_NS = 500_000_000L;

    private final KafkaTopic topic;
    private final ProducerSettings settings;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private long sent;

    /** Creates a load. */
    public FailoverLoad(KafkaTopic topic, ProducerSettings settings) {
        this.topic = topic;
        this.settings = settings;
    }

    /**
     * Runs the load.
     *
     * @return the longest time in nanoseconds for which a partition acknowledged nothing
     * @throws LoadFailure if a record was rejected, lost or duplicated, or a partition did not recover within a minute
     */
    public long run(Runnable fault) throws LoadFailure {
        Acknowledgements acknowledgements;
        var producer = new KafkaProducer<>(
                topic.connect().clientConfig(settings.asConfig()),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        try {
            producer.partitionsFor(topic.name());
            acknowledgements = new Acknowledgements(topic.partitions(), System.nanoTime());
            sendFor(BEFORE_FAULT_NS, producer, acknowledgements);
            fault.run();
            long faultNs = System.nanoTime();
            while (!acknowledgements.haveAllAnsweredSince(faultNs + IN_FLIGHT_NS)) {
                requireInTime(faultNs, "a partition acknowledged nothing");
                sendFor(IN_FLIGHT_NS, producer, acknowledgements);
            }
            sendFor(AFTER_RECOVERY_NS, producer, acknowledgements);
            producer.flush();
            requireNoFailure();
        } finally {
            producer.close(Duration.ZERO);
        }
        readAll(acknowledgements);
        acknowledgements.requireAllRead();
        return acknowledgements.longestGapNs();
    }

    private void sendFor(long durationNs, Producer<byte[], byte[]> producer, Acknowledgements acknowledgements)
            throws LoadFailure {
        var pace = new Pace(System.nanoTime(), RATE);
        for (long i = 0; i < durationNs * RATE / 1_000_000_000L; i++) {
            PreciseWait.until(pace.dueNs(i, System.nanoTime()));
            long number = sent++;
            byte[] value = ByteBuffer.allocate(RECORD_BYTES).putLong(number).array();
            int partition = (int) (number % topic.partitions());
            var _ = producer.send(new ProducerRecord<>(topic.name(), partition, null, value), (place, error) -> {
                if (error == null) {
                    acknowledgements.onAcknowledged(number, partition, place.offset(), System.nanoTime());
                } else {
                    failure.compareAndSet(null, error);
                }
            });
            requireNoFailure();
        }
    }

    private void requireNoFailure() throws LoadFailure {
        Exception first = failure.get();
        if (first != null) {
            throw new LoadFailure("a record was rejected: " + first, first);
        }
    }

    private void readAll(Acknowledgements acknowledgements) throws LoadFailure {
        try (var consumer = new KafkaConsumer<>(
                topic.connect().clientConfig(Map.of("enable.metrics.push", "false")),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = topic.topicPartitions();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            long startNs = System.nanoTime();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                requireInTime(startNs, "the topic could not be read");
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    long number = ByteBuffer.wrap(record.value()).getLong();
                    acknowledgements.onRead(number, record.partition(), record.offset());
                }
            }
        }
    }

    private static void requireInTime(long startNs, String problem) throws LoadFailure {
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new LoadFailure(problem + " for " + TIMEOUT_NS / 1_000_000_000L + " s after the fault", null);
        }
    }
}
