package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.TopicDefinition;
import io.splashdam.pipeline.task.Withdrawal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds what every {@link Operation} works with.
 *
 * @param pipelineId the id under which the connectors run
 * @param definition null for an application of which only the id is known
 * @param timeout how long to wait for the sessions of killed instances to expire
 * @param progress receives the lines that report how far state has been copied
 */
public record Request(
        Cluster cluster,
        String pipelineId,
        List<ResetStage> stages,
        @Nullable PipelineDefinition definition,
        Duration timeout,
        Consumer<String> progress) {
    /** Returns the declared topics of the pipeline. */
    List<TopicDefinition> declared() {
        return definition == null ? List.of() : definition.graph().topics();
    }

    /** Returns the outputs that sinks write as tables, and their key fields. */
    public Map<String, List<String>> tables() {
        return definition == null ? Map.of() : ResetStages.tables(definition.graph());
    }

    /** Returns the connector of a sink, or nothing for a plugin of Kafka Connect. */
    public Optional<SinkConnector> sink(String name) {
        return Stream.ofNullable(definition)
                .flatMap(each -> each.graph().connectors().stream())
                .filter(each -> each.name().equals(name))
                .flatMap(each -> Stream.ofNullable(each.sink()))
                .findAny();
    }

    /** Reads what the returns to savepoints have withdrawn. */
    public Withdrawal withdrawal() {
        return new Withdrawal(cluster.logClient(), pipelineId);
    }

    /** Returns the id of the application with this name or id. */
    public String idOf(String name) {
        if (definition == null) {
            return name;
        }
        PartGraph parts = definition.graph();
        return parts.applications().get(parts.indexOf(name)).config().applicationId();
    }
}
