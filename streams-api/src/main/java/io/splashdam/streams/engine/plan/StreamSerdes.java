package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Finds serdes for the stream that a node forwards, so that it can pass an exchange. A default serde counts only where the
 * program itself applies it to these keys or values. Immutable.
 */
final class StreamSerdes {
    private static final Set<OperatorKind> WITH_SAME_VALUES = EnumSet.of(
            OperatorKind.PASS,
            OperatorKind.FILTER,
            OperatorKind.DEDUPLICATE,
            OperatorKind.BRANCH,
            OperatorKind.TO_STREAM,
            OperatorKind.TABLE_SOURCE);

    private final ProcessorTopology topology;
    private final Upstream graph;

    /** @param serde null for the default of the application */
    record Known(@Nullable Serde<?> serde) {}

    StreamSerdes(ProcessorTopology topology) {
        this.topology = topology;
        this.graph = new Upstream(topology);
    }

    /** Returns true if a node forwards plain records, and treats all its children alike. */
    boolean isStream(TopologyNode node) {
        if (!(node instanceof ProcessorNode processor)) {
            return node instanceof SourceNode source && source.topics().stream().noneMatch(topology::hasChangeValues);
        }
        return switch (processor.operator().kind()) {
            case FILTER, DEDUPLICATE, FLAT_MAP_VALUES, TO_STREAM, ASYNC, STREAM_TABLE_JOIN -> true;
            // These also pass the changes of tables.
            case PASS, MAP_VALUES ->
                parents(node)
                        .allMatch(parent -> isStream(parent)
                                || Stream.of(OperatorKind.BRANCH, OperatorKind.STREAM_JOIN, OperatorKind.DELAY)
                                        .anyMatch(kind -> kind.is(parent)));
            default -> false;
        };
    }

    /** Returns the serde of the keys, if these are still those of the task's sources. Windows are not hashed as a whole. */
    Optional<Known> keys(TopologyNode node) {
        if (node instanceof SourceNode source) {
            Serde<?> serde = source.keySerde();
            return serde != null && Codecs.windowBytes(serde) > 0 ? Optional.empty() : Optional.of(new Known(serde));
        }
        ProcessorNode processor = (ProcessorNode) node;
        return switch (processor.operator().kind()) {
            case SELECT_KEY, MAP, FLAT_MAP, REGROUP, PROCESSOR -> Optional.empty();
            case AGGREGATE, TOP_N, TIMERS ->
                ownStore(processor).filter(store -> store.windows().isEmpty()).map(store -> new Known(store.key()));
            default -> ofParents(node, this::keys);
        };
    }

    /** Returns the serde that has read the values, or else one that a later node writes them with. */
    Optional<Known> values(TopologyNode node) {
        return readWith(node).or(() -> writtenWith(node));
    }

    private Optional<Known> readWith(TopologyNode node) {
        if (node instanceof SourceNode source) {
            return Optional.of(new Known(source.valueSerde()));
        }
        ProcessorNode processor = (ProcessorNode) node;
        if (keepsTable(processor)) {
            return ownStore(processor).map(store -> new Known(store.value()));
        }
        return WITH_SAME_VALUES.contains(processor.operator().kind())
                ? ofParents(node, this::readWith)
                : Optional.empty();
    }

    private Optional<Known> writtenWith(TopologyNode node) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.childrenOf(node.name()).stream())
                .flatMap(child -> serdeOfInput(child).stream())
                .findFirst();
    }

    private Optional<Known> serdeOfInput(TopologyNode node) {
        if (node instanceof SinkNode sink) {
            // The serde of a mere output may be unable to read.
            boolean isRead = topology.isRepartition(sink.topic())
                    ? sink.valueSerde() != null || !RequiredSerdes.isValueless(topology, sink.topic())
                    : topology.sourceTopics().contains(sink.topic());
            return isRead ? Optional.of(new Known(sink.valueSerde())) : Optional.empty();
        }
        ProcessorNode processor = (ProcessorNode) node;
        return switch (processor.operator().kind()) {
            case PASS, SELECT_KEY -> writtenWith(node);
            case TABLE_SOURCE, STREAM_JOIN -> ownStore(processor).map(store -> new Known(store.value()));
            default -> Optional.empty();
        };
    }

    /** Returns true if a node writes a table to its first store, and forwards the changes. */
    static boolean keepsTable(ProcessorNode node) {
        OperatorKind kind = node.operator().kind();
        return node.stores().size() == (kind == OperatorKind.TOP_N ? 2 : 1)
                && (kind.isAggregation() || kind == OperatorKind.TABLE_SOURCE || kind == OperatorKind.DERIVED_TABLE);
    }

    private Optional<StoreSerdes> ownStore(ProcessorNode node) {
        return node.stores().stream().findFirst().map(topology::storeSerdes);
    }

    private Optional<Known> ofParents(TopologyNode node, Function<TopologyNode, Optional<Known>> serdeOf) {
        return parents(node)
                .map(serdeOf)
                .reduce((one, other) ->
                        one.filter(known -> other.isPresent() && isSame(known.serde, other.get().serde)))
                .orElseThrow();
    }

    private static boolean isSame(@Nullable Serde<?> one, @Nullable Serde<?> other) {
        return (one == null && other == null) || Codecs.isSame(one, other);
    }

    private Stream<TopologyNode> parents(TopologyNode node) {
        return node.parents().stream().map(graph::node);
    }
}
