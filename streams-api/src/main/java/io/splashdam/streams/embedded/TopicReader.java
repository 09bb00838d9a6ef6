package io.splashdam.streams.embedded;

import static io.splashdam.streams.embedded.ClientThread.call;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.group.offset.PermanentGroups;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.RecordDeserializationException.DeserializationExceptionOrigin;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the committed records of a topic of an embedded broker, which may be a node of a cluster.
 *
 * <pre>{@code
 * try (var orders = TopicReader.of(splashdam, "orders", Serdes.String(), Serdes.String(), "mailer")) {
 *     while (isRunning) {
 *         orders.poll(Duration.ofSeconds(1)).forEach(order -> mail(order.key(), order.value()));
 *         orders.commit();
 *     }
 * }
 * }</pre>
 *
 * <p>A reader reads all partitions, including those that are added later, like a consumer with {@code
 * isolation.level=read_committed}. To share the partitions among several members, use Kafka's consumer.
 *
 * <p>Not thread-safe. The methods throw {@link UnknownTopicOrPartitionException} if the topic does not exist or has
 * been deleted, and {@link IllegalStateException} if the reader or its broker is closed.
 *
 * <p>A reader removes the internal header that orders the records of chained applications.
 */
public final class TopicReader<K, V> implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TopicReader.class);
    private static final int READ_BYTES = 1 << 20;

    /** How often a waiting reader checks for new partitions and interrupts. */
    private static final long CHECK_INTERVAL_MS = 50;

    private final Broker broker;
    private final LocalClient client;
    private final String topic;
    private final UUID topicId;
    private final Deserializer<K> keys;
    private final Deserializer<V> values;
    private final @Nullable String group;
    private final List<LocalReader> partitions = new ArrayList<>();
    private final RecordCursor cursor = RecordCursor.skippingDamage();
    private Map<TopicPartition, Committed> committed = Map.of();
    private int current;
    private long missed;
    private boolean isClosed;

    private TopicReader(Splashdam splashdam, String topic, Serde<K> keys, Serde<V> values, @Nullable String group) {
        EmbeddedHost host = new EmbeddedHost(splashdam);
        this.broker = Broker.of(splashdam);
        this.client = broker.client();
        this.topic = topic;
        this.topicId = EmbeddedHost.requireTopic(broker.image(), topic, 0).id();
        this.keys = host.bind(keys, Role.OUTPUT_KEY).deserializer();
        this.values = host.bind(values, Role.OUTPUT_VALUE).deserializer();
        this.group = group;
    }

    /** Creates a reader that starts at the beginning of the topic. */
    public static <K, V> TopicReader<K, V> of(Splashdam splashdam, String topic, Serde<K> keys, Serde<V> values) {
        var reader = new TopicReader<>(splashdam, topic, keys, values, null);
        reader.seekAll(partition -> reader.client.beginningOffset(topic, partition));
        return reader;
    }

    /** Creates a reader that starts at the positions that a group has committed, or else at the beginning. */
    public static <K, V> TopicReader<K, V> of(
            Splashdam splashdam, String topic, Serde<K> keys, Serde<V> values, String group) {
        var reader = new TopicReader<>(splashdam, topic, keys, values, group);
        LocalClient client = reader.client;
        reader.followTopic();
        var offsets = call(() -> client.groupOffsets().committed(group).join());
        reader.seekAll(partition -> {
            Long offset = offsets.get(new TopicPartition(topic, partition));
            // With durability=os, a power failure can have removed records that were read.
            return offset == null
                    ? client.beginningOffset(topic, partition)
                    : Math.min(offset, client.highWatermark(topic, partition));
        });
        return reader;
    }

    /**
     * Returns the last value of each key, in the order in which the keys first appeared. Keys whose last record is a
     * tombstone are left out.
     */
    public static <K, V> Map<K, V> latest(Splashdam splashdam, String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        Map<K, V> latest = new LinkedHashMap<>();
        forEach(splashdam, topic, keySerde, valueSerde, (key, value) -> {
            if (key != null && value != null) {
                latest.put(key, value);
            } else if (key != null) {
                latest.remove(key);
            }
        });
        return latest;
    }

    /** Calls {@code action} with every record from the log start to the end, partition by partition. */
    public static <K, V> void forEach(
            Splashdam splashdam,
            String topic,
            Serde<K> keySerde,
            Serde<V> valueSerde,
            BiConsumer<@Nullable K, @Nullable V> action) {
        try (var reader = of(splashdam, topic, keySerde, valueSerde)) {
            for (LocalReader partition : List.copyOf(reader.partitions)) {
                long end = call(() -> reader.client.endOffset(topic, partition.partition()));
                while (partition.position() < end) {
                    reader.followTopic();
                    reader.read(partition, READ_BYTES, record -> action.accept(record.key(), record.value()));
                }
            }
        }
    }

    /**
     * Continues a partition at an offset.
     *
     * @throws OffsetOutOfRangeException if the offset is before the log start offset or after the end
     */
    public void seek(int partition, long offset) {
        long start = call(() -> client.beginningOffset(topic, partition));
        long end = call(() -> client.highWatermark(topic, partition));
        if (offset < start || offset > end) {
            throw new OffsetOutOfRangeException("Cannot seek to offset " + offset + " of " + topic + "-" + partition
                    + "; choose an offset from " + start + " to " + end);
        }
        followTopic();
        partitions.get(partition).seek(offset);
    }

    /** Continues each partition at its first record with this timestamp or a later one, or else at its end. */
    public void seek(Instant time) {
        seekAll(partition -> client.offsetForTime(topic, partition, time.toEpochMilli()));
    }

    /** Skips the records that can be read now. */
    public void seekToEnd() {
        seekAll(partition -> client.endOffset(topic, partition));
    }

    private void seekAll(IntToLongFunction offsets) {
        followTopic();
        partitions.forEach(each -> each.seek(call(() -> offsets.applyAsLong(each.partition()))));
    }

    /**
     * Returns the next records, or none after the timeout. Those of one partition are in the order of their offsets.
     * In a cluster, the call also waits for a missing leader, for up to two minutes.
     *
     * @throws RecordDeserializationException if the next record cannot be deserialized. {@link #seek(int, long)} to
     *     the following offset skips it
     * @throws InterruptException if the thread is interrupted
     */
    public List<ConsumerRecord<K, V>> poll(Duration timeout) {
        long startNs = System.nanoTime();
        List<ConsumerRecord<K, V>> records = new ArrayList<>();
        while (!Thread.currentThread().isInterrupted()) {
            followTopic();
            try {
                for (int i = 0; i < partitions.size(); i++) {
                    read(partitions.get(current), READ_BYTES / partitions.size(), records::add);
                    current = (current + 1) % partitions.size();
                }
                long leftMs = TimeUnit.MILLISECONDS.convert(timeout.minusNanos(System.nanoTime() - startNs));
                if (!records.isEmpty() || leftMs <= 0) {
                    return records;
                }
                LocalReader.awaitAny(partitions, Math.min(leftMs, CHECK_INTERVAL_MS));
            } catch (KafkaException | LocalException e) {
                if (!records.isEmpty()) {
                    // The positions have passed these records. The next call begins where this one has failed.
                    return records;
                }
                followTopic();
                throw ClientThread.toKafka(e);
            }
        }
        throw new InterruptException("Interrupted while reading topic " + topic);
    }

    private void followTopic() {
        if (isClosed || broker.isClosed()) {
            throw new IllegalStateException("Cannot read " + topic + ", because the reader or its broker is closed");
        }
        TopicImage found = broker.image().topic(topicId);
        if (found == null) {
            throw new UnknownTopicOrPartitionException("Topic " + topic + " has been deleted while it was being read");
        }
        while (partitions.size() < found.partitions()) {
            partitions.add(call(() -> client.reader(topic, partitions.size(), 0)));
        }
    }

    private void read(LocalReader partition, int maxBytes, Consumer<ConsumerRecord<K, V>> action) {
        if (partition.isAtEnd()) {
            return;
        }
        long from = partition.position();
        ByteBuffer batches;
        try {
            batches = call(() -> partition.poll(maxBytes, 0));
        } catch (OffsetOutOfRangeException e) {
            long start = client.beginningOffset(topic, partition.partition());
            if (start <= from) {
                throw e;
            }
            log.warn("{}-{}: offsets {} to {} were deleted unread", topic, partition.partition(), from, start - 1);
            missed += start - from;
            partition.seek(start);
            return;
        }
        BatchView batch = new BatchView();
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            cursor.open(batch.wrap(batches, at));
            TimestampType type = batch.isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
            while (cursor.next()) {
                if (cursor.record().offset() >= from) {
                    action.accept(deserialize(partition, cursor.record(), type));
                }
            }
            SkippedRecords.report(topic, partition.partition(), batch, cursor);
        }
    }

    private ConsumerRecord<K, V> deserialize(LocalReader partition, RecordView record, TimestampType type) {
        // A copy of the record must not claim the position of the application that wrote it.
        Headers headers = new RecordHeaders(PositionHeader.remove(BatchDecoder.headers(record)));
        long offset = record.offset();
        var origin = DeserializationExceptionOrigin.KEY;
        try {
            K key = record.hasKey() ? keys.deserialize(topic, headers, record.keyCopy()) : null;
            origin = DeserializationExceptionOrigin.VALUE;
            V value = record.hasValue() ? values.deserialize(topic, headers, record.valueCopy()) : null;
            return new ConsumerRecord<>(
                    topic,
                    partition.partition(),
                    offset,
                    record.timestampMs(),
                    type,
                    record.keyBytes(),
                    record.valueBytes(),
                    key,
                    value,
                    headers,
                    Optional.empty());
        } catch (RuntimeException e) {
            partition.seek(offset);
            var name = new org.apache.kafka.common.TopicPartition(topic, partition.partition());
            String text = "Cannot deserialize offset " + offset + " of " + name + "; check the serdes, or seek past it";
            ByteBuffer key = Utils.wrapNullable(record.keyCopy());
            ByteBuffer value = Utils.wrapNullable(record.valueCopy());
            throw new RecordDeserializationException(
                    origin, name, offset, record.timestampMs(), type, key, value, headers, text, e);
        }
    }

    /** Returns whether each partition has been read to its end, or to its first open transaction. */
    public boolean isAtEnd() {
        followTopic();
        return call(() -> partitions.stream().allMatch(LocalReader::isAtEnd));
    }

    /** Returns how many offsets this reader has skipped, because they were deleted first, as by retention. */
    public long missed() {
        return missed;
    }

    /**
     * Stores the positions after the records that {@link #poll} has returned, and blocks until they are durable. They
     * last until the group or the topic is deleted.
     *
     * @throws IllegalStateException if the reader has no group
     * @throws org.apache.kafka.common.errors.UnknownMemberIdException if consumers are members of the group
     */
    public void commit() {
        String id = group;
        if (id == null) {
            throw new IllegalStateException("Cannot commit without a group; pass its name to TopicReader.of");
        }
        followTopic();
        Map<TopicPartition, Committed> next = new HashMap<>();
        for (LocalReader each : partitions) {
            var position = new Committed(each.position(), PermanentGroups.READER_METADATA);
            next.put(new TopicPartition(topic, each.partition()), position);
        }
        if (!next.equals(committed)) {
            call(() -> client.groupOffsets().commitWithMetadata(id, next).join());
            committed = next;
        }
    }

    /** Closes the reader, without a commit. */
    @Override
    public void close() {
        isClosed = true;
        partitions.forEach(LocalReader::close);
    }
}
