package io.splashdam.app.elect;

import io.splashdam.app.elect.ElectionReport.PartitionRow;
import io.splashdam.app.layout.ClusterReader;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.shell.Polling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/** Elects leaders for those of the selected partitions that need one. */
final class Election {
    private final ClusterReader cluster;
    private final ElectionType type;
    private final Map<TopicPartition, PartitionState> before;
    private final List<PartitionState> due;
    private final List<Integer> online;

    Election(ClusterReader cluster, ElectionType type, Map<TopicPartition, PartitionState> selected) {
        this.cluster = cluster;
        this.type = type;
        before = selected;
        due = selected.values().stream().filter(this::isDue).toList();
        online = cluster.onlineBrokers();
    }

    private boolean isDue(PartitionState partition) {
        return type == ElectionType.PREFERRED
                ? partition.leader() != partition.preferredLeader()
                : partition.leader() < 0;
    }

    /** Applies the controller's rules to the current state. */
    ElectionReport predict() {
        return ElectionReport.of(
                false, online, before.values(), due.stream().map(this::predict).toList());
    }

    private PartitionRow predict(PartitionState partition) {
        boolean isPreferred = type == ElectionType.PREFERRED;
        Stream<Integer> candidates = isPreferred
                ? Stream.of(partition.preferredLeader()).filter(partition.isr()::contains)
                : partition.replicas().stream();
        String error = isPreferred ? "The preferred leader is not in sync." : "No replica is online.";
        return candidates
                .filter(online::contains)
                .findFirst()
                .map(leader -> PartitionRow.of(partition, leader, null))
                .orElseGet(() -> PartitionRow.of(partition, partition.leader(), error));
    }

    ElectionReport run(Polling polling) {
        Map<TopicPartition, String> errors = new HashMap<>();
        Set<TopicPartition> ids = due.stream().map(PartitionState::id).collect(Collectors.toSet());
        polling.runInBatches(List.copyOf(ids), batch -> errors.putAll(request(batch)));
        Predicate<PartitionState> isPending =
                state -> ids.contains(state.id()) && !errors.containsKey(state.id()) && isDue(state);
        var after = polling.readUntil(
                () -> cluster.partitionsOfTopicsIn(ids),
                states -> states.values().stream().noneMatch(isPending));
        List<PartitionRow> rows = due.stream()
                .map(old ->
                        PartitionRow.of(old, after.getOrDefault(old.id(), old).leader(), errors.get(old.id())))
                .toList();
        return ElectionReport.of(true, online, before.values(), rows);
    }

    private Map<TopicPartition, String> request(List<TopicPartition> partitions) {
        Map<TopicPartition, String> errors = new HashMap<>();
        cluster.await(cluster.admin().electLeaders(type, Set.copyOf(partitions)).partitions(), "electing leaders")
                .forEach((id, result) -> result.filter(failure -> !(failure instanceof ElectionNotNeededException))
                        .ifPresent(failure -> errors.put(id, String.valueOf(failure.getMessage()))));
        return errors;
    }
}
