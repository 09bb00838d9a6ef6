package io.splashdam.streams.everywhere;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Holds a broker with the orders, payments and prices of six hours. Each topic is strictly in the order of time. */
final class Shop implements AutoCloseable {
    static final int PARTITIONS = 4;
    static final Serde<Order> ORDER = JsonSerde.of(Order.class);
    static final Serde<Payment> PAYMENT = JsonSerde.of(Payment.class);
    static final Serde<Price> PRICE = JsonSerde.of(Price.class);

    private static final long START_MS = 1_700_000_000_000L;
    private static final int PRODUCTS = 50;
    private static final long PRICE_INTERVAL_MS = 90_000;

    static final List<Order> ORDERS = IntStream.range(0, 24_000)
            .mapToObj(i -> new Order("o" + i, "c" + i * 7 % 200, "p" + i % PRODUCTS, START_MS + 900L * i))
            .toList();

    /** Each order is paid after two seconds. */
    static final List<Payment> PAYMENTS = ORDERS.stream()
            .map(order -> new Payment("pay-" + order.id(), order.customer(), order.timeMs() + 2_000))
            .toList();

    /** All prices change after every 100 orders. */
    static final List<Price> PRICES = IntStream.range(0, 240 * PRODUCTS)
            .mapToObj(i -> new Price(
                    "p" + i % PRODUCTS, i, START_MS - PRODUCTS + i % PRODUCTS + i / PRODUCTS * PRICE_INTERVAL_MS))
            .toList();

    final Splashdam splashdam;
    final String bootstrap;

    record Order(String id, String customer, String product, long timeMs) {}

    record Payment(String id, String customer, long timeMs) {}

    record Price(String product, int cents, long timeMs) {}

    Shop() {
        this(Map.of());
    }

    Shop(Map<String, String> brokerSettings) {
        Map<String, String> settings = new HashMap<>(brokerSettings);
        settings.put("group.initial.rebalance.delay.ms", "200");
        splashdam = Splashdam.inMemory(settings);
        bootstrap = splashdam.listen(0);
        write("orders", PARTITIONS, ORDERS, ORDER, Order::id, Order::timeMs);
        write("payments", PARTITIONS, PAYMENTS, PAYMENT, Payment::id, Payment::timeMs);
        write("prices", PARTITIONS, PRICES, PRICE, Price::product, Price::timeMs);
    }

    /** Returns for each order the price that its product had at its time. */
    static Map<String, String> pricesOf(List<Order> orders) {
        Map<String, Integer> current = new HashMap<>();
        Map<String, String> byOrder = new HashMap<>();
        int next = 0;
        for (Order order : orders) {
            for (; next < PRICES.size() && PRICES.get(next).timeMs() <= order.timeMs(); next++) {
                current.put(PRICES.get(next).product(), PRICES.get(next).cents());
            }
            byOrder.put(order.id(), String.valueOf(current.get(order.product())));
        }
        return byOrder;
    }

    <V> void write(
            String topic,
            int partitions,
            List<V> values,
            Serde<V> serde,
            Function<V, String> key,
            ToLongFunction<V> timeMs) {
        splashdam.client().createTopic(topic, partitions, Map.of("retention.ms", "-1"));
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap), new StringSerializer(), serde.serializer())) {
            for (V value : values) {
                var _ = producer.send(
                        new ProducerRecord<>(topic, null, timeMs.applyAsLong(value), key.apply(value), value));
            }
        }
    }

    /** Returns the committed values of each key of a topic with one partition, combined by a function. */
    Map<String, String> read(String topic, BinaryOperator<String> combine) {
        Map<String, String> values = new HashMap<>();
        var partition = new TopicPartition(topic, 0);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            for (long end = splashdam.client().endOffset(topic, 0); consumer.position(partition) < end; ) {
                consumer.poll(Duration.ofMillis(10)).forEach(each -> values.merge(each.key(), each.value(), combine));
            }
        }
        return values;
    }

    @Override
    public void close() {
        splashdam.close();
    }
}
