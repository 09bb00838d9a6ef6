package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.ClientInstanceIds;
import io.splashdam.streams.KafkaClientSupplier;
import io.splashdam.streams.engine.metrics.ClientIds;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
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

    /** Creates a consumer. See {@link #buffer} for its keys and values. */
    // The caller only reads keys and values.
    @SuppressWarnings("unchecked")
    Consumer<Object, Object> consumer(ConsumerRole role, Map<String, Object> config) {
        Function<ClientIds, String> id = switch (role) {
            case MAIN -> any -> ClientIds.consumer(owner);
            case RESTORE -> ClientIds::restoreConsumer;
            case GLOBAL -> ClientIds::globalConsumer;
        };
        // The default supplier would deserialize to arrays, whatever the settings say.
        return create(
                id,
                config,
                all -> isDefault() ? new KafkaConsumer<>(all) : (Consumer<Object, Object>) supplied(role, all));
    }

    private Consumer<?, ?> supplied(ConsumerRole role, Map<String, Object> config) {
        return switch (role) {
            case MAIN -> supplier.getConsumer(config);
            case RESTORE -> supplier.getRestoreConsumer(config);
            case GLOBAL -> supplier.getGlobalConsumer(config);
        };
    }

    /** Returns false if the application supplies the clients, which may be wrapped. */
    boolean isDefault() {
        return supplier.getClass() == DefaultKafkaClientSupplier.class;
    }

    /** Creates a consumer of source topics with a factory other than the supplier. */
    Consumer<Object, Object> mainConsumer(
            Map<String, Object> config, Function<Map<String, Object>, Consumer<Object, Object>> factory) {
        return create(any -> ClientIds.consumer(owner), config, factory);
    }

    private <C> C create(
            Function<ClientIds, String> id, Map<String, Object> config, Function<Map<String, Object>, C> factory) {
        return ids == null ? factory.apply(new HashMap<>(config)) : open.create(id.apply(ids), config, factory);
    }

    /** Returns the key or value of a consumed record, which is a buffer, an array or null. */
    static @Nullable ByteBuffer buffer(@Nullable Object bytes) {
        return bytes instanceof byte[] array ? ByteBuffer.wrap(array) : (ByteBuffer) bytes;
    }
}
