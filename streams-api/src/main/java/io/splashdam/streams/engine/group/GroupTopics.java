package io.splashdam.streams.engine.group;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.log.RepartitionTopics;
import io.splashdam.streams.engine.plan.ChangelogSettings;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.SubTopologyTopics;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.Copartition;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes the topics of a topology exactly as Kafka Streams does. The coordinator accepts a member only if its
 * description equals that of the group, so that this decides whether both libraries can be in one group.
 */
public final class GroupTopics {
    private final ProcessorTopology topology;
    private final AppSettings config;
    private final long additionalRetentionMs;

    private GroupTopics(ProcessorTopology topology, AppSettings config, long additionalRetentionMs) {
        this.topology = topology;
        this.config = config;
        this.additionalRetentionMs = additionalRetentionMs;
    }

    public static List<SubTopologyTopics> of(
            ProcessorTopology topology, AppSettings config, long additionalRetentionMs) {
        return topology.subTopologies().stream()
                .map(new GroupTopics(topology, config, additionalRetentionMs)::of)
                .toList();
    }

    private SubTopologyTopics of(SubTopology subTopology) {
        Set<String> read = subTopology.sources().stream()
                .flatMap(source -> source.topics().stream())
                .collect(Collectors.toSet());
        return new SubTopologyTopics(
                subTopology.id(),
                read.stream().filter(topic -> !topology.isRepartition(topic)).collect(Collectors.toSet()),
                subTopology.sinks().stream()
                        .map(SinkNode::topic)
                        .filter(topology::isRepartition)
                        .map(this::inLog)
                        .collect(Collectors.toSet()),
                topology.repartitions().stream()
                        .filter(each -> read.contains(each.topic()))
                        .map(this::repartition)
                        .toList(),
                subTopology.stores().stream()
                        .filter(StoreSpec::isLogged)
                        .map(this::changelog)
                        .toList(),
                copartitioned(read));
    }

    private SubTopologyTopics.Internal repartition(Repartition repartition) {
        Map<String, String> settings = new HashMap<>(RepartitionTopics.SETTINGS);
        settings.putAll(config.topicSettings());
        return new SubTopologyTopics.Internal(inLog(repartition.topic()), repartition.partitions(), settings);
    }

    private SubTopologyTopics.Internal changelog(StoreSpec store) {
        Map<String, String> settings = ChangelogSettings.of(store, additionalRetentionMs, config.topicSettings());
        return new SubTopologyTopics.Internal(EngineConfig.changelogTopic(config.applicationId(), store), 0, settings);
    }

    /** Groups that share a topic are merged. Hash sets give the topics the order that they have in Kafka Streams. */
    private Set<Set<String>> copartitioned(Set<String> read) {
        List<Set<String>> groups = new ArrayList<>();
        for (Copartition copartition : topology.copartitions()) {
            List<String> topics = copartition.topics().stream()
                    .filter(read::contains)
                    .map(this::inLog)
                    .toList();
            List<Set<String>> overlapping = groups.stream()
                    .filter(group -> !Collections.disjoint(group, topics))
                    .toList();
            groups.removeAll(overlapping);
            Set<String> merged = new HashSet<>();
            overlapping.forEach(merged::addAll);
            merged.addAll(topics);
            if (!merged.isEmpty()) {
                groups.add(merged);
            }
        }
        return new HashSet<>(groups);
    }

    private String inLog(String topic) {
        return ExchangeMode.TOPIC.topic(topology, config.applicationId(), topic);
    }
}
