package io.splashdam.worker;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Marks the records with which a source first fills a table, so that they precede all events. Thread-safe. */
public final class InitialRows implements ProducerInterceptor<byte[], byte[]> {
    /** The keys of the headers by topic, while a pipeline starts. Kafka creates the interceptors by reflection. */
    static volatile Map<String, List<String>> marks = Map.of();

    static void addTo(Map<String, String> worker) {
        worker.merge(
                "producer." + ProducerConfig.INTERCEPTOR_CLASSES_CONFIG,
                InitialRows.class.getName(),
                (given, own) -> given.isBlank() ? own : given + "," + own);
    }

    @Override
    public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
        for (String key : marks.getOrDefault(record.topic(), List.of())) {
            record.headers().add(key, new byte[0]);
        }
        return record;
    }

    @Override
    public void configure(Map<String, ?> producer) {}

    @Override
    public void close() {}
}
