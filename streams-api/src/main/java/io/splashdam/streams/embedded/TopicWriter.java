package io.splashdam.streams.embedded;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.record.BatchView;
import io.splashdam.streams.engine.kafka.AtomicProducer;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.task.PartitionHash;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to a topic of an embedded broker, which may be a node of a cluster.
 *
 * <pre>{@code
 * try (var visits = TopicWriter.of(splashdam, "visits", Serdes.String(), Serdes.String())) {
 *     long offset = visits.write("ada", "/index").join().offset(); // this record is durable
 *     visits.write("ada", "/shop");
 * } // all records are durable
 * }</pre>
 *
 * <p>Thread-safe if the serializers are. Records are sent at once, and each partition gets them in the order of the
 * calls. A key has the same partition as with Kafka's producer. Records without a key go to the partitions in turn.
 * Callbacks of the futures may block and may write, so they can overlap, and can outlast {@link #flush}.
 * Closing the broker closes the writer, after the applications.
 *
 * <p>Each blocked callback delays later futures by about 10 ms, so use {@code thenAcceptAsync} for slow work. Closing the broker waits
 * up to 30 seconds for the pending records of each writer. In a cluster, {@code message.timestamp.after.max.ms} applies as for a
 * producer, and each node runs one atomic write at a time.
 */
public final class TopicWriter<K, V> implements AutoCloseable {
    /** An upper bound for the lengths, deltas and attributes of a record or a header. */
    private static final int OVERHEAD_BYTES = 32;

    /** How long pending records can delay the shutdown of the broker, for example if they have no leader. */
    private static final long SHUTDOWN_TIMEOUT_MS = 30_000;

    private static final Map<Broker, AtomicProducer> NODE_PRODUCERS = new ConcurrentHashMap<>();

    private final Broker broker;
    private final String topic;
    private final Serializer<K> keys;
    private final Serializer<V> values;
    private final WriteQueue queue;
    private final Runnable unregister;
    private final AtomicInteger keylessCount = new AtomicInteger();
    private volatile Target target;

    private record Target(ClusterImage image, int partitionCount, int maxBytes, boolean hasKeys, TopicConfig config) {}

    /** Holds a serialized record for {@link #writeAtomically}. */
    public static final class Prepared {
        final TopicWriter<?, ?> writer;
        final ProducerRecord<byte[], byte[]> record;
        final int bytes;

        private Prepared(TopicWriter<?, ?> writer, ProducerRecord<byte[], byte[]> record) {
            int sum = OVERHEAD_BYTES + RecordGroup.size(record.key()) + RecordGroup.size(record.value());
            for (Header header : record.headers()) {
                sum += OVERHEAD_BYTES + Utils.utf8Length(header.key()) + RecordGroup.size(header.value());
            }
            this.writer = writer;
            this.record = record;
            this.bytes = sum;
        }
    }

    private TopicWriter(Splashdam splashdam, String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        EmbeddedHost host = new EmbeddedHost(splashdam);
        this.broker = Broker.of(splashdam);
        this.topic = topic;
        this.keys = host.bind(keySerde, Role.OUTPUT_KEY).serializer();
        this.values = host.bind(valueSerde, Role.OUTPUT_VALUE).serializer();
        this.target = findTarget(broker, topic);
        this.queue = new WriteQueue(broker.client());
        this.unregister = broker.onClose(() -> {
            queue.close();
            CompletableFuture.runAsync(queue::drain, ClientThread.POOL).get(SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        });
    }

    /**
     * Creates a writer.
     *
     * @throws UnknownTopicOrPartitionException if the topic does not exist
     */
    public static <K, V> TopicWriter<K, V> of(
            Splashdam splashdam, String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        return new TopicWriter<>(splashdam, topic, keySerde, valueSerde);
    }

    /** Writes a record with the current time, like {@link #write(ProducerRecord)}. */
    public CompletableFuture<RecordMetadata> write(@Nullable K key, @Nullable V value) {
        return queue.add(prepare(key, value));
    }

    /** Writes a record with a timestamp in milliseconds since 1970, like {@link #write(ProducerRecord)}. */
    public CompletableFuture<RecordMetadata> write(@Nullable K key, @Nullable V value, long timestampMs) {
        return write(new ProducerRecord<>(topic, null, timestampMs, key, value));
    }

    /**
     * Writes a record, which may have headers, a partition and a timestamp. Blocks while 8 MiB are pending. An invalid
     * record is refused at once, as by {@link #prepare(ProducerRecord)}.
     *
     * @return completes when the record is as durable as the topic requires, or fails with an exception of Kafka
     * @throws InterruptException if the thread is interrupted while it is blocked. The record is not written
     * @throws IllegalStateException if the writer is closed
     */
    public CompletableFuture<RecordMetadata> write(ProducerRecord<K, V> record) {
        return queue.add(prepare(record));
    }

    /** Prepares a record like {@link #prepare(ProducerRecord)}. It gets the time at which it is written. */
    public Prepared prepare(@Nullable K key, @Nullable V value) {
        return prepare(new ProducerRecord<>(topic, key, value));
    }

    /**
     * Serializes and checks a record for {@link #writeAtomically}, but does not write it.
     *
     * @throws UnknownTopicOrPartitionException if the topic or the partition does not exist
     * @throws RecordTooLargeException if the record exceeds {@code max.message.bytes}
     * @throws InvalidRecordException if the topic is compacted and the key is null
     * @throws InvalidTimestampException in a cluster, if the topic does not allow the timestamp
     */
    public Prepared prepare(ProducerRecord<K, V> record) {
        if (!record.topic().equals(topic)) {
            throw new IllegalArgumentException(
                    "This writer writes to " + topic + "; create another one for topic " + record.topic());
        }
        Target known = target;
        if (!known.image.equals(broker.image())) {
            known = findTarget(broker, topic);
            target = known;
        }
        Headers headers = new RecordHeaders(record.headers());
        byte[] key = record.key() == null ? null : keys.serialize(topic, headers, record.key());
        byte[] value = record.value() == null ? null : values.serialize(topic, headers, record.value());
        int partition = record.partition() != null ? record.partition() : partitionOf(key, known.partitionCount);
        var serialized = new ProducerRecord<>(topic, partition, record.timestamp(), key, value, headers);
        var prepared = new Prepared(this, serialized);
        check(known, serialized, BatchView.HEADER_BYTES + prepared.bytes);
        return prepared;
    }

    private static Target findTarget(Broker broker, String topic) {
        ClusterImage image = broker.image();
        TopicImage found = EmbeddedHost.requireTopic(image, topic, 0);
        TopicConfig config = TopicConfig.ofExisting(broker.config(), found);
        return new Target(image, found.partitions(), config.maxMessageBytes(), config.isCompacted(), config);
    }

    private int partitionOf(byte @Nullable [] key, int count) {
        return key == null
                ? Math.floorMod(keylessCount.incrementAndGet(), count)
                : PartitionHash.partition(key, 0, key.length, count);
    }

    /** The broker would refuse the whole batch, with the records of other threads. */
    private void check(Target target, ProducerRecord<byte[], byte[]> record, int bytes) {
        EmbeddedHost.requireTopic(target.image, topic, record.partition());
        if (bytes > target.maxBytes) {
            throw new RecordTooLargeException("A record of " + bytes + " bytes exceeds max.message.bytes="
                    + target.maxBytes + " of topic " + topic + "; increase this setting, or write smaller records");
        }
        if (record.key() == null && target.hasKeys) {
            throw new InvalidRecordException("Topic " + topic + " is compacted; give each record a key");
        }
        if (record.timestamp() != null && target.image.isCluster()) {
            long aheadMs = record.timestamp() - nowMs();
            if (aheadMs > target.config.timestampAfterMaxMs() || -aheadMs > target.config.timestampBeforeMaxMs()) {
                throw new InvalidTimestampException("Topic " + topic + " does not allow timestamp " + record.timestamp()
                        + "; increase its message.timestamp." + (aheadMs > 0 ? "after" : "before") + ".max.ms");
            }
        }
    }

    int maxMessageBytes() {
        return target.maxBytes;
    }

    long nowMs() {
        return broker.clock().millis();
    }

    /**
     * Writes all of the records or none, also if the process is killed. Blocks until they are durable, even after an
     * interrupt. They follow the earlier records of their writers, which must belong to one broker.
     *
     * <pre>{@code
     * TopicWriter.writeAtomically(List.of(orders.prepare(id, order), payments.prepare(id, payment)));
     * }</pre>
     *
     * @return the offsets, in the order of the records
     * @throws KafkaException if the write fails. After a timeout or a storage error, all records may have been written
     */
    public static List<RecordMetadata> writeAtomically(List<Prepared> records) {
        if (records.isEmpty()) {
            return List.of();
        }
        Broker broker = records.get(0).writer.broker;
        for (Prepared each : records) {
            each.writer.queue.requireOpen();
            if (!each.writer.broker.equals(broker)) {
                throw new IllegalArgumentException("Expected writers of one broker, but found several brokers");
            }
        }
        return ClientThread.call(() -> {
            records.stream().map(each -> each.writer.queue).distinct().forEach(WriteQueue::drain);
            if (broker.image().isCluster()) {
                AtomicProducer producer = NODE_PRODUCERS.computeIfAbsent(broker, TopicWriter::newProducer);
                return producer.commit(records.stream().map(each -> each.record).toList());
            }
            var group = new RecordGroup();
            records.forEach(group::add);
            String refusal = broker.directory().writeOutage().admitInput(group.bytes());
            if (refusal != null) {
                throw new LocalException(ErrorCode.KAFKA_STORAGE_ERROR, refusal);
            }
            return group.appendAtomically(broker.client());
        });
    }

    private static AtomicProducer newProducer(Broker node) {
        LocalClient client = node.client();
        String id = "splashdam-writer-" + node.image().nodeId();
        var producer = new AtomicProducer(client.bootstrapServers(), client.clientSettings(), id);
        node.onClose(() -> {
            NODE_PRODUCERS.remove(node);
            producer.close();
        });
        return producer;
    }

    /**
     * Blocks until all earlier records are durable.
     *
     * @throws KafkaException if any record of this writer has ever failed. The cause is the last failure
     * @throws InterruptException if the thread is interrupted. The records are still written
     */
    public void flush() {
        KafkaException failure = queue.drain();
        if (failure != null) {
            throw new KafkaException("Records for topic " + topic + " have failed: " + failure.getMessage(), failure);
        }
    }

    /** Refuses further records, and then behaves like {@link #flush}. */
    @Override
    public void close() {
        queue.close();
        queue.drain();
        unregister.run();
        flush();
    }
}
