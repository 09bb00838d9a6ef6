package io.splashdam.connect.pipeline;

import io.splashdam.connect.SourceConnector;
import io.splashdam.connect.runtime.ConnectSettings;
import io.splashdam.streams.kstream.ConnectorRef;
import java.util.List;

/**
 * Creates endpoints through which a topology reads from external systems: {@code builder.stream(Sources.of("lines",
 * FileTail.of(path)), Consumed.with(…))}.
 */
public final class Sources {
    private Sources() {}

    /**
     * Returns an endpoint with the default settings.
     *
     * @param topic links the connector and the topology, and is created if it does not exist. The connector's progress
     *     is stored under its name
     */
    public static ConnectorRef of(String topic, SourceConnector connector) {
        return of(topic, connector, ConnectSettings.defaults());
    }

    /** Returns an endpoint with the given settings. */
    public static ConnectorRef of(String topic, SourceConnector connector, ConnectSettings settings) {
        return new ConnectorDefinition(topic, List.of(topic), connector, null, settings);
    }
}
