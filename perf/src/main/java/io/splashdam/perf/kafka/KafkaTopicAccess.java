package io.splashdam.perf.kafka;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.KafkaFailures;
import java.io.Reader;
import java.io.Writer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Provides topics through Kafka's clients. */
public final class KafkaTopicAccess implements TopicAccess, AutoCloseable {
    private static final int BATCH_BYTES = 64 << 10;

    /** Long enough to fill each batch, so that the inputs have the same batches on a slow and a fast broker. */
    private static final int FILL_LINGER_MS = 1_000;

    private static final byte[] NO_KEY = {};

    private final ConnectOptions connect;
    private final int replicas;
    private final int partitionCount;
    private final TopicAdmin admin;
    private String durability = "";
    private boolean usesCrc32;

    /** The offsets after the last records that the writers have appended. */
    private final Map<TopicPartition, Long> endOffsets = new HashMap<>();

    /**
     * Connects to a broker.
     *
     * @param replicas the replication factor of new topics; -1 for the broker's default
     */
    public KafkaTopicAccess(ConnectOptions connect, int replicas) {
        this(connect, replicas, PARTITIONS);
    }

    /** Connects to a broker, whose new topics get another number of partitions than the usual one. */
    public KafkaTopicAccess(ConnectOptions connect, int replicas, int partitionCount) {
        this.partitionCount = partitionCount;
        this.connect = connect;
        this.replicas = replicas;
        this.admin = new TopicAdmin(connect);
    }

    @Override
    public void create(String topic) throws LoadFailure {
        try {
            durability = admin.create(topic, partitionCount, replicas, Map.of("retention.ms", "-1"))
                    .durability();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoadFailure("the run was interrupted", e);
        }
    }

    /** Lets writers place keys as librdkafka does by default. */
    public void partitionByCrc32() {
        usesCrc32 = true;
    }

    /** Returns the durability of the topic that was created last, or an empty string if there is none. */
    public String durability() {
        return durability;
    }

    @Override
    public Writer writer(List<String> topics, boolean isBatched) {
        Map<String, Object> settings = new HashMap<>(connect.clientConfig(Map.of()));
        settings.putAll(Map.of("acks", "all", "batch.size", BATCH_BYTES, "linger.ms", isBatched ? FILL_LINGER_MS : 0));
        // With less than a batch for each partition, the producer would send nearly empty ones.
        settings.putIfAbsent("buffer.memory", Math.max(32L << 20, 2L * partitionCount * BATCH_BYTES));
        return new ProducerWriter(
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()), topics);
    }

    @Override
    public Reader reader(String topic) {
        var consumer = consumer();
        consumer.assign(partitions(topic));
        consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
        return new ConsumerReader(consumer);
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        Map<String, Object> settings = new HashMap<>(connect.clientConfig(Map.of()));
        settings.remove("group.id");
        settings.put("isolation.level", "read_committed");
        settings.put("allow.auto.create.topics", false);
        settings.put("max.poll.records", 10_000);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @Override
    public boolean hasCommittedAll(String group, List<String> topics) {
        Map<TopicPartition, OffsetAndMetadata> committed = admin.committedOffsets(group);
        return topics.stream().flatMap(topic -> partitions(topic).stream()).allMatch(partition -> {
            OffsetAndMetadata offset = committed.get(partition);
            return (offset == null ? 0 : offset.offset()) >= endOffsets.getOrDefault(partition, 0L);
        });
    }

    @Override
    public void deleteAll(String prefix) {
        admin.deleteAll(prefix);
    }

    private List<TopicPartition> partitions(String topic) {
        return IntStream.range(0, partitionCount)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    @Override
    public void close() {
        admin.close();
    }

    private final class ProducerWriter implements Writer {
        private final KafkaProducer<byte[], byte[]> producer;
        private final List<String> topics;
        // Written by the thread of the producer, and read after it has ended.
        private final long[][] ends;
        private final AtomicReference<@Nullable Exception> firstError = new AtomicReference<>();
        private long keyless;

        ProducerWriter(KafkaProducer<byte[], byte[]> producer, List<String> topics) {
            this.producer = producer;
            this.topics = topics;
            this.ends = new long[topics.size()][partitionCount];
        }

        @Override
        public void append(int topic, long timestampMs, byte @Nullable [] key, byte[] value) {
            requireNoError();
            Integer partition = key == null ? Integer.valueOf((int) (keyless++ % partitionCount)) : null;
            if (key != null && usesCrc32) {
                var hash = new CRC32();
                hash.update(key);
                partition = (int) (hash.getValue() % partitionCount);
            }
            producer.send(new ProducerRecord<>(topics.get(topic), partition, timestampMs, key, value), (at, error) -> {
                if (error == null) {
                    ends[topic][at.partition()] = at.offset() + 1;
                } else {
                    firstError.compareAndSet(null, error);
                }
            });
        }

        private void requireNoError() {
            Exception error = firstError.get();
            if (error != null) {
                throw KafkaFailures.of(error, "writing to " + topics, connect.bootstrap());
            }
        }

        @Override
        public void close() {
            producer.close();
            requireNoError();
            for (int topic = 0; topic < ends.length; topic++) {
                for (TopicPartition partition : partitions(topics.get(topic))) {
                    endOffsets.merge(partition, ends[topic][partition.partition()], Math::max);
                }
            }
        }
    }

    private record ConsumerReader(KafkaConsumer<byte[], byte[]> consumer) implements Reader {
        @Override
        public void poll(long timeoutMs, Receiver receiver) {
            consumer.poll(Duration.ofMillis(timeoutMs))
                    .forEach(record ->
                            receiver.accept(Objects.requireNonNullElse(record.key(), NO_KEY), record.value()));
        }

        @Override
        public boolean isAtEnd() {
            return consumer.endOffsets(consumer.assignment()).entrySet().stream()
                    .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
