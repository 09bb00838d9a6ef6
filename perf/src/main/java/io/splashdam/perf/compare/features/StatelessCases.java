package io.splashdam.perf.compare.features;

import static io.splashdam.perf.compare.features.OperatorInput.Shape.ORDERS_ONLY;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.Orders.Item;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Named;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Defines the steps that handle each record by itself. */
final class StatelessCases {
    private StatelessCases() {}

    static OperatorCase filterAndMap() {
        return OperatorCase.ofEvents(
                ORDERS_ONLY,
                in -> in.orders().filter((key, order) -> order.isLarge()).mapValues(Order::normalized),
                (input, out) -> {
                    for (Message message : input) {
                        Order order = message.order();
                        if (order.isLarge()) {
                            out.add(message.key(), Orders.ORDER, order.normalized());
                        }
                    }
                });
    }

    static OperatorCase flatMap() {
        return OperatorCase.ofEvents(
                ORDERS_ONLY, in -> in.orders().flatMapValues(StatelessCases::pieces), (input, out) -> {
                    for (Message message : input) {
                        for (Item piece : pieces(message.order())) {
                            out.add(message.key(), Orders.ITEM, piece);
                        }
                    }
                });
    }

    private static List<Item> pieces(Order order) {
        Item item = order.item();
        return Collections.nCopies(item.quantity(), new Item(item.product(), 1, item.cents() / item.quantity()));
    }

    static OperatorCase splitAndMerge() {
        return OperatorCase.ofEvents(ORDERS_ONLY, in -> normalizeLarge(in.orders()), (input, out) -> {
            for (Message message : input) {
                Order order = message.order();
                out.add(message.key(), Orders.ORDER, order.isLarge() ? order.normalized() : order);
            }
        });
    }

    private static KStream<String, Order> normalizeLarge(KStream<String, Order> orders) {
        Map<String, KStream<String, Order>> branches = orders.split(Named.as("size-"))
                .branch((key, order) -> order.isLarge(), Branched.as("large"))
                .defaultBranch(Branched.as("small"));
        return Objects.requireNonNull(branches.get("size-large"))
                .mapValues(Order::normalized)
                .merge(Objects.requireNonNull(branches.get("size-small")));
    }

    static OperatorCase repartition() {
        return OperatorCase.ofEvents(
                ORDERS_ONLY,
                in -> in.orders().selectKey((key, order) -> order.city()).repartition(),
                (input, out) -> {
                    for (Message message : input) {
                        Order order = message.order();
                        out.add(order.city(), Orders.ORDER, order);
                    }
                });
    }

    static OperatorCase mapAsync() {
        return OperatorCase.ofEvents(
                ORDERS_ONLY, in -> in.orders().mapAsync((key, order, call) -> ask(order)), (input, out) -> {
                    for (Message message : input) {
                        out.add(
                                message.key(),
                                Orders.ORDER,
                                ask(message.order()).join());
                    }
                });
    }

    private static CompletableFuture<Order> ask(Order order) {
        return CompletableFuture.completedFuture(order.normalized());
    }
}
