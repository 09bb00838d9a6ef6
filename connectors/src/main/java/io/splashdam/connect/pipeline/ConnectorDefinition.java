package io.splashdam.connect.pipeline;

import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.SourceConnector;
import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectSettings;
import io.splashdam.streams.kstream.ConnectorRef;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes a connector of a pipeline. Either {@code source} or {@code sink} is null.
 *
 * @param name the name under which the progress is stored. A connector that a topology declares has that of its topic
 * @param topics the topic that a source writes, or the topics that a sink reads
 */
public record ConnectorDefinition(
        String name,
        List<String> topics,
        @Nullable SourceConnector source,
        @Nullable SinkConnector sink,
        ConnectSettings settings)
        implements ConnectorRef {
    @Override
    public String topic() {
        return topics.get(0);
    }

    @Override
    public boolean isSource() {
        return source != null;
    }

    /** Returns the type of the connector with its file, table or host. It contains no credentials. */
    public String system() {
        return source != null ? source.system() : Objects.requireNonNull(sink).system();
    }

    /** Returns a copy whose source ends when there is no more input. */
    ConnectorDefinition once() {
        try {
            return new ConnectorDefinition(name, topics, source == null ? null : source.once(), sink, settings);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(this + ": " + e.getMessage(), e);
        }
    }

    void start(ConnectRunner runner) {
        if (source != null) {
            runner.source(name, topic(), source, settings);
        } else if (sink != null) {
            runner.sink(name, topics, sink, settings);
        }
    }

    /** Returns {@code source.NAME} or {@code sink.NAME}. */
    @Override
    public String toString() {
        return (isSource() ? "source." : "sink.") + name;
    }
}
