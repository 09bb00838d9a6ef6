package io.splashdam.console;

import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends 200 records a second to the topic {@code orders}, with Kafka's producer. */
public final class SteadyOrders implements AutoCloseable {
    private final KafkaProducer<String, String> producer;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long sent;

    public SteadyOrders(String bootstrap) {
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "client.id", "storefront"),
                new StringSerializer(),
                new StringSerializer());
        var _ = timer.scheduleAtFixedRate(this::send, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void send() {
        for (int i = 0; i < 20; i++) {
            var _ = producer.send(new ProducerRecord<>("orders", "customer-" + sent++ % 70, "<b>Riga</b>"));
        }
    }

    @Override
    public void close() {
        timer.shutdown();
        producer.close();
    }
}
