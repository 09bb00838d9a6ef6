package io.splashdam.streams.engine.plan.order;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that get each update of a table, and the sinks that merge these updates again
 * (docs/internals/design/operators.md). Immutable.
 */
public final class TableUpdates {
    private final OrderPlan plan;
    private final Vertex vertex;

    /**
     * Describes a sink that gets exactly one record for each update of a table.
     *
     * @param path the nodes behind {@code toStream}, up to and including the sink
     * @param store the store whose cache would merge the updates if the key stayed the same
     */
    public record MergedSink(SinkNode sink, List<String> path, String store) {}

    TableUpdates(OrderPlan plan, Vertex vertex) {
        this.plan = plan;
        this.vertex = vertex;
    }

    public List<MergedSink> mergedSinks() {
        return vertex.subTopology().sinks().stream()
                .filter(this::mayDelay)
                .flatMap(sink -> merged(sink).stream())
                .toList();
    }

    /** Delayed records must not be overtaken by event time, or by the records of another sink for the same topic. */
    private boolean mayDelay(SinkNode sink) {
        return !plan.needsOrder(vertex.subTopology(), sink.name())
                && !plan.hasPositions(sink.topic())
                && !plan.isBehindHolders(vertex.subTopology().id())
                && !vertex.application().topology().isRepartition(sink.topic())
                && vertex.subTopology().sinks().stream().allMatch(other -> other.topicExtractor() == null)
                && vertex.sinksOf(sink.topic()).count() == 1;
    }

    private Optional<MergedSink> merged(SinkNode sink) {
        List<String> path = new ArrayList<>();
        boolean changesKeys = false;
        TopologyNode node = sink;
        do {
            if (node.parents().size() != 1) {
                return Optional.empty();
            }
            path.add(0, node.name());
            node = parents(node).findFirst().orElseThrow();
            changesKeys |= is(node, OperatorKind.SELECT_KEY, OperatorKind.MAP);
        } while (is(node, OperatorKind.SELECT_KEY, OperatorKind.MAP, OperatorKind.MAP_VALUES, OperatorKind.PASS));
        return changesKeys && is(node, OperatorKind.TO_STREAM)
                ? cacheBefore(node).map(store -> new MergedSink(sink, List.copyOf(path), store))
                : Optional.empty();
    }

    /** Returns a store if all updates that reach a node come from tables with a cache. */
    private Optional<String> cacheBefore(TopologyNode node) {
        List<Optional<String>> stores = parents(node)
                .map(parent -> is(parent, OperatorKind.MAP_VALUES, OperatorKind.PASS, OperatorKind.TABLE_JOIN)
                        ? cacheBefore(parent)
                        : cachedStore(vertex, parent))
                .toList();
        return stores.stream().allMatch(Optional::isPresent) ? stores.get(0) : Optional.empty();
    }

    /** Returns the store of a table that merges its updates unless they are observed. */
    static Optional<String> cachedStore(Vertex vertex, @Nullable TopologyNode node) {
        if (!(node instanceof ProcessorNode table)
                || !(table.operator().kind().isAggregation()
                        || is(table, OperatorKind.TABLE_SOURCE, OperatorKind.DERIVED_TABLE))) {
            return Optional.empty();
        }
        return vertex.subTopology().stores().stream()
                .filter(store ->
                        table.stores().contains(store.name()) && store.shape().kind() != StoreShape.Kind.VERSIONED)
                .map(StoreSpec::name)
                .filter(store ->
                        vertex.application().topology().storeSerdes(store).isCached())
                .findFirst();
    }

    /** Returns true for an aggregation whose updates only go to output topics, so that no watermark can overtake them. */
    public boolean mayCacheWithWatermarks(TopologyNode node) {
        return node instanceof ProcessorNode table
                && table.operator().kind().isAggregation()
                && onlyWritesOutputs(node);
    }

    private boolean onlyWritesOutputs(TopologyNode node) {
        if (node instanceof SinkNode sink) {
            return !plan.hasPositions(sink.topic())
                    && !vertex.application().topology().isRepartition(sink.topic());
        }
        return vertex.subTopology().childrenOf(node.name()).stream()
                .allMatch(child -> !plan.needsOrder(vertex.subTopology(), child.name())
                        && (!(child instanceof ProcessorNode next)
                                || next.stores().isEmpty())
                        && onlyWritesOutputs(child));
    }

    /** Says why a node makes a table forward each update. Returns an empty text for all other nodes. */
    public String describe(TopologyNode node) {
        if (plan.watermarkBoundMs(vertex.subTopology().id()) >= 0) {
            return cachedStore(vertex, node)
                    .filter(store ->
                            !vertex.subTopology().childrenOf(node.name()).isEmpty() && !mayCacheWithWatermarks(node))
                    .map(store -> "forwards each update of " + storeLabel(store)
                            + ", because watermarks must not overtake them")
                    .orElse("");
        }
        boolean hasReaders = node instanceof SinkNode sink
                && plan.hasPositions(sink.topic())
                && !vertex.application().topology().isRepartition(sink.topic());
        List<String> stores = plan.observers().observedTables(vertex, node.name(), hasReaders);
        if (stores.isEmpty()) {
            return "";
        }
        return "needs each update of "
                + stores.stream().map(this::storeLabel).distinct().collect(Collectors.joining(" and "))
                + (hasReaders ? " for the readers of its topic" : "")
                + mergedSinks().stream()
                        .filter(merged -> merged.path.contains(node.name()))
                        .map(merged -> "; the results for topic " + merged.sink.topic() + " are merged again")
                        .collect(Collectors.joining());
    }

    private String storeLabel(String store) {
        String label = vertex.application().topology().storeLabel(store);
        return label.startsWith("of ") ? "the store " + label : "store " + store;
    }

    private Stream<TopologyNode> parents(TopologyNode node) {
        return vertex.subTopology().nodes().stream()
                .filter(each -> node.parents().contains(each.name()));
    }

    private static boolean is(TopologyNode node, OperatorKind... anyOf) {
        return Stream.of(anyOf).anyMatch(kind -> kind.is(node));
    }
}
