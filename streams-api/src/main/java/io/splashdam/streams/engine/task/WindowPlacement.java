package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.KeyPrefixPartitioner;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Reachable;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.TopologyException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Sends windowed keys to the task that aggregates their windows, if they are repartitioned for a join with these windows.
 * Kafka Streams hashes the window too, so that most of such records miss their partner (ADR 124).
 */
record WindowPlacement(ProcessorTopology topology, DefaultSerdes serdes) {
    /**
     * Returns the sink of a repartition topic, with a partitioner that ignores the window if that is needed.
     *
     * @throws TopologyException if the keys also reach a store, whose entries and queries rely on the usual hash
     */
    SinkNode of(SinkNode sink, SinkTarget target) {
        int windowBytes = windowBytes(sink.keySerde());
        if (sink.partitioner() != null || windowBytes == 0 || target.partitionCount() == 1) {
            return sink;
        }
        for (SubTopology part : topology.subTopologies()) {
            for (SourceNode source : part.sources()) {
                if (source.topics().contains(sink.topic()) && meetsWindows(part, source)) {
                    expectNoStore(part, source);
                    return sink.withPartitioner(new KeyPrefixPartitioner(windowBytes));
                }
            }
        }
        return sink;
    }

    /** Returns true if an operator combines the records of a source with the results of a windowed aggregation. */
    private boolean meetsWindows(SubTopology part, SourceNode source) {
        return usersOfStores(part).filter(node -> !node.operator().isCustom()).anyMatch(node -> {
            List<String> writers = usersOfStores(part)
                    .filter(other -> other.equals(node) || other.mayWrite(node.stores()))
                    .map(ProcessorNode::name)
                    .toList();
            Set<String> before = Reachable.from(writers, part::parentsOf);
            return before.contains(source.name())
                    && usersOfStores(part)
                            .anyMatch(other -> before.contains(other.name()) && aggregatesPlainKeys(other));
        });
    }

    /** The stores of a join of two streams have windows too, but keep duplicates. */
    private boolean aggregatesPlainKeys(ProcessorNode node) {
        return node.mayWrite(node.stores())
                && node.stores().stream()
                        .flatMap(name -> topology.storeSpec(name).stream())
                        .anyMatch(store -> {
                            StoreSerdes ofStore = topology.storeSerdes(store.name());
                            return !ofStore.windows().isEmpty()
                                    && !store.shape().retainsDuplicates()
                                    && windowBytes(ofStore.key()) == 0;
                        });
    }

    private void expectNoStore(SubTopology part, SourceNode source) {
        usersOfStores(part)
                .filter(node -> node.mayWrite(part.storesByKey()))
                .filter(node -> Reachable.from(node.parents(), part::parentsOf).contains(source.name()))
                .findFirst()
                .ifPresent(node -> {
                    throw new TopologyException(
                            topology.nodeLabel(node.name())
                                    + " stores new windowed keys, which are repartitioned by key and window. They are joined with"
                                    + " windows that are partitioned by key alone, so most would miss their partner. After the"
                                    + " change of the key, write the records to a topic with to() and WindowedSerdes, and read that topic");
                });
    }

    private static Stream<ProcessorNode> usersOfStores(SubTopology part) {
        return part.nodes().stream()
                .flatMap(node ->
                        node instanceof ProcessorNode user && !user.stores().isEmpty()
                                ? Stream.of(user)
                                : Stream.empty());
    }

    private int windowBytes(@Nullable Serde<?> chosen) {
        Serde<?> serde = chosen != null ? chosen : serdes.key();
        return serde == null ? 0 : Codecs.windowBytes(serde);
    }
}
