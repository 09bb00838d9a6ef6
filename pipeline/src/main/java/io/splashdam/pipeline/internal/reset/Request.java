package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.UnknownApplication;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.task.Withdrawal;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds what every {@link Operation} works with.
 *
 * @param graph the parts, whose inputs include the existing topics that their patterns select
 * @param definition null for an application of which only the id is known
 * @param timeout how long to wait for the sessions of killed instances to expire
 * @param progress receives the lines that report how far state has been copied
 */
public record Request(
        Cluster cluster,
        PartGraph graph,
        @Nullable PipelineDefinition definition,
        Duration timeout,
        Consumer<String> progress) {
    /** Returns a request for a pipeline. */
    public static Request of(
            LogClient log, PipelineDefinition definition, Duration timeout, Consumer<String> progress) {
        Set<String> topics = log.topics();
        PartGraph graph = definition
                .graph()
                .map(part -> part.withMatches(topics.stream()
                        .filter(topic -> !StoredApplication.hasInternalName(part.id(), topic))
                        .collect(Collectors.toSet())));
        return new Request(new Cluster(log), graph, definition, timeout, progress);
    }

    /**
     * Returns a request for an application whose topology is unknown. Its offsets show what it reads.
     *
     * @throws PipelineException if the cluster does not know it
     */
    static Request of(LogClient log, String id, Path stateDirectory, Duration timeout, Consumer<String> progress) {
        Cluster cluster = new Cluster(log);
        Set<String> inputs = new TreeSet<>(cluster.topicsReadBy(id));
        if (inputs.isEmpty()
                && !cluster.application(id).hasRecords()
                && !cluster.admin().groups().containsKey(id)) {
            throw new PipelineException(
                    Reason.NOT_FOUND, "there is no application " + id + "; `splashdam groups --list` shows the ids");
        }
        inputs.removeIf(topic -> StoredApplication.isRepartition(id, topic));
        var application = new UnknownApplication(id, inputs, Set.of(), stateDirectory);
        return new Request(cluster, new PartGraph(id, List.of(application), List.of()), null, timeout, progress);
    }

    /** Returns the graph with the outputs that an application with an unknown topology has announced to its readers. */
    public PartGraph graphWithAnnouncedOutputs() {
        return graph.map(part -> {
            if (!(part instanceof UnknownApplication unknown)) {
                return part;
            }
            Set<String> outputs = TopologyOutline.announcedOutputs(
                            cluster.logClient(), (id, topic) -> id.equals(part.id()))
                    .getOrDefault(part.id(), Set.of());
            return new UnknownApplication(part.id(), part.inputs(), outputs, unknown.stateDirectory());
        });
    }

    /** Returns the id under which the connectors run. */
    public String pipelineId() {
        return graph.id();
    }

    /** Returns the directory in which an application has a subdirectory with its id. */
    Path stateDirectory(Part application) {
        return application instanceof PipelineApplication known
                ? known.outline().stateDirectory(cluster.logClient())
                : ((UnknownApplication) application).stateDirectory();
    }

    /** Returns the consumer groups of the cluster without those of some parts, sorted. */
    public Set<String> groupsBesides(List<Part> parts) {
        Set<String> groups = new TreeSet<>(cluster.admin().groups().keySet());
        parts.forEach(part -> groups.remove(part.group(pipelineId())));
        return groups;
    }

    /** Reads what the rollbacks have withdrawn. */
    public Withdrawal withdrawal() {
        return new Withdrawal(new PipelineRecords(cluster.logClient(), pipelineId()));
    }

    /** Returns the id of the application with this name or id. */
    public String idOf(String name) {
        return definition == null
                ? name
                : graph.applications().get(graph.indexOf(name)).id();
    }
}
