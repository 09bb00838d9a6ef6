package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.graph.WritersFirst;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes from which records reach other nodes, also through repartition topics. Immutable. */
public final class Upstream {
    private final ProcessorTopology topology;
    private final Map<String, TopologyNode> nodes = new LinkedHashMap<>();

    public Upstream(ProcessorTopology topology) {
        this.topology = topology;
        topology.subTopologies()
                .forEach(subTopology -> subTopology.nodes().forEach(node -> nodes.put(node.name(), node)));
    }

    /** Returns a node that a task runs. */
    public TopologyNode node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    /** Returns some nodes, and all nodes before them. */
    public Stream<TopologyNode> of(List<? extends TopologyNode> last) {
        return of(last, this::repartitions);
    }

    /** Returns some nodes, and the nodes before them in the same task. */
    public Stream<TopologyNode> inTask(List<? extends TopologyNode> last) {
        return of(last, (sink, source) -> false);
    }

    /** Returns some nodes, and the nodes before them as far as a boundary, which is left out. */
    public Stream<TopologyNode> upTo(List<? extends TopologyNode> last, Predicate<TopologyNode> isBoundary) {
        return of(last, this::repartitions, isBoundary);
    }

    private Stream<TopologyNode> of(List<? extends TopologyNode> last, BiPredicate<SinkNode, SourceNode> isFollowed) {
        return of(last, isFollowed, node -> false);
    }

    private Stream<TopologyNode> of(
            List<? extends TopologyNode> last,
            BiPredicate<SinkNode, SourceNode> isFollowed,
            Predicate<TopologyNode> isBoundary) {
        Map<String, TopologyNode> found = new LinkedHashMap<>();
        Deque<TopologyNode> open = new ArrayDeque<>(last);
        while (!open.isEmpty()) {
            TopologyNode node = open.remove();
            if (!isBoundary.test(node) && found.put(node.name(), node) == null) {
                node.parents().stream().map(nodes::get).forEach(open::add);
                if (node instanceof SourceNode source) {
                    sinks().filter(sink -> isFollowed.test(sink, source)).forEach(open::add);
                }
            }
        }
        return found.values().stream();
    }

    private Stream<SinkNode> sinks() {
        return topology.subTopologies().stream().flatMap(subTopology -> subTopology.sinks().stream());
    }

    private static boolean feeds(SinkNode sink, SourceNode source) {
        return source.topics().contains(sink.topic());
    }

    private boolean repartitions(SinkNode sink, SourceNode source) {
        return feeds(sink, source) && topology.isRepartition(sink.topic());
    }

    private boolean mayFeed(SinkNode sink, SourceNode source) {
        return sink.topicExtractor() == null
                ? feeds(sink, source)
                : source.topics().stream().noneMatch(topology::isRepartition);
    }

    /** Orders sub-topologies by all topics between them, not only by repartition topics. */
    public List<SubTopology> writersFirst(List<SubTopology> subTopologies) {
        return WritersFirst.order(subTopologies, anyTopic(Upstream::feeds), anyTopic(this::mayFeed));
    }

    private static BiPredicate<SubTopology, SubTopology> anyTopic(BiPredicate<SinkNode, SourceNode> test) {
        return (writer, reader) -> writer.sinks().stream()
                .anyMatch(sink -> reader.sources().stream().anyMatch(source -> test.test(sink, source)));
    }

    /** Returns the names of the nodes that may hold records back on their way to some repartition topics. */
    public List<String> holdersBefore(List<String> topics) {
        return of(sinks().filter(sink -> topics.contains(sink.topic())).toList())
                .filter(node -> hasStore(node, store -> store.release() != StoreSerdes.Release.AT_ONCE))
                .map(TopologyNode::name)
                .toList();
    }

    /**
     * Returns the sources with watermarks before each sub-topology whose time waits for records that other tasks hold until their
     * own time advances.
     *
     * @param isAwaited returns true for a topic whose readers wait for the records that its writers hold
     */
    public List<Set<SourceNode>> sourcesThatMeetBehindHolders(Predicate<String> isAwaited) {
        List<Set<SourceNode>> found = new ArrayList<>();

        for (SubTopology subTopology : topology.subTopologies()) {
            if (!topology.hasWatermarks()
                    || !(waitsForOtherTasks(subTopology) || holdsForOwnTopics(subTopology, isAwaited))) {
                continue;
            }
            List<SubTopology> before = WritersFirst.downstream(
                    subTopology,
                    topology.subTopologies(),
                    (reader, writer) -> anyTopic(this::repartitions).test(writer, reader));
            Set<SourceNode> sources = before.stream()
                    .flatMap(each -> each.sources().stream())
                    .filter(source -> source.watermarks() != null)
                    .collect(Collectors.toSet());
            if (!sources.isEmpty() && !found.contains(sources)) {
                found.add(sources);
            }
        }
        return found;
    }

    private boolean waitsForOtherTasks(SubTopology subTopology) {
        return subTopology.nodes().stream()
                        .anyMatch(node -> hasWindows(node)
                                || (node instanceof ProcessorNode own
                                        && own.operator().isCustom()))
                && of(subTopology.sources())
                        .anyMatch(
                                node -> hasStore(node, store -> store.release() == StoreSerdes.Release.BY_EVENT_TIME));
    }

    private boolean holdsForOwnTopics(SubTopology subTopology, Predicate<String> isAwaited) {
        return of(subTopology.sinks().stream()
                        .filter(sink -> !topology.isRepartition(sink.topic()) && isAwaited.test(sink.topic()))
                        .toList())
                .anyMatch(node -> hasStore(node, store -> store.release() == StoreSerdes.Release.BY_EVENT_TIME));
    }

    /** Returns true if a node has windows or buffers that event time closes. */
    public boolean hasWindows(TopologyNode node) {
        return hasStore(
                node, store -> !store.windows().isEmpty() || store.release() == StoreSerdes.Release.BY_EVENT_TIME);
    }

    /**
     * Returns the names of the delays and retries whose records reach windows, also through named topics of the user.
     *
     * @param leadsToWindows tests whether the records of a sink reach windows of another application
     */
    public List<String> delaysBeforeWindows(Predicate<SinkNode> leadsToWindows) {
        List<TopologyNode> last = nodes.values().stream()
                .filter(node -> node instanceof SinkNode sink ? leadsToWindows.test(sink) : hasWindows(node))
                .toList();
        return delays(of(last, Upstream::feeds));
    }

    private List<String> delays(Stream<TopologyNode> among) {
        return among.filter(node -> hasStore(node, store -> store.release() == StoreSerdes.Release.BY_WALL_CLOCK))
                .map(TopologyNode::name)
                .toList();
    }

    private boolean hasStore(TopologyNode node, Predicate<StoreSerdes> test) {
        return node instanceof ProcessorNode processor
                && processor.stores().stream()
                        .map(topology::storeSerdes)
                        // A join with a stream does not forward the deletions of its table's expired rows.
                        .filter(store -> !processor.operator().joinsWithTable()
                                || store.release() != StoreSerdes.Release.BY_WALL_CLOCK)
                        .anyMatch(test);
    }
}
