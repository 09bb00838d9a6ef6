package io.splashdam.connect.pipeline;

import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.runtime.ConnectSettings;
import io.splashdam.streams.kstream.ConnectorRef;
import java.util.List;

/**
 * Creates endpoints through which a topology writes to external systems: {@code stream.to(Sinks.of("prices",
 * JdbcSink.into(…)), Produced.with(…))}.
 */
public final class Sinks {
    private Sinks() {}

    /**
     * Returns an endpoint with the default settings.
     *
     * @param topic links the topology and the connector, and is created if it does not exist. The connector's progress
     *     is stored under its name
     */
    public static ConnectorRef of(String topic, SinkConnector connector) {
        return of(topic, connector, ConnectSettings.defaults());
    }

    /** Returns an endpoint with the given settings. */
    public static ConnectorRef of(String topic, SinkConnector connector, ConnectSettings settings) {
        return new ConnectorDefinition(topic, List.of(topic), null, connector, settings);
    }
}
