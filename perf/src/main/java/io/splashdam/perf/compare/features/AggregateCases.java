package io.splashdam.perf.compare.features;

import static io.splashdam.perf.compare.features.OperatorInput.Shape.ORDERS_ONLY;
import static io.splashdam.perf.compare.features.OperatorInput.Shape.WITH_PAYMENTS;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.perf.compare.features.Orders.Total;
import io.splashdam.streams.KeyValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serdes;

/** Defines the operators that keep one value for each key. */
final class AggregateCases {
    private static final Duration DISTINCT_PERIOD = Duration.ofMinutes(5);

    private AggregateCases() {}

    static OperatorCase count() {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> in.orders()
                        .groupBy((key, order) -> order.item().product())
                        .count(),
                (input, out) -> {
                    Map<String, Long> counts = new HashMap<>();
                    for (Message message : input) {
                        counts.merge(message.order().item().product(), 1L, Long::sum);
                    }
                    counts.forEach((product, count) -> out.add(product, Serdes.Long(), count));
                });
    }

    static OperatorCase reduce() {
        return OperatorCase.ofTable(ORDERS_ONLY, in -> in.orders().groupByKey().reduce(Order::larger), (input, out) -> {
            Map<String, Order> largest = new HashMap<>();
            for (Message message : input) {
                largest.merge(message.keyText(), message.order(), Order::larger);
            }
            largest.forEach((key, order) -> out.add(key, Orders.ORDER, order));
        });
    }

    static OperatorCase aggregate() {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> in.orders().groupByKey().aggregate(() -> Total.NONE, (key, order, sum) -> sum.plus(order)),
                (input, out) -> {
                    Map<String, Total> totals = new HashMap<>();
                    for (Message message : input) {
                        add(totals, message.keyText(), message.order());
                    }
                    totals.forEach((key, total) -> out.add(key, Orders.TOTAL, total));
                });
    }

    static void add(Map<String, Total> totals, String key, Order order) {
        totals.compute(
                key, (same, sum) -> Objects.requireNonNullElse(sum, Total.NONE).plus(order));
    }

    static OperatorCase cogroup() {
        return OperatorCase.ofTable(
                WITH_PAYMENTS,
                in -> in.orders()
                        .groupByKey()
                        .<Total>cogroup((key, order, sum) -> sum.plus(order))
                        .cogroup(in.payments().groupByKey(), (key, payment, sum) -> sum.minus(payment))
                        .aggregate(() -> Total.NONE),
                (input, out) -> {
                    Map<String, Total> totals = new HashMap<>();
                    for (Message message : input) {
                        totals.compute(message.keyText(), (key, stored) -> {
                            Total sum = Objects.requireNonNullElse(stored, Total.NONE);
                            return message.topic() == OperatorInput.ORDERS
                                    ? sum.plus(message.order())
                                    : sum.minus(message.read(Orders.PAYMENT));
                        });
                    }
                    totals.forEach((key, total) -> out.add(key, Orders.TOTAL, total));
                });
    }

    static OperatorCase regroup() {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> in.lastOrders()
                        .groupBy((key, order) -> KeyValue.pair(order.city(), order))
                        .aggregate(
                                () -> Total.NONE,
                                (city, order, sum) -> sum.plus(order),
                                (city, order, sum) -> sum.minus(order)),
                (input, out) -> {
                    Map<String, Order> rows = new HashMap<>();
                    Map<String, Total> totals = new HashMap<>();
                    for (Message message : input) {
                        Order order = message.order();
                        Order old = rows.put(message.keyText(), order);
                        if (old != null) {
                            totals.computeIfPresent(old.city(), (city, sum) -> sum.minus(old));
                        }
                        add(totals, order.city(), order);
                    }
                    totals.forEach((city, total) -> out.add(city, Orders.TOTAL, total));
                });
    }

    static OperatorCase distinct() {
        return OperatorCase.ofEvents(
                ORDERS_ONLY,
                in -> in.orders().deduplicate((key, order) -> order.id(), DISTINCT_PERIOD),
                (input, out) -> {
                    var forwardedMs = new LinkedHashMap<String, Long>();
                    for (Message message : input) {
                        long oldestMs = message.timestampMs() - DISTINCT_PERIOD.toMillis();
                        while (!forwardedMs.isEmpty()
                                && forwardedMs.firstEntry().getValue() < oldestMs) {
                            forwardedMs.pollFirstEntry();
                        }
                        Order order = message.order();
                        if (forwardedMs.putIfAbsent(order.id(), message.timestampMs()) == null) {
                            out.add(message.key(), Orders.ORDER, order);
                        }
                    }
                });
    }
}
