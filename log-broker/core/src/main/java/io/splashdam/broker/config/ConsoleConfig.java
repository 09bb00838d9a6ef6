package io.splashdam.broker.config;

import org.jspecify.annotations.Nullable;

/**
 * Holds the configuration of the HTTP console, which serves health checks and metrics.
 *
 * @param listen {@code console.listener}; null if there is no console
 * @param maxConnections {@code console.max.connections}
 * @param requestTimeoutMs {@code console.request.timeout.ms}
 * @param maxSeries {@code metrics.max.series}
 */
public record ConsoleConfig(@Nullable Endpoint listen, int maxConnections, long requestTimeoutMs, int maxSeries) {
    /** The limits of a server that an application has opened for itself. */
    public static final ConsoleConfig OF_APPLICATIONS = new ConsoleConfig(null, 256, 30_000, 20_000);

    static ConsoleConfig of(Settings settings) {
        return new ConsoleConfig(
                listen(settings.text(BrokerSettings.CONSOLE_LISTENER)),
                settings.int32(BrokerSettings.CONSOLE_MAX_CONNECTIONS),
                settings.int64(BrokerSettings.CONSOLE_REQUEST_TIMEOUT_MS),
                settings.int32(BrokerSettings.METRICS_MAX_SERIES));
    }

    private static @Nullable Endpoint listen(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        String key = BrokerSettings.CONSOLE_LISTENER.name();
        if (text.contains("://") || text.lastIndexOf(':') < 1) {
            throw new ConfigException(key, text, "expected HOST:PORT, such as 127.0.0.1:9644");
        }
        return Endpoint.parse(key, "HTTP://" + text);
    }
}
