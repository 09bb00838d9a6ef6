package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.operator.KeyPrefixPartitioner;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Windowed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a repartitioning sends a key to the partition in which its partners of a join are
 * (docs/internals/order.md#where-keys-are).
 *
 * <p>A repartitioning hashes the whole key. It ignores the window if its records are joined with a windowed aggregation,
 * because windows lie in the partition of their plain key.
 */
public final class JoinPlacement {
    private static final Set<OperatorKind> NEW_KEYS =
            Set.of(OperatorKind.SELECT_KEY, OperatorKind.MAP, OperatorKind.FLAT_MAP, OperatorKind.PROCESSOR);

    private final ProcessorTopology topology;
    private final DefaultSerdes serdes;
    private final ToIntFunction<String> partitions;
    private final Map<String, TopologyNode> nodes = new HashMap<>();

    /** The topics with windowed keys that are joined with a windowed aggregation, directly or through each other. */
    private final Set<String> meetingWindows;

    public JoinPlacement(ProcessorTopology topology, DefaultSerdes serdes, ToIntFunction<String> hashedPartitions) {
        this.topology = topology;
        this.serdes = serdes;
        this.partitions = hashedPartitions;
        topology.subTopologies()
                .forEach(subTopology -> subTopology.nodes().forEach(node -> nodes.put(node.name(), node)));
        this.meetingWindows = topicsMeetingWindows();
    }

    /** Throws what {@link #place} would throw for any sink, so that a plan is refused before its tasks are built. */
    public static void check(ProcessorTopology topology, DefaultSerdes serdes, ToIntFunction<String> hashedPartitions) {
        JoinPlacement placement = new JoinPlacement(topology, serdes, hashedPartitions);
        placement.meetingWindows.stream().flatMap(placement::sinksOf).forEach(placement::place);
    }

    /** Returns true if an operator of the DSL has stored records under the keys that reach a sink. */
    boolean hasKeysOfStore(SinkNode sink) {
        return new Upstream(topology)
                .upTo(List.of(sink), node -> NEW_KEYS.stream().anyMatch(kind -> kind.is(node)))
                .anyMatch(node -> node instanceof ProcessorNode processor && processor.mayWrite(processor.stores()));
    }

    /**
     * Returns a sink with the partitioner that its joins need.
     *
     * @throws TopologyException if the keys also reach a store, whose entries and queries rely on the usual hash
     */
    public SinkNode place(SinkNode sink) {
        if (!meetingWindows.contains(sink.topic()) || !isHashed(sink.topic())) {
            return sink;
        }
        int windowBytes = windowBytes(sink.keySerde());
        if (windowBytes == 0) {
            return sink.withPartitioner((RowPartitioner) (topic, row, count) -> {
                expectPlainKey(sink, row);
                return null;
            });
        }
        topology.subTopologies().forEach(subTopology -> expectNoStore(subTopology, sink.topic()));
        return sink.withPartitioner(new KeyPrefixPartitioner(windowBytes));
    }

    boolean meetsWindows(String topic) {
        return meetingWindows.contains(topic);
    }

    @Nullable
    TopologyNode node(String name) {
        return nodes.get(name);
    }

    boolean isHashed(String topic) {
        return partitions.applyAsInt(topic) > 1
                && !hasPartitioner(topic)
                && sinksOf(topic)
                        .allMatch(sink -> !(node(sink.parents().get(0)) instanceof SourceNode source
                                && source.route() instanceof KeyRoute.Sent));
    }

    /** Returns true if a function chooses the partitions. It may, for example, copy a small table to all of them. */
    boolean hasPartitioner(String topic) {
        return sinksOf(topic).anyMatch(sink -> sink.partitioner() instanceof RowPartitioner);
    }

    Stream<SinkNode> sinksOf(String topic) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .filter(sink -> sink.topic().equals(topic));
    }

    private Set<String> topicsMeetingWindows() {
        List<List<String>> topicsByJoin = new ArrayList<>();
        List<String> direct = new ArrayList<>();
        for (Set<String> inputs : topology.joinInputs().values()) {
            // The search ends at an aggregation, because the keys before it have no windows.
            Set<String> before = Reachable.from(inputs, name -> addsWindows(name) ? Stream.empty() : parentsOf(name));
            List<String> topics = before.stream().flatMap(this::topicsOf).toList();
            topicsByJoin.add(topics);
            if (before.stream().anyMatch(this::addsWindows)) {
                direct.addAll(topics);
            }
        }
        return Reachable.from(
                direct,
                topic -> topicsByJoin.stream()
                        .filter(topics -> topics.contains(topic))
                        .flatMap(List::stream));
    }

    /** The stores of a join of two streams have windows too, but keep duplicates. */
    private boolean addsWindows(String name) {
        return nodes.get(name) instanceof ProcessorNode node
                && !node.operator().isCustom()
                && node.mayWrite(node.stores())
                && node.stores().stream()
                        .flatMap(store -> topology.storeSpec(store).stream())
                        .anyMatch(store -> {
                            StoreSerdes ofStore = topology.storeSerdes(store.name());
                            return !ofStore.windows().isEmpty()
                                    && !store.shape().retainsDuplicates()
                                    && windowBytes(ofStore.key()) == 0;
                        });
    }

    /** The serde does not show where the window begins, so the plain key cannot be hashed. */
    private void expectPlainKey(SinkNode sink, Row row) {
        if (row.key().get() instanceof Windowed) {
            throw new OperatorFailure(
                    sink.name(), row.origin(), refusal(sink, "has a serde that is not from WindowedSerdes"));
        }
    }

    private void expectNoStore(SubTopology subTopology, String topic) {
        for (TopologyNode node : subTopology.nodes()) {
            if (node instanceof ProcessorNode processor
                    && processor.mayWrite(subTopology.storesByKey())
                    && Reachable.from(node.parents(), this::parentsOf).stream()
                            .flatMap(this::topicsOf)
                            .anyMatch(topic::equals)) {
                throw refusal(node, "stores these keys");
            }
        }
    }

    private TopologyException refusal(TopologyNode node, String reason) {
        return new TopologyException(
                "New windowed keys are joined with windows, which are partitioned by their plain key."
                        + " The repartitioning cannot ignore the window, because " + topology.nodeLabel(node.name())
                        + " "
                        + reason
                        + ", so most records would miss their partner. Give the repartitioning a StreamPartitioner"
                        + " that hashes only the plain key, with Repartitioned or TableJoined");
    }

    Stream<String> parentsOf(String name) {
        TopologyNode node = nodes.get(name);
        return node == null ? Stream.empty() : node.parents().stream();
    }

    private Stream<String> topicsOf(String name) {
        return nodes.get(name) instanceof SourceNode source ? source.topics().stream() : Stream.empty();
    }

    int windowBytes(@Nullable Serde<?> chosen) {
        Serde<?> serde = serdes.keyOrDefault(chosen);
        return serde == null ? 0 : Codecs.windowBytes(serde);
    }
}
