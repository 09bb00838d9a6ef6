package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads the cluster to find the internal topics of each application. Changes nothing. Used by one thread. */
public final class TopicOwners {
    private final Cluster cluster;
    private final PartGraph graph;
    private final Journal interrupted;
    private final Set<String> named;
    private final Set<String> topics;
    private final Set<String> groups;
    private final Map<String, Set<String>> claims = new HashMap<>();

    /** @param interrupted the changes of earlier operations that have not finished */
    public TopicOwners(Cluster cluster, PartGraph graph, Journal interrupted) {
        this.cluster = cluster;
        this.graph = graph;
        this.named = graph.namedTopics();
        this.interrupted = interrupted;
        this.topics = cluster.topics();
        this.groups = cluster.admin().groups().keySet();
    }

    public InternalTopics internalTopics(Part part) {
        Set<String> known = new HashSet<>(groups);
        graph.parts(Part::isApplication).forEach(other -> known.add(other.id()));
        topics.stream()
                .filter(topic -> topic.endsWith(StoredApplication.DEFINITIONS))
                .forEach(topic ->
                        known.add(topic.substring(0, topic.length() - StoredApplication.DEFINITIONS.length())));
        Set<String> candidates = new TreeSet<>(topics);
        // The topics of the pipeline may have names like those of internal topics.
        candidates.removeIf(topic -> named.contains(topic) && !claims(part.id()).contains(topic));
        boolean hasTopology = namesOfTopology(part.id()).isPresent();
        return InternalTopics.of(part.id(), hasTopology, candidates, known, this::claims);
    }

    Optional<Set<String>> namesOfTopology(String id) {
        return graph.applications().stream()
                .filter(application -> application.id().equals(id))
                .findFirst()
                .map(application -> application.outline().internalTopics());
    }

    /** Returns the internal topics that an application has in its topology, its store definitions or its offsets. */
    Set<String> claims(String id) {
        return claims.computeIfAbsent(id, unused -> {
            Set<String> known = new HashSet<>(interrupted.deleted().getOrDefault(id, Set.of()));
            namesOfTopology(id).ifPresent(known::addAll);
            Set<String> own = cluster.application(id).topicsOfStores(topics, known);
            cluster.topicsReadBy(id).stream()
                    .filter(topic -> StoredApplication.isRepartition(id, topic) && !named.contains(topic))
                    .forEach(own::add);
            return own;
        });
    }
}
