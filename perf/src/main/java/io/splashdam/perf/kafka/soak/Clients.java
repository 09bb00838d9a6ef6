package io.splashdam.perf.kafka.soak;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates the clients of the mixed load. */
record Clients(String bootstrap) {
    Admin admin() {
        return Admin.create(with(Map.of("default.api.timeout.ms", MixedLoad.TIMEOUT_MS)));
    }

    /** Returns an idempotent producer that sends its records when it is flushed. */
    Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        Map<String, Object> all = with(settings);
        all.put("linger.ms", 1_000);
        all.put("max.block.ms", MixedLoad.TIMEOUT_MS);
        all.put("delivery.timeout.ms", 2 * MixedLoad.TIMEOUT_MS);
        all.put("transaction.timeout.ms", MixedLoad.TIMEOUT_MS);
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns a consumer of committed records without automatic commits. */
    Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        Map<String, Object> all = with(settings);
        all.put("isolation.level", "read_committed");
        all.put("enable.auto.commit", false);
        all.put("auto.offset.reset", "earliest");
        all.put("default.api.timeout.ms", MixedLoad.TIMEOUT_MS);
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> with(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        all.put("request.timeout.ms", MixedLoad.TIMEOUT_MS);
        all.put("enable.metrics.push", false);
        all.put("metric.reporters", "");
        return all;
    }
}
