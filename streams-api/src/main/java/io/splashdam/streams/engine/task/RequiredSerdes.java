package io.splashdam.streams.engine.task;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.errors.TopologyException;
import java.util.ArrayList;
import java.util.List;

/** Finds out which serdes a topology needs. */
public final class RequiredSerdes {
    private RequiredSerdes() {}

    /**
     * Checks that every source, sink and store has serdes.
     *
     * @param omitsValues true if repartitioned values that are never read need no serde
     */
    public static void check(ProcessorTopology topology, DefaultSerdes serdes, boolean omitsValues) {
        List<SubTopology> all = new ArrayList<>(topology.subTopologies());
        all.addAll(topology.globals());
        for (SubTopology subTopology : all) {
            for (SourceNode source : subTopology.sources()) {
                serdes.key(user(topology, source.name()), source.keySerde());
                if (!omitsValues || !source.topics().stream().allMatch(topic -> isValueless(topology, topic))) {
                    serdes.value(user(topology, source.name()), source.valueSerde());
                }
            }
            for (StoreSpec store : subTopology.stores()) {
                if (CallStore.hasName(store.name())) {
                    continue;
                }
                RegistrySerde keys = RegistrySerde.of(serdes.key(
                        "store " + topology.storeLabel(store.name()),
                        topology.storeSerdes(store.name()).key()));
                if (keys != null
                        && keys.storedSchema().isEmpty()
                        && subTopology.storesByKey().contains(store.name())) {
                    throw new TopologyException(
                            "store " + topology.storeLabel(store.name()) + " has keys without a fixed"
                                    + " schema, so a new schema of their producer would hide its entries; pass a class or a schema to SchemaSerdes");
                }
                serdes.value(
                        "store " + topology.storeLabel(store.name()),
                        topology.storeSerdes(store.name()).value());
            }
            for (SinkNode sink : subTopology.sinks()) {
                serdes.key(user(topology, sink.name()), sink.keySerde());
                if (!omitsValues || !isValueless(topology, sink.topic())) {
                    serdes.value(user(topology, sink.name()), sink.valueSerde());
                }
            }
        }
    }

    /** Returns how the message about a missing serde names a node. */
    static String user(ProcessorTopology topology, String node) {
        return "operator " + topology.nodeLabel(node);
    }

    /** Returns true if no operator behind a repartition topic reads values. */
    public static boolean isValueless(ProcessorTopology topology, String topic) {
        if (!topology.isRepartition(topic)) {
            return false;
        }
        for (SubTopology subTopology : topology.subTopologies()) {
            for (SourceNode source : subTopology.sources()) {
                if (source.topics().contains(topic)
                        && (source.route() instanceof KeyRoute.Received
                                || !subTopology.childrenOf(source.name()).stream()
                                        .allMatch(RequiredSerdes::ignoresValues))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean ignoresValues(TopologyNode topologyNode) {
        return topologyNode instanceof ProcessorNode processor
                && processor.operator() instanceof OperatorFactory factory
                && factory.ignoresValues();
    }
}
