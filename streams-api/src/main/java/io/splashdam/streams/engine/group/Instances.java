package io.splashdam.streams.engine.group;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.KeyQueryMetadata;
import io.splashdam.streams.StreamsMetadata;
import io.splashdam.streams.engine.log.HostTasks;
import io.splashdam.streams.engine.log.KafkaPartitions;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.state.HostInfo;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Describes the assignment of tasks to instances with the metadata types of Kafka Streams. Immutable. */
public record Instances(ProcessorTopology topology, GroupLayout layout, List<HostTasks> hosts) {
    public List<StreamsMetadata> all() {
        return hosts.stream().map(this::of).toList();
    }

    /** Returns the instances that have an active or standby partition of a store. All instances have a global store. */
    public List<StreamsMetadata> having(String store) {
        return all().stream()
                .filter(host -> host.stateStoreNames().contains(store)
                        || host.standbyStateStoreNames().contains(store))
                .toList();
    }

    private StreamsMetadata of(HostTasks host) {
        return new InstanceDescription(
                info(host.server()),
                stores(owner -> owner.isGlobal() || has(host.active(), owner.of())),
                inputs(host.active()),
                inputs(host.standby()),
                stores(owner -> !owner.isGlobal() && has(host.standby(), owner.of())));
    }

    static HostInfo info(String server) {
        return Objects.requireNonNullElse(HostInfo.buildFromEndpoint(server), HostInfo.unavailable());
    }

    private record StoreOwner(SubTopology of, boolean isGlobal) {}

    private Set<String> stores(Predicate<StoreOwner> wanted) {
        Set<String> names = new HashSet<>();
        topology.globals().stream()
                .map(subTopology -> new StoreOwner(subTopology, true))
                .filter(wanted)
                .forEach(owner -> add(owner, names));
        topology.subTopologies().stream()
                .map(subTopology -> new StoreOwner(subTopology, false))
                .filter(wanted)
                .forEach(owner -> add(owner, names));
        return names;
    }

    private static void add(StoreOwner owner, Set<String> names) {
        owner.of().stores().stream().map(StoreSpec::name).forEach(names::add);
    }

    private static boolean has(Set<TaskId> tasks, SubTopology subTopology) {
        return tasks.stream().anyMatch(task -> task.subtopology() == subTopology.id());
    }

    private Set<TopicPartition> inputs(Set<TaskId> tasks) {
        return tasks.stream()
                .map(layout::inputs)
                .flatMap(Collection::stream)
                .map(KafkaPartitions::of)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the instances that have a key, or null if there is no such store.
     *
     * @param partition returns the partition of the key for a number of partitions
     * @param ownServer the address of this instance, which has every key of a global store
     */
    public @Nullable KeyQueryMetadata ofKey(String store, IntUnaryOperator partition, String ownServer) {
        SubTopology subTopology = subTopologyOf(store);
        if (subTopology == null) {
            return stores(StoreOwner::isGlobal).contains(store)
                    ? new KeyQueryMetadata(info(ownServer), Set.of(), -1)
                    : null;
        }
        int count = partitions(subTopology);
        return count == 0
                ? KeyQueryMetadata.NOT_AVAILABLE
                : of(new TaskId(subTopology.id(), partition.applyAsInt(count)));
    }

    private @Nullable SubTopology subTopologyOf(String store) {
        return topology.subTopologies().stream()
                .filter(subTopology -> subTopology.stores().stream()
                        .anyMatch(each -> each.name().equals(store)))
                .findFirst()
                .orElse(null);
    }

    private int partitions(SubTopology subTopology) {
        return (int) layout.tasks().stream()
                .filter(task -> task.subtopology() == subTopology.id())
                .count();
    }

    private KeyQueryMetadata of(TaskId task) {
        return new KeyQueryMetadata(
                hosts.stream()
                        .filter(host -> host.active().contains(task))
                        .map(host -> info(host.server()))
                        .findFirst()
                        .orElse(HostInfo.unavailable()),
                hosts.stream()
                        .filter(host -> host.standby().contains(task))
                        .map(host -> info(host.server()))
                        .collect(Collectors.toSet()),
                task.partition());
    }
}
