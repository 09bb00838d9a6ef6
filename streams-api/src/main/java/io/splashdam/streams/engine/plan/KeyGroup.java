package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;

/**
 * Holds sub-topologies that must have the same number of tasks, and the same partitioning. Immutable.
 *
 * @param meetings the sets of sources whose equal keys meet in the stores and joins of the DSL
 */
record KeyGroup(
        ProcessorTopology topology, Layout layout, List<SubTopology> subTopologies, List<Set<SourceNode>> meetings) {
    /** Returns the groups that have stores by key. */
    static List<KeyGroup> of(ProcessorTopology topology, Layout layout) {
        KeyGroup all = new KeyGroup(topology, layout, topology.subTopologies(), List.of());
        List<Set<SourceNode>> meetings = connected(Stream.concat(
                all.storesOfDsl().map(all::sourcesOf),
                topology.joinInputs().values().stream()
                        .map(inputs -> all.sourcesBefore(node -> inputs.contains(node.name())))));
        return connected(Stream.concat(
                        meetings.stream(), all.subTopologies.stream().map(SubTopology::sources)))
                .stream()
                .map(sources -> new KeyGroup(
                        topology,
                        layout,
                        all.subTopologies.stream()
                                .filter(subTopology -> sources.containsAll(subTopology.sources()))
                                .toList(),
                        meetings.stream().filter(sources::containsAll).toList()))
                .filter(group -> group.stores().findAny().isPresent())
                .toList();
    }

    private static List<Set<SourceNode>> connected(Stream<? extends Collection<SourceNode>> sets) {
        List<Set<SourceNode>> found = new ArrayList<>();
        sets.forEach(next -> {
            Set<SourceNode> union = new HashSet<>(next);
            found.stream().filter(each -> !Collections.disjoint(each, next)).forEach(union::addAll);
            found.removeIf(union::containsAll);
            found.add(union);
        });
        return found;
    }

    Stream<SourceNode> sources() {
        return subTopologies.stream().flatMap(subTopology -> subTopology.sources().stream());
    }

    /** Returns the sources that read no repartition topic. */
    Stream<SourceNode> inputs() {
        return sources().filter(source -> source.topics().stream().noneMatch(topology::isRepartition));
    }

    Stream<String> topics() {
        return sources().flatMap(source -> source.topics().stream());
    }

    /** Returns true if the program has a {@code StreamPartitioner}, or has declared that it relies on the producers. */
    boolean hasOwnPlacement(KeyFacts facts) {
        return topics().anyMatch(facts::hasPartitioner)
                || sources()
                        .anyMatch(source -> source.route() == KeyRoute.Direct.DECLARED
                                || sinksBefore(source).anyMatch(SinkNode::hasOwnPartitioner));
    }

    boolean isKeyed(SourceNode source) {
        return meetings.stream().anyMatch(meeting -> meeting.contains(source));
    }

    Stream<StoreSpec> stores() {
        return subTopologies.stream()
                .flatMap(subTopology -> subTopology.storesByKey().stream())
                .distinct()
                .flatMap(name -> topology.storeSpec(name).stream());
    }

    private Stream<StoreSpec> storesOfDsl() {
        return stores().filter(store -> isDeclaredKeyed(store)
                || users(store).anyMatch(node -> !node.operator().isCustom()));
    }

    Stream<StoreSpec> storesOfProcessors() {
        return stores().filter(store -> !isDeclaredKeyed(store)
                && users(store).allMatch(node -> node.operator().isCustom()));
    }

    /** Returns true for the store of a processor that has been rescaled, and is since placed like those of the DSL. */
    boolean isDeclaredKeyed(StoreSpec store) {
        return !layout.get(Layout.KEYED + store.storedName()).isEmpty();
    }

    /** Returns the stores whose keys are those of their records, possibly with a window. */
    Stream<StoreSpec> storesWithRecordKeys() {
        return stores().filter(store -> !topology.storeSerdes(store.name()).isBuffer(store.shape())
                && !(store.type() instanceof StoreType.Companion)
                && users(store)
                        .map(node -> node.operator().kind())
                        .anyMatch(kind -> kind.isAggregation()
                                || isDeclaredKeyed(store)
                                || kind == OperatorKind.DEDUPLICATE
                                || kind == OperatorKind.TIMERS
                                || kind == OperatorKind.TABLE_SOURCE
                                || kind == OperatorKind.DERIVED_TABLE
                                || (kind == OperatorKind.STREAM_JOIN
                                        && store.shape().retainsDuplicates())));
    }

    Stream<ProcessorNode> users(StoreSpec store) {
        return nodes().flatMap(node ->
                node instanceof ProcessorNode user && user.stores().contains(store.name())
                        ? Stream.of(user)
                        : Stream.empty());
    }

    List<SourceNode> sourcesOf(StoreSpec store) {
        return sourcesBefore(users(store).toList()::contains);
    }

    List<SourceNode> sourcesBefore(Predicate<TopologyNode> isLast) {
        List<TopologyNode> before =
                new Upstream(topology).inTask(nodes().filter(isLast).toList()).toList();
        return sources().filter(before::contains).toList();
    }

    private Stream<TopologyNode> nodes() {
        return subTopologies.stream().flatMap(subTopology -> subTopology.nodes().stream());
    }

    Stream<SinkNode> sinksBefore(SourceNode source) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .filter(sink -> source.topics().contains(sink.topic()));
    }

    /** Returns the hash for the keys of a source: that of a repartitioning which they meet, or else that of their first store. */
    KeyRoute.Hash hash(SourceNode source, String applicationId, int tasks) {
        Set<SourceNode> meeting = meetings.stream()
                .filter(each -> each.contains(source))
                .findFirst()
                .orElse(Set.of());
        List<StoreSpec> stores = storesWithRecordKeys()
                .filter(store -> meeting.containsAll(sourcesOf(store)))
                .toList();
        Optional<StoreSpec> windows = stores.stream()
                .filter(store -> !topology.storeSerdes(store.name()).windows().isEmpty()
                        && !store.shape().retainsDuplicates())
                .findFirst();
        return sources()
                .filter(meeting::contains)
                .flatMap(this::sinksBefore)
                .filter(sink -> topology.isRepartition(sink.topic()) && !(sink.partitioner() instanceof RowPartitioner))
                .findFirst()
                .map(sink -> new KeyRoute.Hash(
                        sink.keySerde(),
                        topology.logTopic(applicationId, sink.topic()),
                        windows.isPresent() || sink.partitioner() != null,
                        tasks))
                .or(() -> windows.or(() -> stores.stream().findFirst()).map(store -> {
                    Serde<?> keys = topology.storeSerdes(store.name()).key();
                    return new KeyRoute.Hash(
                            keys,
                            EngineConfig.changelogTopic(applicationId, store.storedName()),
                            windows.isPresent() || keys == null || Codecs.windowBytes(keys) > 0,
                            tasks);
                }))
                .orElse(new KeyRoute.Hash(null, "", false, tasks));
    }
}
