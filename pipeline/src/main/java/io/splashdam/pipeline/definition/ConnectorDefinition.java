package io.splashdam.pipeline.definition;

import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes a connector of a pipeline. Either {@code source} or {@code sink} is null.
 *
 * @param name the name under which the progress is stored
 * @param topics the topic that a source writes, or the topics that a sink reads
 */
public record ConnectorDefinition(
        String name,
        List<String> topics,
        @Nullable SourceConnector source,
        @Nullable SinkConnector sink,
        ConnectSettings settings) {
    /** Throws an {@link IllegalArgumentException} if a source has the settings of a sink. */
    public ConnectorDefinition {
        if (source != null && (settings.keyClass() != null || settings.valueClass() != null)) {
            throw new IllegalArgumentException((settings.keyClass() != null ? "key.class" : "value.class")
                    + " is a setting of sinks; name the classes where the topic is read");
        }
    }

    /** Returns the topic of a source. */
    public String topic() {
        return topics.get(0);
    }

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

    ConnectorDefinition asTable() {
        return new ConnectorDefinition(
                name, topics, Objects.requireNonNull(source).asTable(), sink, settings);
    }

    /** Returns {@code source.NAME} or {@code sink.NAME}. */
    @Override
    public String toString() {
        return (isSource() ? "source." : "sink.") + name;
    }
}
