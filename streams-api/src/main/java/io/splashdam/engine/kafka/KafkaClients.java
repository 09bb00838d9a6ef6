package io.splashdam.engine.kafka;

import io.splashdam.engine.metrics.ClientIds;
import io.splashdam.streams.ClientInstanceIds;
import io.splashdam.streams.KafkaClientSupplier;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the clients of an application with its {@link KafkaClientSupplier}, and collects their metrics.
 * Thread-safe.
 */
public final class KafkaClients {
    private final KafkaClientSupplier supplier;
    private final @Nullable ClientIds ids;
    private final String owner;
    private final OpenClients open;

    /** Creates a factory for Kafka's standard clients, which generate their own ids. */
    public KafkaClients() {
        this(new DefaultKafkaClientSupplier(), null, "", new OpenClients());
    }

    /** Creates a factory for the clients of a supplier. */
    public KafkaClients(KafkaClientSupplier supplier, ClientIds ids) {
        this(supplier, ids, ids.instance(), new OpenClients());
    }

    private KafkaClients(KafkaClientSupplier supplier, @Nullable ClientIds ids, String owner, OpenClients open) {
        this.supplier = supplier;
        this.ids = ids;
        this.owner = owner;
        this.open = open;
    }

    /** Returns a factory whose consumers and producers are named after a stream thread. */
    KafkaClients ofThread(int number) {
        return ids == null ? this : new KafkaClients(supplier, ids, ids.streamThread(number), open);
    }

    /** Returns the metrics of the clients that are open now. */
    public Map<MetricName, Metric> metrics() {
        return open.metrics();
    }

    /** Returns the ids that the open clients have, or receive from the brokers within the timeout. */
    public ClientInstanceIds instanceIds(Duration timeout) {
        return open.instanceIds(timeout);
    }

    Admin admin(Map<String, Object> config) {
        return create(ClientIds::admin, config, supplier::getAdmin);
    }

    Producer<byte[], byte[]> producer(Map<String, Object> config) {
        return create(any -> ClientIds.producer(owner), config, supplier::getProducer);
    }

    /** Creates a consumer of source topics. See {@link #buffer} for its keys and values. */
    Consumer<Object, Object> mainConsumer(Map<String, Object> config) {
        return create(any -> ClientIds.consumer(owner), config, all -> consumer(all, supplier::getConsumer));
    }

    /** Creates a consumer of source topics with a factory other than the supplier. */
    Consumer<Object, Object> mainConsumer(
            Map<String, Object> config, Function<Map<String, Object>, Consumer<Object, Object>> factory) {
        return create(any -> ClientIds.consumer(owner), config, factory);
    }

    /** Creates a consumer of changelogs. See {@link #buffer} for its keys and values. */
    Consumer<Object, Object> restoreConsumer(Map<String, Object> config) {
        return create(ClientIds::restoreConsumer, config, all -> consumer(all, supplier::getRestoreConsumer));
    }

    private <C> C create(
            Function<ClientIds, String> id, Map<String, Object> config, Function<Map<String, Object>, C> factory) {
        return ids == null ? factory.apply(new HashMap<>(config)) : open.create(id.apply(ids), config, factory);
    }

    // The caller only reads keys and values.
    @SuppressWarnings("unchecked")
    private Consumer<Object, Object> consumer(
            Map<String, Object> all, Function<Map<String, Object>, Consumer<byte[], byte[]>> supplied) {
        if (supplier.getClass() == DefaultKafkaClientSupplier.class) {
            // Buffers refer to the fetched bytes, whereas each array would be a copy.
            return new KafkaConsumer<>(all);
        }
        all.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        all.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        return (Consumer<Object, Object>) (Consumer<?, ?>) supplied.apply(all);
    }

    /** Returns the key or value of a consumed record, which is a buffer, an array or null. */
    static @Nullable ByteBuffer buffer(@Nullable Object bytes) {
        return bytes instanceof byte[] array ? ByteBuffer.wrap(array) : (ByteBuffer) bytes;
    }
}
