package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.definition.PluginDefinition;
import io.splashdam.pipeline.reset.Request;
import io.splashdam.pipeline.reset.ResetStage;
import io.splashdam.pipeline.reset.StageKind;
import io.splashdam.pipeline.task.TopicHistory;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Describes a source, an application or a sink as the program has it now. Immutable.
 *
 * @param name identifies it for the user, such as {@code app.daily}
 * @param application null for a connector
 * @param connector null for an application and for a plugin of Kafka Connect
 */
record Part(
        String name,
        ResetStage stage,
        String fingerprint,
        @Nullable PipelineApplication application,
        @Nullable ConnectorDefinition connector) {
    /** Precedes the target of a sink among its {@link #writes}. No topic has such a name. */
    private static final String TARGET = "target: ";

    /** Returns the parts of a pipeline in the order of its stages. */
    static List<Part> of(Request request, Fingerprints fingerprints) {
        PartGraph parts = Objects.requireNonNull(request.definition()).graph();
        return request.stages().stream()
                .map(stage -> of(stage, parts, fingerprints, request.cluster().logClient()))
                .toList();
    }

    private static Part of(ResetStage stage, PartGraph parts, Fingerprints fingerprints, LogClient logClient) {
        PluginDefinition plugin = stage.plugin();
        if (plugin != null) {
            return new Part(plugin.toString(), stage, fingerprints.of(plugin), null, null);
        }
        if (stage.kind() == StageKind.APPLICATION) {
            PipelineApplication application = parts.applications().get(parts.indexOf(stage.id()));
            return new Part(application.toString(), stage, fingerprints.of(application), application, null);
        }
        ConnectorDefinition connector = parts.connectors().stream()
                .filter(each -> each.name().equals(stage.id()))
                .findAny()
                .orElseThrow();
        return new Part(
                connector.toString(), stage, fingerprints.of(connector), null, withHistory(connector, logClient));
    }

    private static ConnectorDefinition withHistory(ConnectorDefinition connector, LogClient logClient) {
        SourceConnector source = connector.source();
        if (source == null) {
            return connector;
        }
        SourceConnector reading = source.withHistory(new TopicHistory(logClient, connector.topic(), connector.name()));
        return new ConnectorDefinition(connector.name(), connector.topics(), reading, null, connector.settings());
    }

    /** Returns the key of its {@link Provenance}. An application keeps it if it is renamed, but keeps its id. */
    String key() {
        return stage.toString();
    }

    StageKind kind() {
        return stage.kind();
    }

    @Nullable
    SourceConnector source() {
        return connector == null ? null : connector.source();
    }

    @Nullable
    SinkConnector sink() {
        return connector == null ? null : connector.sink();
    }

    /** Returns the topics that it writes, or the target of a sink. */
    Set<String> writes() {
        SinkConnector sink = sink();
        return sink == null ? stage.writes() : Set.of(TARGET + sink.system());
    }

    static boolean isTopic(String written) {
        return !written.startsWith(TARGET);
    }

    /** Returns how a message names an element of {@link #writes}. */
    static String label(String written) {
        return isTopic(written) ? "topic " + written : written.substring(TARGET.length());
    }

    /** Returns the consumer group of an application or a sink. */
    String group(String pipelineId) {
        PluginDefinition plugin = stage.plugin();
        if (plugin != null) {
            return PluginDefinition.groupOfSink(plugin.config());
        }
        return application != null ? stage.id() : pipelineId + "-" + stage.id();
    }

    /** Returns the consumer group of the part with a {@link #key}, which may no longer be in the pipeline. */
    static String groupOf(String key, String pipelineId) {
        String id = idOf(key);
        return kindOf(key) == StageKind.APPLICATION ? id : pipelineId + "-" + id;
    }

    static String idOf(String key) {
        return key.substring(key.indexOf(' ') + 1);
    }

    static StageKind kindOf(String key) {
        return StageKind.valueOf(key.substring(0, key.indexOf(' ')).toUpperCase(Locale.ROOT));
    }

    boolean feeds(Part other) {
        return !Collections.disjoint(stage.writes(), other.stage.reads());
    }

    // A topology has no cheap equality, and the name is unique.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Part part && name.equals(part.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
