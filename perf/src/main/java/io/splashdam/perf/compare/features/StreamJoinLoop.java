package io.splashdam.perf.compare.features;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.Orders.Invoice;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.perf.compare.features.Orders.Payment;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Joins orders and payments with rising timestamps that are at most a time difference apart. Used once, by one thread. */
final class StreamJoinLoop {
    private final long differenceMs;
    private final boolean isLeft;
    private final LoopOutput out;
    private final Map<String, Recent> byKey = new HashMap<>();
    private final ArrayDeque<Arrival> byTime = new ArrayDeque<>();

    private record Arrival(Message message, Recent recent) {}

    /** Holds the records of a key that can still get a partner. */
    private static final class Recent {
        final String key;
        final ArrayDeque<Order> orders = new ArrayDeque<>(2);
        final ArrayDeque<Payment> payments = new ArrayDeque<>(2);
        long lastPaymentMs;

        Recent(String key) {
            this.key = key;
        }
    }

    /** @param isLeft true if an order without a payment has a result when its window closes */
    StreamJoinLoop(long differenceMs, boolean isLeft, LoopOutput out) {
        this.differenceMs = differenceMs;
        this.isLeft = isLeft;
        this.out = out;
    }

    void run(List<Message> input) {
        for (Message message : input) {
            while (!byTime.isEmpty()
                    && byTime.getFirst().message.timestampMs() + differenceMs < message.timestampMs()) {
                expire(byTime.removeFirst());
            }
            Recent recent = byKey.computeIfAbsent(message.keyText(), Recent::new);
            byTime.add(new Arrival(message, recent));
            join(message, recent);
        }
    }

    private void join(Message message, Recent recent) {
        if (message.topic() == OperatorInput.ORDERS) {
            Order order = message.order();
            recent.orders.add(order);
            for (Payment payment : recent.payments) {
                out.add(message.key(), Orders.INVOICE, Invoice.paid(order, payment));
            }
        } else {
            Payment payment = message.read(Orders.PAYMENT);
            recent.payments.add(payment);
            recent.lastPaymentMs = message.timestampMs();
            for (Order order : recent.orders) {
                out.add(message.key(), Orders.INVOICE, Invoice.paid(order, payment));
            }
        }
    }

    private void expire(Arrival oldest) {
        Recent recent = oldest.recent;
        if (oldest.message.topic() == OperatorInput.ORDERS) {
            Order order = recent.orders.removeFirst();
            if (isLeft && recent.lastPaymentMs + differenceMs < oldest.message.timestampMs()) {
                out.add(oldest.message.key(), Orders.INVOICE, Invoice.unpaid(order));
            }
        } else {
            recent.payments.removeFirst();
        }
        if (recent.orders.isEmpty() && recent.payments.isEmpty()) {
            byKey.remove(recent.key);
        }
    }
}
