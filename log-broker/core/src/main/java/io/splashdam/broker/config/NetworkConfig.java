package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.Settings;
import java.util.List;

/**
 * Holds the configuration of the listeners for Kafka clients and their connections.
 *
 * @param listeners {@code listeners} and {@code advertised.listeners}, in the order of the configuration
 * @param limits the limits of connections and requests, which all listeners share
 * @param sockets the options of the sockets
 */
public record NetworkConfig(List<ListenerConfig> listeners, Limits limits, Sockets sockets) {
    private static final int MAX_THREADS = 8;

    /**
     * Returns the configured listener for an address. If there is none, returns a plaintext listener that advertises
     * the address itself.
     */
    public ListenerConfig listenerAt(String host, int port) {
        for (ListenerConfig listener : listeners) {
            Endpoint bind = listener.bind();
            boolean isSameHost = bind.isEveryAddress() || bind.host().equals(host);
            if (isSameHost && (bind.port() == 0 || bind.port() == port)) {
                return new ListenerConfig(new Endpoint(bind.name(), host, port), listener.advertised());
            }
        }
        return ListenerConfig.plaintext(host, port);
    }

    /**
     * Holds the limits of connections and requests.
     *
     * @param threads {@code num.network.threads}, per listener
     * @param requestMaxBytes {@code socket.request.max.bytes}
     * @param maxConnections {@code max.connections}
     * @param maxConnectionsPerIp {@code max.connections.per.ip}
     * @param idleMs {@code connections.max.idle.ms}; Long.MAX_VALUE means never
     * @param receiveTimeoutMs {@code request.receive.timeout.ms}
     * @param queuedMaxBytes {@code queued.max.request.bytes}
     * @param queuedMaxResponseBytes {@code queued.max.response.bytes}
     * @param connectionQueuedMaxBytes {@code connection.queued.max.request.bytes}
     * @param connectionQueuedMaxRequests {@code connection.queued.max.requests}
     * @param connectionQueuedMaxResponseBytes {@code connection.queued.max.response.bytes}
     * @param drainTimeoutMs {@code listener.drain.timeout.ms}
     */
    public record Limits(
            int threads,
            int requestMaxBytes,
            int maxConnections,
            int maxConnectionsPerIp,
            long idleMs,
            long receiveTimeoutMs,
            long queuedMaxBytes,
            long queuedMaxResponseBytes,
            int connectionQueuedMaxBytes,
            int connectionQueuedMaxRequests,
            int connectionQueuedMaxResponseBytes,
            long drainTimeoutMs) {

        /** Checks that the largest request fits into the limit for queued requests. */
        public Limits {
            if (queuedMaxBytes < requestMaxBytes) {
                throw new ConfigException(
                        "queued.max.request.bytes",
                        String.valueOf(queuedMaxBytes),
                        "expected -1, or at least socket.request.max.bytes, which is " + requestMaxBytes);
            }
        }
    }

    /**
     * Holds the options of the sockets.
     *
     * @param backlog {@code socket.listen.backlog.size}
     * @param sendBufferBytes {@code socket.send.buffer.bytes}; -1 means the default of the operating system
     * @param receiveBufferBytes {@code socket.receive.buffer.bytes}; -1 means the default of the operating system
     */
    public record Sockets(int backlog, int sendBufferBytes, int receiveBufferBytes) {}

    static NetworkConfig of(Settings settings, Listeners listeners, Machine machine) {
        return new NetworkConfig(
                listeners.clients(),
                limits(settings, machine),
                new Sockets(
                        settings.int32(BrokerSettings.SOCKET_BACKLOG),
                        settings.int32(BrokerSettings.SOCKET_SEND_BUFFER),
                        settings.int32(BrokerSettings.SOCKET_RECEIVE_BUFFER)));
    }

    static Limits limits(Settings settings, Machine machine) {
        int threads = settings.int32(BrokerSettings.NETWORK_THREADS);
        int requestMaxBytes = settings.int32(BrokerSettings.SOCKET_REQUEST_MAX_BYTES);
        long idleMs = settings.int64(BrokerSettings.CONNECTIONS_MAX_IDLE_MS);
        long queued = settings.int64(BrokerSettings.QUEUED_MAX_REQUEST_BYTES);
        long queuedResponses = settings.int64(BrokerSettings.QUEUED_MAX_RESPONSE_BYTES);
        return new Limits(
                threads > 0 ? threads : Math.max(1, Math.min(machine.cores() / 2, MAX_THREADS)),
                requestMaxBytes,
                settings.int32(BrokerSettings.MAX_CONNECTIONS),
                settings.int32(BrokerSettings.MAX_CONNECTIONS_PER_IP),
                idleMs < 0 ? Long.MAX_VALUE : Math.max(1, idleMs),
                settings.int64(BrokerSettings.REQUEST_RECEIVE_TIMEOUT_MS),
                queued >= 0 ? queued : Math.max(requestMaxBytes, machine.maxHeapBytes() / 4),
                queuedResponses >= 0 ? queuedResponses : machine.maxHeapBytes() / 5,
                settings.int32(BrokerSettings.CONNECTION_QUEUED_BYTES),
                settings.int32(BrokerSettings.CONNECTION_QUEUED_REQUESTS),
                settings.int32(BrokerSettings.CONNECTION_QUEUED_RESPONSE_BYTES),
                settings.int64(BrokerSettings.LISTENER_DRAIN_TIMEOUT_MS));
    }
}
