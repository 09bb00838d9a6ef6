package io.splashdam.streams.kstream;

/**
 * Identifies a connector that writes or reads a topic of the topology. The topology knows only the names; the program
 * that runs the topology opens the connector. Kafka Streams does not have this type.
 */
public interface ConnectorRef {
    /** Returns the name of the topic, which is also the name of the connector. */
    String topic();

    /** Returns true if the connector writes to the topic, false if it reads from it. */
    boolean isSource();
}
