package io.splashdam.tests.streams.differential;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.processor.internals.StreamsProducer;
import org.apache.kafka.streams.test.TestRecord;

/**
 * Runs a case with Kafka Streams and several partitions. There is a driver for each partition, and this class connects
 * them as producers and brokers do.
 *
 * <pre>
 *   input ─ partition ─► driver 0 ─┐ records for topics that the topology reads            ┌─► driver 0
 *                        driver 1 ─┴─► (repartitioning, own topics) ─ partition by key ────┴─► driver 1 …
 * </pre>
 *
 * <p>A driver has only one partition and passes such records to itself. This behaviour and the number of partitions
 * that its producer sees are changed by reflection.
 */
final class PartitionedKafkaStreamsRun implements AutoCloseable {
    private final List<Driver> drivers = new ArrayList<>();
    private final Map<String, List<String>> written = new TreeMap<>();
    private final Deque<Sent> underway = new ArrayDeque<>();

    private record Sent(String topic, int partition, byte[] key, byte[] value, long timestampMs, Headers headers) {}

    PartitionedKafkaStreamsRun(KafkaStreamsRun of, int partitions, Path directory) {
        for (int i = 0; i < partitions; i++) {
            drivers.add(new Driver(of.driver(directory.resolve("" + i)), partitions));
        }
    }

    /** A map that returns a topic once after each input record, and then behaves as if the topology did not read it. */
    private static final class AskedOnce extends HashMap<String, TopicPartition> {
        private boolean isArmed;

        AskedOnce(Map<String, TopicPartition> topics) {
            super(topics);
        }

        @Override
        public TopicPartition get(Object topic) {
            boolean isAnswered = isArmed;
            isArmed = false;
            return isAnswered ? super.get(topic) : null;
        }

        /** Called when names are matched with patterns. */
        @Override
        public Set<Map.Entry<String, TopicPartition>> entrySet() {
            return Set.of();
        }
    }

    /** A producer that sees all partitions, and keeps its records in order. */
    private static final class Producer extends MockProducer<byte[], byte[]> {
        final Deque<ProducerRecord<byte[], byte[]>> sent = new ArrayDeque<>();
        private final int partitions;

        Producer(int partitions) {
            super(true, new RoundRobinPartitioner(), new ByteArraySerializer(), new ByteArraySerializer());
            this.partitions = partitions;
        }

        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
            sent.add(record);
            return super.send(record, callback);
        }

        @Override
        public List<PartitionInfo> partitionsFor(String topic) {
            List<PartitionInfo> all = new ArrayList<>();
            for (int i = 0; i < partitions; i++) {
                all.add(new PartitionInfo(topic, i, null, null, null));
            }
            return all;
        }
    }

    private static final class Driver {
        final TopologyTestDriver driver;
        final AskedOnce inputs;
        final AskedOnce globals;
        final Producer producer;

        Driver(TopologyTestDriver driver, int partitions) {
            this.driver = driver;
            try {
                producer = new Producer(partitions);
                field(TopologyTestDriver.class, "producer").set(driver, producer);
                field(StreamsProducer.class, "producer")
                        .set(
                                field(TopologyTestDriver.class, "testDriverProducer")
                                        .get(driver),
                                producer);
                inputs = replaced("partitionsByInputTopic");
                globals = replaced("globalPartitionsByInputTopic");
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Expected the driver of kafka-streams-test-utils 4.4.0", e);
            }
        }

        @SuppressWarnings("unchecked")
        private AskedOnce replaced(String name) throws ReflectiveOperationException {
            Field field = field(TopologyTestDriver.class, name);
            AskedOnce map = new AskedOnce((Map<String, TopicPartition>) field.get(driver));
            field.set(driver, map);
            return map;
        }

        private static Field field(Class<?> of, String name) throws ReflectiveOperationException {
            Field field = of.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        }

        void pipe(Sent sent) {
            inputs.isArmed = true;
            globals.isArmed = true;
            driver.createInputTopic(sent.topic(), new ByteArraySerializer(), new ByteArraySerializer())
                    .pipeInput(new TestRecord<>(sent.key(), sent.value(), sent.headers(), sent.timestampMs()));
            inputs.isArmed = false;
            globals.isArmed = false;
        }
    }

    void pipe(Partitioned.Turn turn) {
        for (Inputs.Step step : turn.steps()) {
            RecordHeaders headers = new RecordHeaders();
            for (String header : step.headers()) {
                String[] parts = header.split("=");
                headers.add(parts[0], parts[1].getBytes(StandardCharsets.UTF_8));
            }
            deliver(new Sent(
                    step.topic(),
                    turn.partition(),
                    bytes(step.key()),
                    bytes(step.value()),
                    step.timestampMs(),
                    headers));
            workOff();
        }
        if (turn.wallClockMs() > 0) {
            for (Driver each : drivers) {
                each.driver.advanceWallClockTime(Duration.ofMillis(turn.wallClockMs()));
                collect(each);
            }
            workOff();
        }
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private void workOff() {
        while (!underway.isEmpty()) {
            deliver(underway.remove());
        }
    }

    private void deliver(Sent sent) {
        if (drivers.get(0).globals.containsKey(sent.topic())) {
            drivers.forEach(each -> each.pipe(sent));
        } else {
            drivers.get(sent.partition()).pipe(sent);
            collect(drivers.get(sent.partition()));
        }
    }

    private void collect(Driver from) {
        for (ProducerRecord<byte[], byte[]> record : from.producer.sent) {
            String topic = record.topic();
            int partition = partition(record);
            if (from.inputs.containsKey(topic) || from.globals.containsKey(topic)) {
                underway.add(
                        new Sent(topic, partition, record.key(), record.value(), record.timestamp(), record.headers()));
            }
            if (!Oracle.isInternal(topic)) {
                List<String> headers = new ArrayList<>();
                record.headers().forEach(header -> Partitioned.addHeader(headers, header.key(), header.value()));
                written.computeIfAbsent(Partitioned.place(topic, partition, record.key()), any -> new ArrayList<>())
                        .add(Oracle.line(record.key(), record.value(), record.timestamp(), headers));
            }
        }
        from.producer.sent.clear();
    }

    /**
     * Returns the partition that a producer would choose. The responses of a foreign-key join return to the partition
     * of their key, which the drivers do not know.
     */
    private int partition(ProducerRecord<byte[], byte[]> record) {
        boolean isAnswer = record.topic().toUpperCase(Locale.ROOT).contains("SUBSCRIPTION-RESPONSE");
        if (record.partition() != null && !isAnswer) {
            return record.partition();
        }
        return record.key() == null ? 0 : Utils.toPositive(Utils.murmur2(record.key())) % drivers.size();
    }

    long dropped() {
        return drivers.stream()
                .mapToLong(each -> KafkaStreamsRun.dropped(each.driver))
                .sum();
    }

    Map<String, List<String>> written() {
        return written;
    }

    @Override
    public void close() {
        drivers.forEach(each -> each.driver.close());
    }
}
