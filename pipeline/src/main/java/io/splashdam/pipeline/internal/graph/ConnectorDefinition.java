package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
        ConnectSettings settings)
        implements Part {
    /** Throws an {@link IllegalArgumentException} if a source has the settings of a sink, or the reverse. */
    public ConnectorDefinition {
        if (source != null && (settings.keyClass() != null || settings.valueClass() != null)) {
            throw new IllegalArgumentException((settings.keyClass() != null ? "key.class" : "value.class")
                    + " is a setting of sinks; name the classes where the topic is read");
        }
        if (sink != null && settings.isOnce()) {
            throw new IllegalArgumentException("once is a setting of sources");
        }
    }

    /** Returns the topic of a source. */
    public String topic() {
        return topics.get(0);
    }

    @Override
    public Kind kind() {
        return source != null ? Kind.SOURCE : Kind.SINK;
    }

    @Override
    public Set<String> inputs() {
        return isSource() ? Set.of() : new LinkedHashSet<>(topics);
    }

    @Override
    public Set<String> outputs() {
        return isSource() ? Set.of(topic()) : Set.of();
    }

    @Override
    public @Nullable String deadLetterTopic() {
        return settings.deadLetterTopic();
    }

    /** Returns the type of the connector with its file, table or host. It contains no credentials. */
    public String system() {
        return source != null ? source.system() : Objects.requireNonNull(sink).system();
    }

    // The connector of a user can be mutable, and the name is unique in a pipeline.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConnectorDefinition connector && name.equals(connector.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    /** Returns a copy whose source ends when there is no more input. */
    public ConnectorDefinition once() {
        return source == null
                ? this
                : new ConnectorDefinition(name, topics, source, null, settings.with(Map.of("once", "true")));
    }

    /** Returns true for a source with this trait. */
    public boolean has(SourceConnector.Trait trait) {
        return source != null && source.traits().contains(trait);
    }

    /** Returns {@code source.NAME} or {@code sink.NAME}. */
    @Override
    public String toString() {
        return (isSource() ? "source." : "sink.") + name;
    }
}
