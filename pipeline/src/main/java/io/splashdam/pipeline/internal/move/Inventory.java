package io.splashdam.pipeline.internal.move;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.graph.UnknownApplication;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.pause.PausedParts;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.TopicOwners;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the topics of a pipeline. A part that has been removed or renamed counts until a recalculation has forgotten it, because
 * that recalculation needs its progress. Changes nothing. Used by one thread.
 */
final class Inventory {
    private final Cluster cluster;
    private final PartGraph graph;
    private final Set<String> topics = new TreeSet<>();
    private final Set<String> staying;

    /** The applications by their internal topics. */
    private final Map<String, StoredApplication> owners = new HashMap<>();

    private final Set<String> removedKeys;

    /** @param added the further topics that the user has named */
    Inventory(Request request, PipelineRecords records, Set<String> added) {
        this.cluster = request.cluster();
        this.graph = request.graph();
        this.staying = cluster.topics();
        this.removedKeys = new TreeSet<>(records.read().all(Provenance.TYPE).keySet());
        graph.parts().forEach(part -> removedKeys.remove(part.key()));
        for (String topic : added) {
            if (!staying.contains(topic)) {
                throw new PipelineException(
                        PipelineException.Reason.NOT_FOUND,
                        PipelineRemedies.moveTopic(topic) + ": there is no such topic");
            }
        }
        topics.addAll(added);
        topics.addAll(graph.namedTopics());
        graph.parts().forEach(part -> topics.addAll(part.writtenTopics()));
        topics.add(PausedParts.defaultDeadLetterTopic(graph.id()));
        topics.add(graph.id() + CompactedTopic.SENT_SUFFIX);
        graph.plugins().forEach(this::addTopicsOfPlugin);
        addInternalTopics();
        staying.remove(records.topic());
        topics.retainAll(staying);
        staying.removeAll(topics);
    }

    private void addTopicsOfPlugin(PluginDefinition plugin) {
        String workers = PluginDefinition.groupOfWorkers(graph.id());
        staying.stream().filter(topic -> topic.startsWith(workers + "-")).forEach(topics::add);
        // Plugins keep further progress in topics that their settings name, such as the schema history of Debezium.
        plugin.config().forEach((key, value) -> {
            if (key.endsWith(".topic")) {
                topics.add(value);
            }
        });
    }

    private void addInternalTopics() {
        List<Part> applications = new ArrayList<>(graph.parts(Part::isApplication));
        removedApplications()
                .forEach(id -> applications.add(new UnknownApplication(id, Set.of(), Set.of(), Path.of(""))));
        var finder = new TopicOwners(cluster, graph, Journal.empty());
        for (Part part : applications) {
            StoredApplication application = cluster.application(part.id());
            for (String topic : finder.internalTopics(part).own()) {
                // The requests to replay dead letters name a changelog by its id, and apply to no copy of it.
                if (StoredApplication.hasInternalName(part.id(), topic)
                        || StoredApplication.hasFixedName(part.id(), topic)) {
                    owners.put(topic, application);
                } else {
                    staying.remove(topic);
                }
            }
            owners.put(application.stateTopic(), application);
        }
        topics.addAll(owners.keySet());
    }

    /** Returns the topics that are copied. The topic with the pipeline's own records is not among them. */
    Set<String> topics() {
        return topics;
    }

    /** Returns the other topics of the log, except those that Splashdam writes again by itself. */
    List<String> stayingTopics() {
        return staying.stream().filter(topic -> !topic.startsWith("__")).toList();
    }

    /** Returns the application whose internal topic this is. */
    Optional<StoredApplication> ownerOf(String topic) {
        return Optional.ofNullable(owners.get(topic));
    }

    List<String> removedApplications() {
        return removedIds(Part.Kind.APPLICATION);
    }

    List<String> groupsOfRemovedSinks() {
        return removedIds(Part.Kind.SINK).stream()
                .map(name -> graph.id() + "-" + name)
                .toList();
    }

    private List<String> removedIds(Part.Kind kind) {
        return removedKeys.stream()
                .filter(key -> key.startsWith(kind.keyPrefix()))
                .map(key -> key.substring(kind.keyPrefix().length()))
                .toList();
    }
}
