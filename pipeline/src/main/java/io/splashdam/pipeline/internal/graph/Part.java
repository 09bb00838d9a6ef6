package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Describes a source, an application or a sink: a node of a {@link PartGraph}. Immutable.
 *
 * <pre>
 *                       name      toString       id            key                       group
 *   an application      daily     app.daily      shop-daily    application shop-daily    shop-daily
 *   a sink              totals    sink.totals    totals        sink totals               shop-totals
 * </pre>
 */
public sealed interface Part permits PipelineApplication, UnknownApplication, ConnectorDefinition, PluginDefinition {
    /** The kinds of parts, in the order in which a pipeline lists them. A plugin of Kafka Connect is a source or a sink. */
    enum Kind {
        SOURCE,
        APPLICATION,
        SINK;

        /** Returns what precedes the id in the {@link Part#key} of such a part. */
        public String keyPrefix() {
            return name().toLowerCase(Locale.ROOT) + " ";
        }
    }

    Kind kind();

    default boolean isSource() {
        return kind() == Kind.SOURCE;
    }

    default boolean isApplication() {
        return kind() == Kind.APPLICATION;
    }

    default boolean isSink() {
        return kind() == Kind.SINK;
    }

    /** Returns the name that the user has chosen. */
    String name();

    /** Returns the application id, or the name of a connector. The progress of the part is stored under it. */
    default String id() {
        return name();
    }

    /** Returns the key under which a pipeline stores what the results of the part come from. */
    default String key() {
        return kind().keyPrefix() + id();
    }

    /** Returns the consumer group of an application or a sink. */
    default String group(String pipelineId) {
        return isApplication() ? id() : pipelineId + "-" + id();
    }

    /** Returns the topics that the part reads by name, and those that {@link #withMatches} has added. */
    Set<String> inputs();

    /** Returns the inputs without those of global stores. */
    default Set<String> inputsWithOffsets() {
        return inputs();
    }

    /** Returns true if the part reads a topic by a pattern. */
    default boolean matches(String topic) {
        return false;
    }

    /** Returns a copy whose inputs include those of some topics that it {@link #matches}. */
    default Part withMatches(Set<String> topics) {
        return this;
    }

    /** Returns the topics that the part is known to write its results to. */
    Set<String> outputs();

    /** Returns true if the part may also write any other topic, for example because it chooses one for each record. */
    default boolean hasUnknownOutputs() {
        return false;
    }

    /** Returns the dead letter topic, or null if there is none. */
    @Nullable
    String deadLetterTopic();

    /** Returns the outputs, followed by the dead letter topic. */
    default Set<String> writtenTopics() {
        Set<String> topics = new LinkedHashSet<>(outputs());
        Optional.ofNullable(deadLetterTopic()).ifPresent(topics::add);
        return topics;
    }

    /** Returns the connector of a source, or null for any other part and for a plugin. */
    default @Nullable SourceConnector source() {
        return null;
    }

    /** Returns the connector of a sink, or null for any other part and for a plugin. */
    default @Nullable SinkConnector sink() {
        return null;
    }
}
