package io.splashdam.perf.compare.features;

import static io.splashdam.perf.compare.features.OperatorInput.Shape.ORDERS_ONLY;
import static io.splashdam.perf.compare.features.WindowCases.FIVE_MINUTES;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.perf.compare.features.Orders.Total;
import io.splashdam.perf.compare.features.WindowCases.Totals;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.serde.JsonSerde;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.kafka.common.serialization.Serde;

/** Defines the rankings. */
final class RankingCases {
    private static final int LIMIT = 3;
    private static final Serde<Object> JSON = JsonSerde.of(Object.class);
    private static final Comparator<Order> ORDERS_BY_CENTS = Comparator.comparingLong(Order::cents);
    private static final Comparator<Total> TOTALS_BY_CENTS = Comparator.comparingLong(Total::cents);

    private RankingCases() {}

    static OperatorCase top() {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> in.lastOrders().top(LIMIT, (key, order) -> order.city(), ORDERS_BY_CENTS),
                RankingCases::rankLastOrders);
    }

    private static void rankLastOrders(List<Message> input, LoopOutput out) {
        Comparator<Map.Entry<String, Order>> bestFirst = bestFirst(ORDERS_BY_CENTS);
        Map<String, Map.Entry<String, Order>> rows = new HashMap<>();
        Map<String, TreeSet<Map.Entry<String, Order>>> cities = new HashMap<>();
        for (Message message : input) {
            Map.Entry<String, Order> row = Map.entry(message.keyText(), message.order());
            Map.Entry<String, Order> old = rows.put(row.getKey(), row);
            if (old != null) {
                Objects.requireNonNull(cities.get(old.getValue().city())).remove(old);
            }
            cities.computeIfAbsent(row.getValue().city(), city -> new TreeSet<>(bestFirst))
                    .add(row);
        }
        cities.forEach((city, sorted) -> out.add(city, JSON, top(sorted)));
    }

    static OperatorCase topPerWindow() {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> WindowCases.sum(WindowCases.windowed(in, FIVE_MINUTES, FIVE_MINUTES))
                        .topPerWindow(LIMIT, (customer, total) -> group(customer.key()), TOTALS_BY_CENTS),
                (input, out) -> WindowCases.sumAll(input, FIVE_MINUTES, FIVE_MINUTES, window -> rank(window, out)));
    }

    private static String group(String customer) {
        return customer.substring(customer.length() - 2);
    }

    private static void rank(Totals window, LoopOutput out) {
        Comparator<Map.Entry<String, Total>> bestFirst = bestFirst(TOTALS_BY_CENTS);
        Map<String, TreeSet<Map.Entry<String, Total>>> groups = new HashMap<>();
        for (Map.Entry<String, Total> row : window.byKey().entrySet()) {
            groups.computeIfAbsent(group(row.getKey()), group -> new TreeSet<>(bestFirst))
                    .add(row);
        }
        groups.forEach((group, sorted) -> out.add(LoopOutput.windowed(group, window.startMs()), JSON, top(sorted)));
    }

    private static <V> Comparator<Map.Entry<String, V>> bestFirst(Comparator<V> order) {
        return Map.Entry.<String, V>comparingByValue(order.reversed()).thenComparing(Map.Entry.comparingByKey());
    }

    private static <V> List<Ranked<String, V>> top(TreeSet<Map.Entry<String, V>> sorted) {
        List<Ranked<String, V>> top = new ArrayList<>();
        sorted.stream()
                .limit(LIMIT)
                .forEach(row -> top.add(new Ranked<>(top.size() + 1, row.getKey(), row.getValue())));
        return top;
    }
}
