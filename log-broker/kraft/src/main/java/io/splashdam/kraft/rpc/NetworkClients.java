package io.splashdam.kraft.rpc;

import io.splashdam.server.login.ClientSecurity;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** Creates Kafka's network client for connections to controllers. */
public final class NetworkClients {
    private static final int MAX_IN_FLIGHT_REQUESTS = 1;
    private static final long RECONNECT_BACKOFF_MS = 20;
    private static final long MAX_RECONNECT_BACKOFF_MS = 200;
    private static final long CONNECT_TIMEOUT_MS = 2_000;

    private NetworkClients() {}

    /** Returns a client that negotiates versions. It keeps idle connections open. */
    public static NetworkClient create(String clientId, int requestTimeoutMs, ClientSecurity security) {
        var channels = new SecuredChannels(security);
        var logs = new DebugOnly();
        var selector = new Selector(
                NetworkReceive.UNLIMITED,
                Selector.NO_IDLE_TIMEOUT_MS,
                new Metrics(),
                Time.SYSTEM,
                clientId,
                Map.of(),
                false,
                channels,
                logs);
        return new NetworkClient(
                selector,
                new ManualMetadataUpdater(),
                clientId,
                MAX_IN_FLIGHT_REQUESTS,
                RECONNECT_BACKOFF_MS,
                MAX_RECONNECT_BACKOFF_MS,
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                requestTimeoutMs,
                CONNECT_TIMEOUT_MS,
                CONNECT_TIMEOUT_MS,
                Time.SYSTEM,
                true,
                new ApiVersions(),
                logs,
                MetadataRecoveryStrategy.NONE,
                BootstrapConfiguration.DISABLED,
                false);
    }

    /** Silences the client unless it is being debugged. It would log several warnings per second while a voter is down. */
    private static final class DebugOnly extends LogContext {
        @Override
        public Logger logger(Class<?> type) {
            Logger logger = super.logger(type);
            return logger.isDebugEnabled() ? logger : NOPLogger.NOP_LOGGER;
        }
    }
}
