package io.splashdam.server;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.server.api.ApiRouter;
import io.splashdam.server.net.SharedLimits;
import io.splashdam.server.net.SocketListener;

/**
 * Exports the metrics of one listener: its connections, requests in flight and waiting fetches. Limits are shared by
 * all listeners of a broker, and so are the values that are compared with them.
 *
 * @param name {@code host:port}
 */
record NetMetrics(String name, SocketListener listener, SharedLimits limits, ApiRouter router, int maxFetchSessions)
        implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        page.gauge("kafka_server_socket_server_metrics_connection_count", "Connections of Kafka clients.")
                .add(listener.connectionCount(), "listener", name);
        page.counter(
                        "splashdam_connections_refused_total",
                        "Connections closed immediately because of max.connections or max.connections.per.ip.")
                .add(listener.refusedCount(), "listener", name);
        page.bound("max.connections", limits.connectionCount(), limits.maxConnections(), "listener", name);
        limits.report((bound, used, limit) -> page.bound(bound, used, limit, "listener", name));
        page.bound(
                "max.incremental.fetch.session.cache.slots",
                router.fetchSessionCount(),
                maxFetchSessions,
                "listener",
                name);
        page.gauge(
                        "kafka_server_delayedoperationpurgatory_purgatorysize",
                        "Waiting requests: Produce waits for the disk or the followers, Fetch for records (PurgatorySize).")
                .add(router.waitingFetchCount(), "delayedoperation", "Fetch", "listener", name);
    }
}
