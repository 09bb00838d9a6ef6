package io.splashdam.server.api;

import io.splashdam.broker.observe.EventLine;
import io.splashdam.server.net.Connection;
import io.splashdam.server.wire.RequestHeader;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs requests that take longer than {@code slow.request.ms}, at most a fixed number of lines a second. Thread-safe.
 */
public final class SlowRequestLog implements RequestListener {
    private static final Logger log = LoggerFactory.getLogger(SlowRequestLog.class);
    private static final int LINES_PER_SECOND = 10;
    private static final long NS_PER_MS = 1_000_000;
    private static final long NS_PER_SECOND = 1_000_000_000;

    private final long slowMs;
    private final LongSupplier nanoClock;
    private final AtomicLong second = new AtomicLong();
    private final AtomicInteger lines = new AtomicInteger();

    /**
     * Creates a listener that logs slow requests.
     *
     * @param slowMs the threshold; time that the client allowed the broker to wait is not counted
     * @param nanoClock returns the time in nanoseconds, like {@link System#nanoTime}
     */
    public SlowRequestLog(long slowMs, LongSupplier nanoClock) {
        this.slowMs = slowMs;
        this.nanoClock = nanoClock;
    }

    @Override
    public void onReceived(RequestHeader header) {}

    @Override
    public void onError(RequestHeader header, short errorCode) {}

    @Override
    public void onCompleted(RequestHeader header, Connection connection, long tookNs, long wantedWaitMs) {
        long ms = tookNs / NS_PER_MS;
        if (!isSlow(ms, wantedWaitMs, slowMs) || isTooMuch()) {
            return;
        }
        log.warn(EventLine.of("request.slow")
                .with("request", header.apiName())
                .with("version", header.version())
                .with("client", String.valueOf(header.clientId()))
                .with("peer", connection.peer())
                .with("ms", ms)
                .with("slow.request.ms", slowMs)
                .toString());
    }

    static boolean isSlow(long tookMs, long wantedWaitMs, long slowMs) {
        return tookMs >= slowMs && tookMs - slowMs >= wantedWaitMs;
    }

    private boolean isTooMuch() {
        long now = nanoClock.getAsLong() / NS_PER_SECOND;
        if (second.getAndSet(now) != now) {
            lines.set(0);
        }
        return lines.getAndIncrement() >= LINES_PER_SECOND;
    }
}
