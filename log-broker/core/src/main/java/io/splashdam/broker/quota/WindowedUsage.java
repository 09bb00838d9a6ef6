package io.splashdam.broker.quota;

import io.splashdam.broker.config.QuotaConfig;
import java.util.ArrayDeque;
import java.util.Deque;

/** Measures a rate over the last windows, as Kafka does. A client that was idle may use the quota of all windows but one at once. */
final class WindowedUsage implements Usage {
    private final QuotaConfig config;
    private final Deque<Window> windows = new ArrayDeque<>();

    private static final class Window {
        private final long startMs;
        private long lastMs;
        private double amount;

        Window(long startMs) {
            this.startMs = startMs;
        }
    }

    WindowedUsage(QuotaConfig config) {
        this.config = config;
    }

    @Override
    public int add(double amount, double limitPerSecond, long nowMs) {
        if (windows.isEmpty() || nowMs - windows.getLast().startMs >= config.windowMs()) {
            windows.add(new Window(nowMs));
        }
        windows.getLast().amount += amount;
        windows.getLast().lastMs = nowMs;
        double neededMs = total(nowMs) * 1000 / limitPerSecond;
        long elapsedMs = nowMs - windows.getFirst().startMs;
        long measuredMs =
                Math.max(elapsedMs, (config.windows() - 1) * config.windowMs() + elapsedMs % config.windowMs());
        return (int) Math.max(0, Math.rint(neededMs - measuredMs));
    }

    @Override
    public boolean isEmpty(long nowMs) {
        return total(nowMs) <= 0;
    }

    private double total(long nowMs) {
        while (!windows.isEmpty() && nowMs - windows.getFirst().lastMs >= config.windows() * config.windowMs()) {
            windows.removeFirst();
        }
        double total = 0;
        for (Window window : windows) {
            total += window.amount;
        }
        return total;
    }
}
