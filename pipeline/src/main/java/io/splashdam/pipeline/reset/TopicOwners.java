package io.splashdam.pipeline.reset;

import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.topology.CallStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the cluster to find the internal topics of each application. Changes nothing. Used by one thread. */
public final class TopicOwners {
    private final Cluster cluster;
    private final Scope scope;
    private final Journal interrupted;
    private final Set<String> topics;
    private final Set<String> groups;
    private final Map<String, Set<String>> claims = new HashMap<>();

    /** @param interrupted the changes of earlier operations that have not finished */
    public TopicOwners(Cluster cluster, Scope scope, Journal interrupted) {
        this.cluster = cluster;
        this.scope = scope;
        this.interrupted = interrupted;
        this.topics = cluster.topics();
        this.groups = cluster.admin().groups().keySet();
    }

    public InternalTopics internalTopics(ResetStage stage) {
        Set<String> known = new HashSet<>(groups);
        scope.all().stream().filter(other -> other.application() != null).forEach(other -> known.add(other.id()));
        topics.stream()
                .filter(topic -> topic.endsWith(InternalTopics.DEFINITIONS))
                .forEach(topic -> known.add(topic.substring(0, topic.length() - InternalTopics.DEFINITIONS.length())));
        Set<String> candidates = new TreeSet<>(topics);
        // The topics of the pipeline may have names like those of internal topics.
        candidates.removeIf(topic -> scope.isUsed(topic) && !claims(stage.id()).contains(topic));
        boolean hasTopology = namesOfTopology(stage.id()).isPresent();
        return InternalTopics.of(stage.id(), hasTopology, candidates, known, this::claims);
    }

    Optional<Set<String>> namesOfTopology(String id) {
        return scope.all().stream()
                .filter(stage -> stage.id().equals(id))
                .flatMap(stage -> Stream.ofNullable(stage.application()))
                .flatMap(application -> Stream.ofNullable(application.internalTopics()))
                .findFirst();
    }

    /** Returns the internal topics that an application has in its topology, its store definitions or its offsets. */
    Set<String> claims(String id) {
        return claims.computeIfAbsent(id, unused -> {
            Set<String> own = new HashSet<>(interrupted.deleted().getOrDefault(id, Set.of()));
            namesOfTopology(id).ifPresent(own::addAll);
            topics.stream().filter(topic -> CallStore.isChangelog(id, topic)).forEach(own::add);
            if (topics.contains(id + InternalTopics.DEFINITIONS)) {
                own.add(id + InternalTopics.DEFINITIONS);
                // The keys are stores, and repartition topics that were given up.
                for (String key :
                        cluster.values(id + InternalTopics.DEFINITIONS).keySet()) {
                    String name = id + "-" + key;
                    own.addAll(
                            InternalTopics.isRepartition(id, name)
                                    ? List.of(name)
                                    : List.of(
                                            name + InternalTopics.CHANGELOG,
                                            name + "-expiry" + InternalTopics.CHANGELOG));
                }
            }
            own.addAll(own.stream()
                    .filter(topic -> topic.endsWith("-store" + InternalTopics.CHANGELOG))
                    .map(topic -> topic.substring(0, topic.lastIndexOf('-')) + ReplayTarget.TOPIC_SUFFIX)
                    .toList());
            cluster.topicsReadBy(id).stream()
                    .filter(topic -> InternalTopics.isRepartition(id, topic) && !scope.isUsed(topic))
                    .forEach(own::add);
            return own;
        });
    }
}
