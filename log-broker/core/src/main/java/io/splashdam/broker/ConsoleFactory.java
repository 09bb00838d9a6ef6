package io.splashdam.broker;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.observe.Metrics;
import java.io.IOException;

/**
 * Opens the HTTP console for health checks and metrics. Loaded with {@link java.util.ServiceLoader}, because the core
 * module contains no network code.
 */
public interface ConsoleFactory {
    /**
     * Opens the console. It responds from now on, even while the broker is still starting.
     *
     * @param config its {@code listen} address must not be null
     * @param users those who may read the metrics
     * @throws IOException if the address cannot be bound. The message is a single line with the address and a remedy.
     */
    ListenerFactory.Listener open(ConsoleConfig config, HttpUsers users, BrokerStatus status, Metrics metrics)
            throws IOException;
}
