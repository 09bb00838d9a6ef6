package io.splashdam.streams.embedded;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.task.PartitionHash;
import java.util.List;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to a topic of an embedded broker. It chooses the same partitions as a Kafka producer does.
 *
 * <pre>{@code
 * try (TopicWriter<String, String> visits = TopicWriter.of(splashdam, "visits", Serdes.String(), Serdes.String())) {
 *     visits.write("ada", "/index", timestampMs);
 * }   // all records are durable here
 * }</pre>
 *
 * <p>Not thread-safe. Up to 64 KiB are buffered for each partition. {@link #flush} sends what is buffered.
 */
public final class TopicWriter<K, V> implements AutoCloseable {
    private static final int FULL_BYTES = 64 << 10;

    private final LocalClient client;
    private final String topic;
    private final Codec<K> keySerde;
    private final Codec<V> valueSerde;
    private final PartitionOutput[] partitions;
    private final ByteSink keyBytes = new ByteSink(64);
    private final ByteSink valueBytes = new ByteSink(256);
    private final Row row = Row.reusable();
    private int partitionWithoutKey;

    private TopicWriter(LocalClient client, String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        int count = client.partitionCount(topic);
        if (count < 0) {
            throw new IllegalArgumentException(
                    "Topic " + topic + " does not exist; create it with createTopicIfAbsent");
        }
        this.client = client;
        this.topic = topic;
        this.keySerde = Codecs.forTopic(keySerde, topic);
        this.valueSerde = Codecs.forTopic(valueSerde, topic);
        this.partitions = new PartitionOutput[count];
        for (int i = 0; i < count; i++) {
            partitions[i] = new PartitionOutput();
        }
    }

    /**
     * Creates a writer.
     *
     * @throws IllegalArgumentException if the topic does not exist
     */
    public static <K, V> TopicWriter<K, V> of(
            Splashdam splashdam, String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        EmbeddedHost host = new EmbeddedHost(splashdam);
        return new TopicWriter<>(
                Broker.of(splashdam).client(),
                topic,
                host.bind(keySerde, Role.OUTPUT_KEY),
                host.bind(valueSerde, Role.OUTPUT_VALUE));
    }

    /**
     * Writes a record. It may be buffered until the next {@link #flush}.
     *
     * @param timestampMs the timestamp of the record, in milliseconds since 1970
     */
    public void write(@Nullable K key, @Nullable V value, long timestampMs) {
        Headers headers = null;
        if (keySerde.usesHeaders() || valueSerde.usesHeaders()) {
            headers = new RecordHeaders();
            keySerde.setHeaders(headers);
            valueSerde.setHeaders(headers);
        }
        keyBytes.clear();
        valueBytes.clear();
        if (key != null) {
            keySerde.serialize(key, keyBytes);
        } else {
            partitionWithoutKey = (partitionWithoutKey + 1) % partitions.length;
        }
        if (value != null) {
            valueSerde.serialize(value, valueBytes);
        }
        int partition = key == null
                ? partitionWithoutKey
                : PartitionHash.partition(keyBytes.array(), 0, keyBytes.size(), partitions.length);
        row.key().wrapBytes(keyBytes.array(), 0, key == null ? -1 : keyBytes.size());
        row.value().wrapBytes(valueBytes.array(), 0, value == null ? -1 : valueBytes.size());
        partitions[partition].append(
                row.reuse(timestampMs, headers == null ? List.of() : List.of(headers.toArray()), null));
        if (partitions[partition].bytes() > FULL_BYTES) {
            send(partition);
        }
    }

    private void send(int partition) {
        if (!partitions[partition].isEmpty()) {
            client.append(topic, partition, partitions[partition].finish());
            partitions[partition].clear();
        }
    }

    /** Sends all buffered records and waits until they are as durable as the topic requires. */
    public void flush() {
        for (int partition = 0; partition < partitions.length; partition++) {
            send(partition);
        }
    }

    @Override
    public void close() {
        flush();
    }
}
