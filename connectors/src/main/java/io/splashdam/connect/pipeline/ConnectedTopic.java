package io.splashdam.connect.pipeline;

import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.SourceConnector;
import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectSettings;
import io.splashdam.streams.kstream.ConnectorRef;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connector together with the topic that links it to a topology. The connector has the name of the topic. Either
 * {@code source} or {@code sink} is null.
 */
record ConnectedTopic(
        String topic,
        @Nullable SourceConnector source,
        @Nullable SinkConnector sink,
        ConnectSettings settings) implements ConnectorRef {
    @Override
    public boolean isSource() {
        return source != null;
    }

    /** Returns a copy whose source ends when there is no more input. */
    ConnectedTopic once() {
        return new ConnectedTopic(topic, source == null ? null : source.once(), sink, settings);
    }

    void start(ConnectRunner runner) {
        if (source != null) {
            runner.source(topic, topic, source, settings);
        } else if (sink != null) {
            runner.sink(topic, List.of(topic), sink, settings);
        }
    }
}
