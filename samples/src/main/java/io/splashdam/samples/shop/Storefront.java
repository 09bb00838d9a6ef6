package io.splashdam.samples.shop;

import io.splashdam.samples.shop.Checkout.Customer;
import io.splashdam.samples.shop.Checkout.Order;
import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Invents customers and their orders, and sends them with Kafka's producer. Not thread-safe. */
final class Storefront implements AutoCloseable {
    private static final int CUSTOMERS = 2000;
    private static final int ORDERS_PER_LATE_ORDER = 2000;
    private static final long LATE_MS = 180_000;
    private static final List<String> CITIES =
            List.of("Lisbon", "Berlin", "Oslo", "Madrid", "Vienna", "Dublin", "Prague", "Zürich");
    private static final List<String> NAMES =
            List.of("Ada", "Bruno", "Chen", "Dalia", "Emil", "Farah", "Goran", "Hana", "Ines");
    private static final Serializer<Object> JSON = JsonSerde.of(Object.class).serializer();

    private final Random random = new Random();
    private final KafkaProducer<String, Object> producer;
    private long orderId = 1_000_000;

    Storefront(String bootstrap) {
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "client.id", "storefront"), new StringSerializer(), JSON);
        for (int id = 0; id < CUSTOMERS; id++) {
            issueCard(id);
        }
        producer.flush();
    }

    /** Sends about this many orders, and gives one customer a new card. */
    void sell(int orders) {
        for (long left = Math.round(orders * random.nextDouble(0.8, 1.2)); left > 0; left--) {
            order(random.nextInt(CUSTOMERS));
        }
        issueCard(random.nextInt(CUSTOMERS));
    }

    private void order(int customer) {
        int items = random.nextInt(1, 6);
        BigDecimal total = BigDecimal.valueOf(items * random.nextLong(300, 15_000), 2);
        var order = new Order("o-" + ++orderId, CITIES.get(customer % CITIES.size()), items, total);
        long timestampMs = System.currentTimeMillis() - (orderId % ORDERS_PER_LATE_ORDER == 0 ? LATE_MS : 0);
        var _ = producer.send(new ProducerRecord<>(Checkout.ORDERS, null, timestampMs, "c-" + customer, order));
    }

    private void issueCard(int id) {
        var customer = new Customer(NAMES.get(id % NAMES.size()), String.valueOf(random.nextInt(1000, 10_000)));
        var _ = producer.send(new ProducerRecord<>(Checkout.CUSTOMERS, "c-" + id, customer));
    }

    @Override
    public void close() {
        producer.close();
    }
}
