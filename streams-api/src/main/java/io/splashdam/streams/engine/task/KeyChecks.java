package io.splashdam.streams.engine.task;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.operator.foreignkey.ForeignKeyNodes;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.task.PartitionCheck.Repartitioning;
import io.splashdam.streams.engine.topology.Copartition;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Chooses each {@link PartitionCheck} of a task (docs/internals/order.md#where-keys-are). The inputs of a join that keep the
 * partitioning of their producers are checked against the hash of a repartitioning.
 */
final class KeyChecks {
    private final ProcessorTopology topology;
    private final DefaultSerdes serdes;
    private final String applicationId;
    private final ToIntFunction<String> partitions;
    private final JoinPlacement placement;
    private final List<Copartition> copartitions;

    /** The joins, and all nodes before them. */
    private final Set<String> leadingToJoins;

    KeyChecks(ProcessorTopology topology, TaskBuilder.Environment environment, JoinPlacement placement) {
        this.topology = topology;
        this.serdes = environment.serdes();
        this.applicationId = environment.applicationId();
        this.partitions = environment.hashedPartitions();
        this.placement = placement;
        this.copartitions = topology.copartitions();
        List<String> joins = new ArrayList<>(topology.joinInputs().keySet());
        topology.joinInputs().values().forEach(joins::addAll);
        this.leadingToJoins = Reachable.from(joins, placement::parentsOf);
    }

    /**
     * Returns the checks for the records that a node receives from a parent. Records are checked where they are first
     * stored, held or looked up, so that a filter can remove others before.
     */
    List<PartitionCheck> checks(String parent, TopologyNode child) {
        if (!keepsRecords(child.name())) {
            return List.of();
        }
        List<PartitionCheck> checks = new ArrayList<>();
        if (leadingToJoins.contains(child.name())) {
            for (SourceNode source : sourcesBefore(parent, this::keepsRecords)) {
                source.topics().stream()
                        .filter(topic -> source.route() instanceof KeyRoute.Direct && !topology.isRepartition(topic))
                        .forEach(topic -> checkOfJoins(source, topic).ifPresent(checks::add));
                source.topics().stream()
                        .filter(placement::isHashed)
                        .forEach(topic -> checkOfSerdes(source, topic).ifPresent(checks::add));
            }
        }
        return checks;
    }

    private List<SourceNode> sourcesBefore(String node, Predicate<String> endsSearch) {
        return Reachable.from(List.of(node), each -> endsSearch.test(each) ? Stream.empty() : placement.parentsOf(each))
                .stream()
                .map(placement::node)
                .filter(SourceNode.class::isInstance)
                .map(SourceNode.class::cast)
                .toList();
    }

    private boolean keepsRecords(String name) {
        return placement.node(name) instanceof ProcessorNode node
                && (!node.stores().isEmpty() || node.operator().isAsynchronous());
    }

    private Optional<PartitionCheck> checkOfJoins(SourceNode source, String topic) {
        boolean ignoresWindow = placement.meetsWindows(topic);
        if (placement.hasPartitioner(topic) || (ignoresWindow && placement.windowBytes(source.keySerde()) == 0)) {
            return Optional.empty();
        }
        return partnersOf(topic).stream()
                .filter(placement::isHashed)
                .flatMap(placement::sinksOf)
                .findFirst()
                .map(sink -> withRepartitioning(topic, sink, PartitionCheck.OTHER_PRODUCER));
    }

    /** Two repartitionings place a key alike only if their serdes write the same bytes. */
    private Optional<PartitionCheck> checkOfSerdes(SourceNode source, String topic) {
        return partnersOf(topic).stream()
                .filter(placement::isHashed)
                .flatMap(placement::sinksOf)
                .filter(sink ->
                        !Codecs.isSame(serdes.keyOrDefault(sink.keySerde()), serdes.keyOrDefault(source.keySerde())))
                .findFirst()
                .map(sink -> withRepartitioning(topic, sink, PartitionCheck.OTHER_SERDE));
    }

    /**
     * Returns the topics that must have a key in the same partition as this topic. The responses of a foreign-key join
     * return to the partition of their left row, so they stand for that table.
     */
    private List<String> partnersOf(String topic) {
        return Reachable.from(
                        List.of(topic),
                        each -> each.equals(topic) || hasResponses(each)
                                ? joinsOf(each).flatMap(join -> join.topics().stream())
                                : Stream.empty())
                .stream()
                .filter(each -> !each.equals(topic) && !hasResponses(each))
                .toList();
    }

    /** Names a join of a topic, preferably one with this partner. */
    private String joinBetween(String topic, String partner) {
        return joinsOf(topic)
                .max(Comparator.comparing(join -> join.topics().contains(partner)))
                .orElseThrow()
                .operator();
    }

    private PartitionCheck withRepartitioning(String topic, SinkNode sink, String remedy) {
        var other = new Repartitioning(
                Codecs.forTopic(keySerde(sink, sink.keySerde()), topology.logTopic(applicationId, sink.topic())),
                placement.meetsWindows(sink.topic()) ? placement.windowBytes(sink.keySerde()) : 0,
                partitions.applyAsInt(sink.topic()));
        return new PartitionCheck.WithRepartitioning(
                topology.logTopic(applicationId, topic),
                placement.meetsWindows(topic),
                joinBetween(topic, sink.topic()),
                other,
                remedy);
    }

    /** Returns the keys of a source whose topic is the changelog of a table, if the table may write other bytes. */
    Optional<InputKeys> restoredKeys(SubTopology subTopology, String node) {
        for (StoreSpec store : subTopology.stores()) {
            String topic = store.sourceTopic();
            if (topic != null
                    && placement.node(node) instanceof SourceNode source
                    && source.topics().contains(topic)) {
                Codec<?> reader = Codecs.forTopic(keySerde(source, source.keySerde()), topic);
                return Codecs.isStandard(reader)
                        ? Optional.empty()
                        : Optional.of(storedKeys(source, topic, store.name()));
            }
        }
        return Optional.empty();
    }

    private InputKeys storedKeys(SourceNode source, String topic, String store) {
        Serde<?> serde = keySerde(source, topology.storeSerdes(store).key());
        String changelog = topology.storeTopic(applicationId, store);
        return new InputKeys(topic, Codecs.forStore(serde, changelog));
    }

    private Serde<?> keySerde(TopologyNode node, @Nullable Serde<?> chosen) {
        return serdes.key(RequiredSerdes.user(topology, node.name()), chosen);
    }

    private boolean hasResponses(String topic) {
        return placement.sinksOf(topic).anyMatch(sink -> ForeignKeyNodes.TO_LEFT_ROW.equals(sink.partitioner()));
    }

    private Stream<Copartition> joinsOf(String topic) {
        return copartitions.stream().filter(join -> join.topics().contains(topic));
    }
}
