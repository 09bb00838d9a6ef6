package io.splashdam.perf.workload;

import io.splashdam.perf.workload.Inputs.InputReceiver;
import io.splashdam.perf.workload.Shop.Customer;
import io.splashdam.perf.workload.Shop.Order;
import io.splashdam.perf.workload.Shop.Sales;
import io.splashdam.perf.workload.Shop.Shipment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Computes the results of the JSON workloads by hand, with their serdes but without a streams library. It reads each
 * input once and writes each final result once, so it is both the reference and the lower bound of their cost.
 */
public final class ShopLoop {
    private static final String TOPIC = "loop";

    private final Deserializer<Order> orderReader = Shop.ORDER.deserializer();
    private final Serializer<Order> orderWriter = Shop.ORDER.serializer();
    private final Deserializer<Customer> customerReader = Shop.CUSTOMER.deserializer();
    private final Serializer<Shipment> shipmentWriter = Shop.SHIPMENT.serializer();
    private final Map<CityWindow, Sales> sales = new HashMap<>();
    private final Map<String, Customer> customers = new HashMap<>();
    private final BiConsumer<byte[], byte[]> results;

    private ShopLoop(BiConsumer<byte[], byte[]> results) {
        this.results = results;
    }

    record CityWindow(String city, long startMs) {
        static CityWindow of(Order order) {
            long atMs = order.at().toEpochMilli();
            return new CityWindow(order.city(), atMs - atMs % Shop.WINDOW_SIZE.toMillis());
        }

        /** Returns the key in the format of Kafka's windowed serdes. */
        byte[] bytes() {
            byte[] name = city.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(name.length + Long.BYTES)
                    .put(name)
                    .putLong(startMs)
                    .array();
        }
    }

    /** Processes the records that {@code input} passes to its argument, and passes on the key and value of each result. */
    public static void run(Workload workload, Consumer<InputReceiver> input, BiConsumer<byte[], byte[]> results) {
        var loop = new ShopLoop(results);
        input.accept(
                switch (workload) {
                    case ORDERS -> loop::aggregate;
                    case ENRICHMENT, FOREIGNKEY ->
                        (topic, timestampMs, key, value) -> loop.enrich(workload, topic, key, value);
                    case CLEANUP -> loop::clean;
                    default -> throw new IllegalArgumentException("Expected a JSON workload, but got " + workload);
                });
        Serializer<Sales> writer = Shop.SALES.serializer();
        loop.sales.forEach((window, sum) -> results.accept(window.bytes(), writer.serialize(TOPIC, sum)));
    }

    private void aggregate(int topic, long timestampMs, byte @Nullable [] key, byte[] value) {
        Order order = orderReader.deserialize(TOPIC, value);
        if (order.hasItems()) {
            sales.compute(CityWindow.of(order), (same, sum) -> (sum == null ? Sales.NONE : sum).plus(order));
        }
    }

    /** All customers are generated before the orders. */
    private void enrich(Workload workload, int topic, byte @Nullable [] key, byte[] value) {
        if (topic == 1) {
            String id = new String(Objects.requireNonNull(key), StandardCharsets.UTF_8);
            customers.put(id, customerReader.deserialize(TOPIC, value));
            return;
        }
        Order order = orderReader.deserialize(TOPIC, value);
        Shipment shipment = Shipment.of(order, Objects.requireNonNull(customers.get(order.customer())));
        byte[] resultKey = workload == Workload.FOREIGNKEY
                ? Objects.requireNonNull(key)
                : order.customer().getBytes(StandardCharsets.UTF_8);
        results.accept(resultKey, shipmentWriter.serialize(TOPIC, shipment));
    }

    private void clean(int topic, long timestampMs, byte @Nullable [] key, byte[] value) {
        Order order = orderReader.deserialize(TOPIC, value);
        if (order.hasItems()) {
            results.accept(Objects.requireNonNull(key), orderWriter.serialize(TOPIC, order.cleaned()));
        }
    }
}
