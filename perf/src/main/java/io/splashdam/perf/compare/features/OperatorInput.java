package io.splashdam.perf.compare.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.perf.compare.features.Orders.Address;
import io.splashdam.perf.compare.features.Orders.Customer;
import io.splashdam.perf.compare.features.Orders.Item;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.perf.compare.features.Orders.Payment;
import io.splashdam.perf.load.ZipfRanks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.common.serialization.Serde;

/**
 * Generates the input of an operator. The records are 10 ms apart. There is a customer for every 20 records, and their
 * orders follow Zipf's law. One order in four is a new version of a recent one.
 */
final class OperatorInput {
    static final int ORDERS = 0;
    static final int SECOND_TOPIC = 1;

    private static final long START_MS = Instant.parse("2026-03-02T23:50:00Z").toEpochMilli();
    private static final long STEP_MS = 10;
    private static final int RECORDS_PER_CUSTOMER = 20;
    private static final int RECENT_ORDERS = 1_000;
    private static final int CITIES = 100;

    /** Says what the topics contain. The key is the customer, unless it is the id of the order. */
    enum Shape {
        ORDERS_ONLY,
        /** All customers come first, and later one record in 20 changes a customer. */
        WITH_CUSTOMERS,
        /** Like {@link #WITH_CUSTOMERS}, but an order has its id as the key. */
        BY_ID_WITH_CUSTOMERS,
        /** All customers come first, and never change. */
        WITH_FIXED_CUSTOMERS,
        /** Every other record is a payment. */
        WITH_PAYMENTS
    }

    /** A record in one of the two topics. */
    // Messages are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Message(int topic, long timestampMs, byte[] key, byte[] value) {
        String keyText() {
            return new String(key, UTF_8);
        }

        Order order() {
            return read(Orders.ORDER);
        }

        <T> T read(Serde<T> serde) {
            return serde.deserializer().deserialize("", value);
        }
    }

    private final SplittableRandom random = new SplittableRandom(42);
    private final List<Message> messages = new ArrayList<>();
    private final List<Order> recent = new ArrayList<>();
    private final Shape shape;
    private final long customers;
    private final ZipfRanks ranks;

    private OperatorInput(Shape shape, long records) {
        this.shape = shape;
        this.customers = records / RECORDS_PER_CUSTOMER + 1;
        this.ranks = new ZipfRanks(customers, 1);
    }

    static List<Message> generate(Shape shape, long records) {
        var input = new OperatorInput(shape, records);
        for (long index = 0; index < records; index++) {
            input.addNext(index);
        }
        return input.messages;
    }

    private void addNext(long index) {
        boolean hasCustomers = shape != Shape.ORDERS_ONLY && shape != Shape.WITH_PAYMENTS;
        if (hasCustomers && index < customers) {
            addCustomer(index + 1);
        } else if (hasCustomers && shape != Shape.WITH_FIXED_CUSTOMERS && index % RECORDS_PER_CUSTOMER == 0) {
            addCustomer(random.nextLong(customers) + 1);
        } else if (shape == Shape.WITH_PAYMENTS && index % 2 == 1) {
            long customer = ranks.next(random);
            var payment = new Payment("payment-" + index, address(customer), random.nextLong(100_000));
            add(SECOND_TOPIC, name(customer), Orders.PAYMENT, payment);
        } else {
            Order order = nextOrder(index);
            add(ORDERS, shape == Shape.BY_ID_WITH_CUSTOMERS ? order.id() : order.customer(), Orders.ORDER, order);
        }
    }

    private void addCustomer(long number) {
        var customer = new Customer("Customer " + number, address(number), random.nextInt(30));
        add(SECOND_TOPIC, name(number), Orders.CUSTOMER, customer);
    }

    private Order nextOrder(long index) {
        var item = new Item("product-" + random.nextInt(1_000), random.nextInt(1, 6), random.nextLong(100_000));
        Instant placed = Instant.ofEpochMilli(nextTimestampMs());
        if (!recent.isEmpty() && random.nextInt(4) == 0) {
            Order earlier = recent.get(random.nextInt(recent.size()));
            return new Order(earlier.id(), earlier.customer(), earlier.address(), item, placed);
        }
        long customer = ranks.next(random);
        var order = new Order("order-" + index, name(customer), address(customer), item, placed);
        if (recent.size() < RECENT_ORDERS) {
            recent.add(order);
        } else {
            recent.set(random.nextInt(RECENT_ORDERS), order);
        }
        return order;
    }

    private static String name(long customer) {
        return "customer-" + customer;
    }

    private static Address address(long customer) {
        return new Address("Harbour Street " + customer % 1_000, "City " + customer % CITIES);
    }

    private long nextTimestampMs() {
        return START_MS + STEP_MS * messages.size();
    }

    private <T> void add(int topic, String key, Serde<T> serde, T value) {
        messages.add(new Message(
                topic,
                nextTimestampMs(),
                key.getBytes(UTF_8),
                serde.serializer().serialize("", value)));
    }
}
