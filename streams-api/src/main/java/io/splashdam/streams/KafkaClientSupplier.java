package io.splashdam.streams;

import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;

/**
 * Creates the clients of an application, for example to add tracing. Each call must return a new client, which the
 * application closes. Several threads may call it at the same time.
 */
public interface KafkaClientSupplier {

    /** Creates the admin client. */
    default Admin getAdmin(Map<String, Object> config) {
        return Admin.create(config);
    }

    /** Creates a producer. */
    Producer<byte[], byte[]> getProducer(Map<String, Object> config);

    /** Creates a consumer of source topics. */
    Consumer<byte[], byte[]> getConsumer(Map<String, Object> config);

    /** Creates a consumer that restores stores. */
    Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config);

    /** Creates a consumer that fills global stores. It is not called; the other consumers do this work. */
    Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config);
}
