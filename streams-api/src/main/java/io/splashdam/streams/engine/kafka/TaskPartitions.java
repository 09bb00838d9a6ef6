package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.assignment.GroupState;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.TaskInfo;
import io.splashdam.streams.processor.assignment.TaskTopicPartition;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the partitions of the tasks during one rebalance. Requests are sent only when a result is needed. */
final class TaskPartitions {
    private static final Logger log = LoggerFactory.getLogger(TaskPartitions.class);

    private final KafkaCluster cluster;
    private final String applicationId;
    private final GroupLayout layout;
    private final Map<String, List<TopicPartitionInfo>> topics = new HashMap<>();
    private @Nullable Map<TaskId, Long> ends;

    TaskPartitions(KafkaCluster cluster, String applicationId, GroupLayout layout) {
        this.applicationId = applicationId;
        this.cluster = cluster;
        this.layout = layout;
    }

    Map<TaskId, TaskInfo> tasks() {
        Map<TaskId, TaskInfo> tasks = new TreeMap<>();
        for (TaskId task : layout.tasks()) {
            List<TopicPartition> inputs = layout.inputs(task);
            List<TopicPartition> changelogs = layout.changelogs(task);
            Set<TaskTopicPartition> partitions = Stream.concat(inputs.stream(), changelogs.stream())
                    .distinct()
                    .map(each -> new GroupState.Partition(
                            KafkaOffsets.toKafka(each), inputs.contains(each), changelogs.contains(each), this::racks))
                    .collect(Collectors.toUnmodifiableSet());
            tasks.put(task, new GroupState.Task(task, layout.stores(task), partitions));
        }
        return Collections.unmodifiableMap(tasks);
    }

    private Optional<Set<String>> racks(org.apache.kafka.common.TopicPartition partition) {
        return describe(partition.topic()).stream()
                .filter(each -> each.partition() == partition.partition())
                .filter(each -> each.replicas().stream().allMatch(Node::hasRack))
                .findFirst()
                .map(each -> each.replicas().stream().map(Node::rack).collect(Collectors.toSet()));
    }

    /** Returns the sum of the changelogs' end offsets for each stateful task. Empty if the brokers do not tell them. */
    Map<TaskId, Long> changelogEnds() {
        if (ends == null) {
            try {
                ends = fetchEnds();
            } catch (LogAccessFailure e) {
                log.warn("Tasks are assigned without their lags: {}", e.getMessage());
                ends = Map.of();
            }
        }
        return ends;
    }

    private Map<TaskId, Long> fetchEnds() {
        // A changelog that has not been created yet is empty.
        Set<TopicPartition> existing = layout.stateful().stream()
                .flatMap(task -> layout.changelogs(task).stream())
                .filter(changelog ->
                        changelog.partition() < describe(changelog.topic()).size())
                .collect(Collectors.toSet());
        Map<TopicPartition, Long> offsets =
                new HashMap<>(existing.isEmpty() ? Map.of() : cluster.logEndOffsets(existing));
        if (existing.stream().anyMatch(changelog -> layout.reader(changelog) != null)) {
            // A store that is restored from its source topic ends at the committed offset.
            Map<TopicPartition, Long> committed = cluster.latestCommittedOffsets(applicationId);
            offsets.replaceAll(
                    (changelog, end) -> layout.reader(changelog) == null ? end : committed.getOrDefault(changelog, 0L));
        }
        Map<TaskId, Long> sums = new TreeMap<>();
        for (TaskId task : layout.stateful()) {
            sums.put(
                    task,
                    layout.changelogs(task).stream()
                            .mapToLong(changelog -> offsets.getOrDefault(changelog, 0L))
                            .sum());
        }
        return sums;
    }

    private List<TopicPartitionInfo> describe(String topic) {
        return topics.computeIfAbsent(topic, cluster::partitions);
    }
}
