package io.splashdam.perf.workload;

import io.splashdam.streams.serde.JsonSerde;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.apache.kafka.common.serialization.Serde;

/** Defines the records of the JSON workloads, and the functions that their topologies and their loops share. */
public final class Shop {
    static final Serde<Order> ORDER = JsonSerde.of(Order.class);
    static final Serde<Sales> SALES = JsonSerde.of(Sales.class);
    static final Serde<Customer> CUSTOMER = JsonSerde.of(Customer.class);
    static final Serde<Shipment> SHIPMENT = JsonSerde.of(Shipment.class);
    static final Duration WINDOW_SIZE = Duration.ofMinutes(5);

    private Shop() {}

    /** An order, which has about 110 bytes as JSON. One in ten is empty. */
    public record Order(String id, String customer, String city, int items, long cents, Instant at) {
        boolean hasItems() {
            return items > 0;
        }

        Order cleaned() {
            return new Order(id, "hidden", city.strip().toUpperCase(Locale.ROOT), items, cents, at);
        }
    }

    /** The orders of one city in one window. */
    public record Sales(long orders, long cents, long maxCents) {
        static final Sales NONE = new Sales(0, 0, 0);

        Sales plus(Order order) {
            return new Sales(orders + 1, cents + order.cents(), Math.max(maxCents, order.cents()));
        }
    }

    /** A row of the table of customers. */
    public record Customer(String name, String street, int discountPercent) {}

    /** An order together with the data of its customer. */
    public record Shipment(String order, String name, String street, String city, long cents, Instant at) {
        static Shipment of(Order order, Customer customer) {
            long cents = order.cents() * (100 - customer.discountPercent()) / 100;
            return new Shipment(order.id(), customer.name(), customer.street(), order.city(), cents, order.at());
        }
    }
}
