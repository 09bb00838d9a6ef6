package io.splashdam.broker;

import io.splashdam.broker.config.ListenerConfig;
import java.io.IOException;

/**
 * Opens listeners for Kafka clients. Loaded with {@link java.util.ServiceLoader}, because the core module contains no
 * network code.
 */
public interface ListenerFactory {
    /**
     * Opens a listener and returns once it accepts connections. A broker uses one factory for all its listeners,
     * because they share connection and memory limits.
     *
     * @throws IOException if the address cannot be bound. The message is a single line with the address and a remedy.
     */
    Listener listen(Broker broker, ListenerConfig listener) throws IOException;

    /** Represents an open port. */
    interface Listener extends AutoCloseable {
        /** Returns the host that the port is bound to. */
        String host();

        /** Returns the port that is bound, also if the configured port is 0. */
        int port();

        /**
         * Stops accepting connections, waits for a limited time until pending responses are sent, and closes all
         * connections. Further calls have no effect.
         */
        @Override
        void close();

        /** Closes all connections at once, without sending the pending responses. */
        void abort();
    }
}
