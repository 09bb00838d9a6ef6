package io.splashdam.streams.embedded;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed records of a topic of an embedded broker. Thread-safe.
 *
 * <pre>{@code
 * Map<String, Long> counts = TopicReader.latest(splashdam, "counts", Serdes.String(), Serdes.Long());
 * }</pre>
 */
public final class TopicReader {
    private static final int READ_BYTES = 1 << 20;

    private TopicReader() {}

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

    /**
     * Calls {@code action} with every record from the log start to the end, partition by partition. The serdes do not
     * receive the headers of the records.
     */
    public static <K, V> void forEach(
            Splashdam splashdam,
            String topic,
            Serde<K> keySerde,
            Serde<V> valueSerde,
            BiConsumer<@Nullable K, @Nullable V> action) {
        EmbeddedHost host = new EmbeddedHost(splashdam);
        Codec<K> keys = Codecs.forStore(host.bind(keySerde, Role.OUTPUT_KEY), topic);
        Codec<V> values = Codecs.forStore(host.bind(valueSerde, Role.OUTPUT_VALUE), topic);
        BatchView view = new BatchView();
        RecordCursor cursor = RecordCursor.skippingDamage();
        for (int partition = 0; partition < splashdam.client().partitionCount(topic); partition++) {
            long start = splashdam.client().beginningOffset(topic, partition);
            try (LocalReader reader = Broker.of(splashdam).client().reader(topic, partition, start)) {
                while (!reader.isAtEnd()) {
                    ByteBuffer batches = reader.poll(READ_BYTES, 0);
                    for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                        view.wrap(batches, at);
                        if (!view.isControl()) {
                            cursor.open(view);
                            each(cursor, start, keys, values, action);
                            SkippedRecords.report(topic, partition, view, cursor);
                        }
                    }
                }
            }
        }
    }

    private static <K, V> void each(
            RecordCursor cursor,
            long start,
            Codec<K> keySerde,
            Codec<V> valueSerde,
            BiConsumer<@Nullable K, @Nullable V> action) {
        RecordView record = cursor.record();
        while (cursor.next()) {
            if (record.offset() >= start) {
                action.accept(object(record.keyCopy(), keySerde), object(record.valueCopy(), valueSerde));
            }
        }
    }

    private static <T> @Nullable T object(byte @Nullable [] bytes, Codec<T> serde) {
        return bytes == null ? null : serde.deserialize(bytes, 0, bytes.length);
    }
}
