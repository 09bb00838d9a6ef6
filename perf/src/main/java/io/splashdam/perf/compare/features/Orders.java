package io.splashdam.perf.compare.features;

import io.splashdam.streams.serde.JsonSerde;
import java.time.Instant;
import java.util.Locale;
import org.apache.kafka.common.serialization.Serde;

/** Defines the records of the operators' inputs, and the functions that topologies and loops share. */
public final class Orders {
    static final Serde<Order> ORDER = JsonSerde.of(Order.class);
    static final Serde<Customer> CUSTOMER = JsonSerde.of(Customer.class);
    static final Serde<Payment> PAYMENT = JsonSerde.of(Payment.class);
    static final Serde<Item> ITEM = JsonSerde.of(Item.class);
    static final Serde<Total> TOTAL = JsonSerde.of(Total.class);
    static final Serde<Invoice> INVOICE = JsonSerde.of(Invoice.class);

    private Orders() {}

    /** An order, which has about 200 bytes as JSON. */
    public record Order(String id, String customer, Address address, Item item, Instant placed) {
        long cents() {
            return item.cents();
        }

        String city() {
            return address.city();
        }

        boolean isLarge() {
            return item.quantity() > 2;
        }

        Order normalized() {
            var normal = new Address(address.street(), address.city().toUpperCase(Locale.ROOT));
            return new Order(id, customer, normal, item, placed);
        }

        Order larger(Order other) {
            return other.cents() > cents() ? other : this;
        }
    }

    /** A part of an order or a customer. */
    public record Address(String street, String city) {}

    /** A part of an order. */
    public record Item(String product, int quantity, long cents) {}

    /** A row of the table of customers. */
    public record Customer(String name, Address address, int discountPercent) {}

    /** An event of a second stream. */
    public record Payment(String id, Address billed, long cents) {}

    /** The result of an aggregation. */
    public record Total(long orders, long cents) {
        static final Total NONE = new Total(0, 0);

        Total plus(Order order) {
            return new Total(orders + 1, cents + order.cents());
        }

        Total plus(Total other) {
            return new Total(orders + other.orders, cents + other.cents);
        }

        Total minus(Order order) {
            return new Total(orders - 1, cents - order.cents());
        }

        Total minus(Payment payment) {
            return new Total(orders, cents - payment.cents());
        }
    }

    /** The result of a join. */
    public record Invoice(String order, String partner, Address address, long cents) {
        static Invoice of(Order order, Customer customer) {
            long cents = order.cents() * (100 - customer.discountPercent()) / 100;
            return new Invoice(order.id(), customer.name(), customer.address(), cents);
        }

        static Invoice paid(Order order, Payment payment) {
            return new Invoice(order.id(), payment.id(), payment.billed(), order.cents() - payment.cents());
        }

        static Invoice unpaid(Order order) {
            return new Invoice(order.id(), "", order.address(), order.cents());
        }
    }
}
