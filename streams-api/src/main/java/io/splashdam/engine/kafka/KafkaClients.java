package io.splashdam.engine.kafka;

import io.splashdam.streams.KafkaClientSupplier;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the clients of an application with its {@link KafkaClientSupplier}, and collects their metrics.
 * Thread-safe.
 */
public final class KafkaClients {
    private static final String REPORTERS = CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG;

    private final KafkaClientSupplier supplier;
    private final Map<MetricName, Metric> metrics = new ConcurrentHashMap<>();

    /** Creates a factory for Kafka's standard clients. */
    public KafkaClients() {
        this(new DefaultKafkaClientSupplier());
    }

    /** Creates a factory for the clients of a supplier. */
    public KafkaClients(KafkaClientSupplier supplier) {
        this.supplier = supplier;
    }

    /** Returns the metrics of the clients that are open now. */
    public Map<MetricName, Metric> metrics() {
        return Map.copyOf(metrics);
    }

    Admin admin(Map<String, Object> config) {
        return supplier.getAdmin(reporting(config));
    }

    Producer<byte[], byte[]> producer(Map<String, Object> config) {
        return supplier.getProducer(reporting(config));
    }

    /** Creates a consumer of source topics. See {@link #buffer} for its keys and values. */
    Consumer<Object, Object> mainConsumer(Map<String, Object> config) {
        return consumer(config, supplier::getConsumer);
    }

    /** Creates a consumer of changelogs. See {@link #buffer} for its keys and values. */
    Consumer<Object, Object> restoreConsumer(Map<String, Object> config) {
        return consumer(config, supplier::getRestoreConsumer);
    }

    // The caller only reads keys and values.
    @SuppressWarnings("unchecked")
    private Consumer<Object, Object> consumer(
            Map<String, Object> config, Function<Map<String, Object>, Consumer<byte[], byte[]>> supplied) {
        Map<String, Object> all = reporting(config);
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

    private Map<String, Object> reporting(Map<String, Object> config) {
        Object given = config.getOrDefault(REPORTERS, JmxReporter.class.getName());
        List<Object> reporters = new ArrayList<>((List<?>) ConfigDef.parseType(REPORTERS, given, ConfigDef.Type.LIST));
        reporters.add(ClientMetrics.class.getName());
        Map<String, Object> all = new HashMap<>(config);
        all.put(REPORTERS, reporters);
        all.put(ClientMetrics.TARGET, new ClientMetrics.Target(metrics));
        return all;
    }
}
