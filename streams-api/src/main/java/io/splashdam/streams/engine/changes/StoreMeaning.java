package io.splashdam.streams.engine.changes;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.CallSite;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes what the operators around a store contribute to the meaning of its entries: where their keys are, and which
 * results have been emitted.
 *
 * @param writers the nodes that write the store
 * @param readers the joins that only read it
 */
record StoreMeaning(
        ProcessorTopology topology,
        SubTopology subTopology,
        StoreSpec spec,
        List<ProcessorNode> writers,
        List<ProcessorNode> readers,
        @Nullable Serde<?> defaultKeys) {
    /** Returns fields of a {@link StoreDefinition}. Those that do not apply are absent or empty. */
    Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>();
        StoreSerdes serdes = topology.storeSerdes(spec.name());
        if (!subTopology.storesByKey().contains(spec.name())) {
            String placement = placement(writers);
            fields.put(StoreDefinition.PLACEMENT, reachesStoreByKey() ? placement : Placement.PASSING + placement);
        } else if (serdes.isBuffer(spec.shape())) {
            // Its keys are where those of its table or join are.
            fields.put(StoreDefinition.EMIT, isHeldUntilClose() ? StoreDefinition.UNTIL_CLOSE : "by time");
        } else {
            fields.put(StoreDefinition.PLACEMENT, placement(writers));
            fields.put(StoreDefinition.LOOKUPS, placement(readers));
            fields.put(StoreDefinition.EMIT, emitStrategy(serdes));
            fields.putAll(serdes.windows().isEmpty() ? ofEarlierTables() : Map.of());
        }
        if (!serdes.windows().isEmpty() || serdes.release() != StoreSerdes.Release.AT_ONCE) {
            String topics = sources(writers)
                    .flatMap(source -> source.asDeclared().topics().stream())
                    .filter(topology::isRepartition)
                    .sorted()
                    .collect(Collectors.joining(","));
            fields.put(StoreDefinition.REPARTITIONS, topics.isEmpty() ? StoreDefinition.NONE : topics);
        }
        return fields;
    }

    /** Returns the topics from which the task of the store reads its records. */
    Stream<String> topicsOfTask() {
        return sources(writers).flatMap(source -> source.topics().stream());
    }

    private String placement(List<ProcessorNode> nodes) {
        return Placement.of(topology, sources(nodes).map(SourceNode::asDeclared), defaultKeys);
    }

    private Stream<SourceNode> sources(List<ProcessorNode> nodes) {
        return new Upstream(topology)
                .inTask(nodes)
                .filter(SourceNode.class::isInstance)
                .map(SourceNode.class::cast);
    }

    private boolean reachesStoreByKey() {
        List<String> byKey = subTopology.storesByKey();
        List<ProcessorNode> users = processors(subTopology.nodes().stream())
                .filter(node -> node.stores().stream().anyMatch(byKey::contains))
                .toList();
        return new Upstream(topology).inTask(users).anyMatch(writers::contains);
    }

    private boolean isHeldUntilClose() {
        return writers.stream().anyMatch(OperatorKind.SUPPRESS_UNTIL_CLOSE::is);
    }

    private String emitStrategy(StoreSerdes serdes) {
        if (serdes.windows().isEmpty()) {
            return "";
        }
        if (isFinal(serdes)) {
            return StoreDefinition.ON_CLOSE;
        }
        boolean isSuppressed = spec.shape().kind() == StoreShape.Kind.SESSION
                && processors(subTopology.nodes().stream())
                        .filter(OperatorKind.SUPPRESS_UNTIL_CLOSE::is)
                        .anyMatch(node -> tablesBefore(List.of(node)).anyMatch(writers::contains));
        return isSuppressed ? StoreDefinition.UNTIL_CLOSE : "onWindowUpdate";
    }

    private Map<String, String> ofEarlierTables() {
        List<ProcessorNode> before = tablesBefore(writers).toList();
        List<String> joins = before.stream()
                .filter(OperatorKind.TABLE_JOIN::is)
                .flatMap(node -> topology.nodeCallSite(node.name()).stream())
                .distinct()
                .sorted(Comparator.comparingInt(CallSite::number).reversed())
                .map(CallSite::method)
                .toList();
        List<StoreSerdes> windows = before.stream()
                .flatMap(node -> node.stores().stream())
                .map(topology::storeSerdes)
                .filter(store -> !store.windows().isEmpty())
                .toList();
        boolean isFinal = windows.stream().anyMatch(StoreMeaning::isFinal)
                || before.stream().anyMatch(OperatorKind.SUPPRESS_UNTIL_CLOSE::is);
        boolean isAggregate =
                writers.stream().anyMatch(node -> node.operator().kind().isAggregation());
        String results = isFinal ? StoreDefinition.FINAL_RESULTS : "all updates";
        return Map.of(
                StoreDefinition.TABLE_JOINS,
                String.join(",", joins),
                StoreDefinition.WINDOW_RESULTS,
                isAggregate && !windows.isEmpty() ? results : "");
    }

    /** Returns some nodes, and the operators on tables before them. A stream has no rows that could become outdated. */
    private Stream<ProcessorNode> tablesBefore(List<ProcessorNode> last) {
        return processors(new Upstream(topology).upTo(last, OperatorKind.TO_STREAM::is));
    }

    private static boolean isFinal(StoreSerdes windows) {
        return windows.release() == StoreSerdes.Release.BY_EVENT_TIME;
    }

    private static Stream<ProcessorNode> processors(Stream<TopologyNode> nodes) {
        return nodes.filter(ProcessorNode.class::isInstance).map(ProcessorNode.class::cast);
    }
}
