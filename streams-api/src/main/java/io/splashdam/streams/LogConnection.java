package io.splashdam.streams;

import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.util.Map;

/**
 * Connects applications and connectors to the log on which they run. {@code Embedded.on(splashdam)} returns the
 * connection to a broker in this process. Thread-safe. Applications do not implement this interface, and Kafka Streams
 * does not have it.
 */
public interface LogConnection extends AutoCloseable {
    /**
     * Returns a connection to a cluster of Apache Kafka or Splashdam. The clients are opened when they are first used.
     *
     * @param bootstrap addresses of the cluster in the form {@code host:port}, separated by commas
     * @param clientConfig settings of Kafka's clients
     */
    static LogConnection to(String bootstrap, Map<String, ?> clientConfig) {
        return KafkaCluster.at(bootstrap, clientConfig);
    }

    /** Closes the clients, unless an application still uses them. An embedded broker stays open. */
    @Override
    void close();

    /** Returns the internal side of this object, for Splashdam's own modules. The result is not part of the public API. */
    default <T> T unwrap(Class<T> type) {
        return type.cast(this);
    }
}
