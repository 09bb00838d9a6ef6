package io.splashdam.perf.compare.features;

import static io.splashdam.perf.compare.features.OperatorInput.Shape.BY_ID_WITH_CUSTOMERS;
import static io.splashdam.perf.compare.features.OperatorInput.Shape.WITH_CUSTOMERS;
import static io.splashdam.perf.compare.features.OperatorInput.Shape.WITH_FIXED_CUSTOMERS;
import static io.splashdam.perf.compare.features.OperatorInput.Shape.WITH_PAYMENTS;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.Orders.Customer;
import io.splashdam.perf.compare.features.Orders.Invoice;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.streams.kstream.JoinWindows;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Defines the joins. */
final class JoinCases {
    private static final Duration DIFFERENCE = Duration.ofSeconds(2);
    private static final JoinWindows WINDOWS = JoinWindows.ofTimeDifferenceWithNoGrace(DIFFERENCE);

    private JoinCases() {}

    static OperatorCase streamAndTable() {
        return OperatorCase.ofEvents(
                WITH_CUSTOMERS, in -> in.orders().join(in.customers(), Invoice::of), JoinCases::lookUp);
    }

    static OperatorCase versionedTable() {
        return OperatorCase.ofEvents(
                WITH_CUSTOMERS, in -> in.orders().join(in.versionedCustomers(), Invoice::of), JoinCases::lookUp);
    }

    static OperatorCase globalTable() {
        return OperatorCase.ofEvents(
                WITH_FIXED_CUSTOMERS,
                in -> in.orders().join(in.globalCustomers(), (key, order) -> key, Invoice::of),
                JoinCases::lookUp);
    }

    private static void lookUp(List<Message> input, LoopOutput out) {
        Map<String, Customer> customers = new HashMap<>();
        for (Message message : input) {
            if (message.topic() == OperatorInput.ORDERS) {
                join(message.key(), message.order(), customers.get(message.keyText()), out);
            } else {
                customers.put(message.keyText(), message.read(Orders.CUSTOMER));
            }
        }
    }

    private static void join(byte[] key, @Nullable Order order, @Nullable Customer customer, LoopOutput out) {
        if (order != null && customer != null) {
            out.add(key, Orders.INVOICE, Invoice.of(order, customer));
        }
    }

    static OperatorCase tables() {
        return OperatorCase.ofTable(
                WITH_CUSTOMERS, in -> in.lastOrders().join(in.customers(), Invoice::of), (input, out) -> {
                    Map<String, Order> orders = new HashMap<>();
                    Map<String, Customer> customers = new HashMap<>();
                    for (Message message : input) {
                        String key = message.keyText();
                        if (message.topic() == OperatorInput.ORDERS) {
                            Order order = message.order();
                            orders.put(key, order);
                            join(message.key(), order, customers.get(key), out);
                        } else {
                            Customer customer = message.read(Orders.CUSTOMER);
                            customers.put(key, customer);
                            join(message.key(), orders.get(key), customer, out);
                        }
                    }
                });
    }

    static OperatorCase foreignKey() {
        return OperatorCase.ofTable(
                BY_ID_WITH_CUSTOMERS,
                in -> in.lastOrders().join(in.customers(), Order::customer, Invoice::of),
                JoinCases::joinByCustomer);
    }

    private static void joinByCustomer(List<Message> input, LoopOutput out) {
        Map<String, Order> orders = new HashMap<>();
        Map<String, Customer> customers = new HashMap<>();
        Map<String, Map<String, Order>> ordersByCustomer = new HashMap<>();
        for (Message message : input) {
            String key = message.keyText();
            if (message.topic() == OperatorInput.ORDERS) {
                Order order = message.order();
                Order old = orders.put(key, order);
                if (old != null && !old.customer().equals(order.customer())) {
                    Objects.requireNonNull(ordersByCustomer.get(old.customer())).remove(key);
                }
                ordersByCustomer
                        .computeIfAbsent(order.customer(), customer -> new HashMap<>())
                        .put(key, order);
                join(message.key(), order, customers.get(order.customer()), out);
            } else {
                Customer customer = message.read(Orders.CUSTOMER);
                customers.put(key, customer);
                ordersByCustomer
                        .getOrDefault(key, Map.of())
                        .forEach((id, order) -> out.add(id, Orders.INVOICE, Invoice.of(order, customer)));
            }
        }
    }

    static OperatorCase streams() {
        return OperatorCase.ofEvents(
                WITH_PAYMENTS,
                in -> in.orders().join(in.payments(), Invoice::paid, WINDOWS),
                (input, out) -> new StreamJoinLoop(DIFFERENCE.toMillis(), false, out).run(input));
    }

    static OperatorCase leftStreams() {
        return OperatorCase.ofEvents(
                WITH_PAYMENTS,
                in -> in.orders()
                        .leftJoin(
                                in.payments(),
                                (order, paid) -> paid == null ? Invoice.unpaid(order) : Invoice.paid(order, paid),
                                WINDOWS),
                (input, out) -> new StreamJoinLoop(DIFFERENCE.toMillis(), true, out).run(input));
    }
}
