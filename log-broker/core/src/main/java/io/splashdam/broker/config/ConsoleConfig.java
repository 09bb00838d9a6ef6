package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the configuration of the HTTP console, which serves health checks and metrics.
 *
 * @param listen {@code console.listener}; null if there is no console
 * @param isAuto true if the user has not chosen the address, so that a free port may replace the one of {@code listen}
 * @param maxConnections {@code console.max.connections}
 * @param requestTimeoutMs {@code console.request.timeout.ms}
 * @param maxSeries {@code metrics.max.series}
 * @param hostNames {@code console.host.names}
 */
public record ConsoleConfig(
        @Nullable Endpoint listen,
        boolean isAuto,
        int maxConnections,
        long requestTimeoutMs,
        int maxSeries,
        List<String> hostNames) {
    /** The port that {@code console.listener=auto} tries first. */
    public static final int DEFAULT_PORT = 9644;

    /** The limits of a server that an application has opened for itself. */
    public static final ConsoleConfig OF_APPLICATIONS = new ConsoleConfig(null, false, 256, 30_000, 20_000, List.of());

    static ConsoleConfig of(Settings settings) {
        return new ConsoleConfig(
                        null,
                        false,
                        settings.int32(BrokerSettings.CONSOLE_MAX_CONNECTIONS),
                        settings.int64(BrokerSettings.CONSOLE_REQUEST_TIMEOUT_MS),
                        settings.int32(BrokerSettings.METRICS_MAX_SERIES),
                        settings.list(BrokerSettings.CONSOLE_HOST_NAMES))
                .withListener(settings.text(BrokerSettings.CONSOLE_LISTENER));
    }

    /** Returns a copy with another value of {@code console.listener}. Throws a {@link ConfigException} if it is invalid. */
    public ConsoleConfig withListener(@Nullable String text) {
        boolean auto = "auto".equals(text);
        return new ConsoleConfig(
                endpoint(
                        BrokerSettings.CONSOLE_LISTENER,
                        auto ? "127.0.0.1:" + DEFAULT_PORT : text,
                        "auto, off or HOST:PORT, such as 127.0.0.1:9644"),
                auto,
                maxConnections,
                requestTimeoutMs,
                maxSeries,
                hostNames);
    }

    /** Returns the address of an HTTP port, or null if the port is off. */
    static @Nullable Endpoint endpoint(Setting setting, @Nullable String text, String expected) {
        if (text == null || text.isEmpty() || text.equals("off")) {
            return null;
        }
        String key = setting.name();
        if (text.contains("://") || !text.contains(":")) {
            throw new ConfigException(key, text, "expected " + expected);
        }
        return Endpoint.parse(key, "HTTP://" + text);
    }
}
