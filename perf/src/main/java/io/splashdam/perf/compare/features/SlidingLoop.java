package io.splashdam.perf.compare.features;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.perf.compare.features.Orders.Total;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sums up orders with rising timestamps in the sliding windows of KIP-450. Like the operator, it can only add an order to
 * a total, and cannot subtract one. Used once, by one thread.
 */
final class SlidingLoop {
    private final long differenceMs;
    private final LoopOutput out;

    /** The keys with an open window, in the order of their latest orders. */
    private final LinkedHashMap<String, Windows> open = new LinkedHashMap<>();

    private static final class Window {
        final long startMs;
        Total total;

        Window(long startMs, Total total) {
            this.startMs = startMs;
            this.total = total;
        }
    }

    private static final class Windows {
        /** The windows that begin just after an order. Only these can get further orders. */
        final ArrayDeque<Window> right = new ArrayDeque<>();

        /** The total of the orders that the window before the next order contains. */
        Total before = Total.NONE;

        long latestMs;
    }

    SlidingLoop(long differenceMs, LoopOutput out) {
        this.differenceMs = differenceMs;
        this.out = out;
    }

    void run(List<Message> input) {
        for (Message message : input) {
            long timeMs = message.timestampMs();
            while (!open.isEmpty() && open.firstEntry().getValue().latestMs + differenceMs < timeMs) {
                Map.Entry<String, Windows> idle = open.pollFirstEntry();
                close(idle.getKey(), idle.getValue(), Long.MAX_VALUE);
            }
            add(message.keyText(), message.order(), timeMs);
        }
        open.forEach((key, windows) -> close(key, windows, Long.MAX_VALUE));
    }

    private void add(String key, Order order, long timeMs) {
        Windows windows = open.get(key);
        if (windows == null) {
            windows = new Windows();
        } else {
            windows.right.add(new Window(windows.latestMs + 1, Total.NONE));
            close(key, windows, timeMs);
        }
        for (Window window : windows.right) {
            window.total = window.total.plus(order);
        }
        windows.before = windows.before.plus(order);
        windows.latestMs = timeMs;
        open.putLast(key, windows);
        out.add(LoopOutput.windowed(key, timeMs - differenceMs), Orders.TOTAL, windows.before);
    }

    /** Writes the windows that end before a time. The last of them has exactly the orders that still count then. */
    private void close(String key, Windows windows, long timeMs) {
        while (!windows.right.isEmpty() && windows.right.getFirst().startMs + differenceMs < timeMs) {
            Window closed = windows.right.removeFirst();
            windows.before = closed.total;
            out.add(LoopOutput.windowed(key, closed.startMs), Orders.TOTAL, closed.total);
        }
    }
}
