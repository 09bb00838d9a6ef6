package io.splashdam.server.api;

import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.api.request.RequestListener;
import io.splashdam.server.net.Connection;
import io.splashdam.server.wire.RequestHeader;

/**
 * Logs requests that take longer than {@code slow.request.ms}. Thread-safe.
 */
public final class SlowRequestLog implements RequestListener {
    private static final RepeatLog log = RepeatLog.of(SlowRequestLog.class);
    private static final long NS_PER_MS = 1_000_000;

    private final long slowMs;

    /**
     * Creates a listener that logs slow requests.
     *
     * @param slowMs the threshold; time that the client allowed the broker to wait is not counted
     */
    public SlowRequestLog(long slowMs) {
        this.slowMs = slowMs;
    }

    @Override
    public void onReceived(RequestHeader header) {}

    @Override
    public void onError(RequestHeader header, short errorCode) {}

    @Override
    public void onCompleted(RequestHeader header, Connection connection, long tookNs, long wantedWaitMs) {
        long ms = tookNs / NS_PER_MS;
        if (!isSlow(ms, wantedWaitMs, slowMs)) {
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
}
