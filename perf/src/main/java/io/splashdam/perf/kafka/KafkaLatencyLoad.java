package io.splashdam.perf.kafka;

import io.splashdam.perf.load.DueTimes;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.shell.measure.Meter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures the time from when a record was due until a consumer receives it. Producer and consumer are in this process
 * and use the same clock.
 */
public final class KafkaLatencyLoad implements Load {
    private final KafkaTopic topic;
    private final boolean isOneInFlight;
    private final RecordContents contents;
    private final Producer<byte[], byte[]> producer;
    private final Consumer<byte[], byte[]> consumer;

    /**
     * Creates a load and connects its producer and consumer. Records have at least eight bytes, which contain the time
     * at which each was due.
     */
    public KafkaLatencyLoad(
            KafkaTopic topic,
            ProducerSettings settings,
            int recordBytes,
            boolean isOneInFlight,
            RandomGenerator random) {
        this(topic, settings, RecordContents.ofSize(recordBytes, random), isOneInFlight);
    }

    /** Creates a load with the given records. The first eight bytes of each value are replaced. */
    public KafkaLatencyLoad(
            KafkaTopic topic, ProducerSettings settings, RecordContents contents, boolean isOneInFlight) {
        this.topic = topic;
        this.isOneInFlight = isOneInFlight;
        this.contents = contents;
        this.producer = new KafkaProducer<>(
                topic.connect().clientConfig(settings.withoutLinger().asConfig()),
                new ByteArraySerializer(),
                new ByteArraySerializer());
        this.consumer = new KafkaConsumer<>(
                topic.connect().clientConfig(Map.of("enable.auto.commit", false, "enable.metrics.push", "false")),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        List<TopicPartition> partitions = topic.topicPartitions();
        consumer.assign(partitions);
        consumer.seekToEnd(partitions);
        partitions.forEach(consumer::position);
    }

    @Override
    public String name() {
        return "latency-bootstrap";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    @Override
    public void run(LoadPlan loadPlan, Meter meter) throws LoadFailure, InterruptedException {
        var times = new DueTimes(loadPlan, meter, isOneInFlight);
        var reading = new Thread(() -> read(times, meter), "perf-consumer");
        reading.start();
        try {
            sendAll(times, meter);
            times.awaitAll();
        } finally {
            consumer.wakeup();
            reading.join();
        }
    }

    private void sendAll(DueTimes times, Meter meter) throws LoadFailure, InterruptedException {
        times.sendAll((index, dueNs) -> producer.send(
                new ProducerRecord<>(
                        topic.name(),
                        contents.keys().key(index),
                        DueTimes.withDueNs(contents.values().value(index), dueNs)),
                (metadata, failure) -> {
                    if (failure != null) {
                        meter.onFailed(failure);
                    }
                }));
        producer.flush();
    }

    private void read(DueTimes times, Meter meter) {
        try {
            while (!meter.hasFailed()) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    times.onArrived(DueTimes.readDueNs(record.value()), record.value().length);
                }
            }
        } catch (WakeupException e) {
            // All records have arrived.
        } catch (RuntimeException e) {
            meter.onFailed(e);
        }
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
