package io.splashdam.broker.console;

import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.config.setting.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * Opens HTTP servers. Loaded with {@link java.util.ServiceLoader}, because the core module contains no network code.
 */
public interface ConsoleFactory {
    /**
     * Opens a server. It responds from now on.
     *
     * @param config contains the limits
     * @throws IOException if the address cannot be bound. The message is a single line with the address and a remedy.
     */
    Server open(InetSocketAddress address, ConsoleConfig config, HttpHandler handler) throws IOException;

    /** Represents an open port. */
    interface Server extends AutoCloseable {
        /** Returns the host as it was configured. */
        String host();

        /** Returns the port that is bound, also if the configured port is 0. */
        int port();

        /** Returns {@code http://HOST:PORT}. */
        default String url() {
            return "http://" + new Endpoint("HTTP", host(), port()).address();
        }

        /** Closes the port and all connections. */
        @Override
        void close();
    }
}
