package io.splashdam.worker;

import java.util.Map;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Marks the records with which a starting source fills a table, so that they precede the unread events. Thread-safe. */
public final class InitialRows implements ProducerInterceptor<byte[], byte[]> {
    /** The headers by topic, while a pipeline starts. Kafka creates the interceptors by reflection. */
    static volatile Map<String, Map<String, byte[]>> marks = Map.of();

    @Override
    public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
        marks.getOrDefault(record.topic(), Map.of()).forEach(record.headers()::add);
        return record;
    }

    @Override
    public void configure(Map<String, ?> producer) {}

    @Override
    public void close() {}
}
