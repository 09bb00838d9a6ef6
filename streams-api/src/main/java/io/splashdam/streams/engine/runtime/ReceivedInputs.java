package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects a task to the committed offsets of the inputs that it gets through inserted exchanges
 * (docs/internals/order.md#where-keys-are). Thread-safe.
 */
final class ReceivedInputs {
    private final Task task;
    private final List<String> topics;
    private final Set<TopicPartition> exchanges;
    private final String group;
    private final LogClient logClient;

    // The records before these offsets of the inputs are before these ends of the exchanges.
    private Map<TopicPartition, Long> sent = Map.of();
    private Map<TopicPartition, Long> ends = Map.of();

    ReceivedInputs(Task task, SubTopology subTopology, EngineConfig config, LogClient logClient) {
        this.task = task;
        this.topics = subTopology.receivedTopics();
        this.group = config.applicationId();
        this.logClient = logClient;
        this.exchanges = ownPartitions(subTopology.sources().stream()
                .filter(source -> source.route() instanceof KeyRoute.Received
                        && config.exchange().hasTopics())
                .map(source -> ExchangeMode.physical(group, source.topics().get(0))));
    }

    private Set<TopicPartition> ownPartitions(Stream<String> of) {
        return of.map(topic -> new TopicPartition(topic, task.id().partition())).collect(Collectors.toSet());
    }

    /** Keeps the windows closed that the task has closed while it read these inputs itself. Called by the task's thread. */
    void inheritTimes() {
        Set<TopicPartition> inputs =
                ownPartitions(topics.stream().filter(topic -> task.id().partition() < logClient.partitionCount(topic)));
        logClient.committedMetadata(group, inputs).values().forEach(text -> task.inherit(CommitMetadata.decode(text)));
    }

    /** Returns offsets up to which the task has committed all records with its keys. The lock lets queries share the state. */
    synchronized Map<TopicPartition, Long> reachedOffsets() {
        Map<TopicPartition, Long> committed = logClient.latestCommittedOffsets(group);
        if (isDrained(committed)) {
            Map<TopicPartition, Long> earlier = sent;
            ends = exchanges.isEmpty() ? Map.of() : logClient.logEndOffsets(exchanges);
            sent = committed.entrySet().stream()
                    .filter(each -> topics.contains(each.getKey().topic()) && each.getValue() > 0)
                    .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue() - 1));
            return isDrained(committed) ? sent : earlier;
        }
        return Map.of();
    }

    private boolean isDrained(Map<TopicPartition, Long> committed) {
        return ends.entrySet().stream().allMatch(end -> committed.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }
}
