package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says how records pass the exchanges in memory between sub-topologies that take their records in one order. Immutable. */
final class ExchangeOrder {
    private final Depths depths;
    private final Map<String, Delivery> deliveries = new HashMap<>();
    private final Set<String> queued = new HashSet<>();
    private final boolean readsResults;

    /** @param allowsBatches true if an exchange keeps the order although it passes several records at a time */
    ExchangeOrder(
            Collection<Vertex> together,
            Set<String> exchanges,
            Observers observers,
            OrderedTopics topics,
            boolean allowsBatches) {
        Set<String> ordered = new HashSet<>();
        boolean merges = false;
        for (Vertex vertex : together) {
            for (SourceNode source : vertex.subTopology().sources()) {
                for (String topic : source.topics()) {
                    if (exchanges.contains(topic) && observers.needsOrder(vertex, source.name())) {
                        ordered.add(topic);
                    } else if (topics.isMerged(topic) && source.timestampExtractor() == null) {
                        merges = true;
                    }
                }
            }
        }
        ProcessorTopology topology = together.iterator().next().application().topology();
        this.readsResults = merges;
        this.depths =
                new Depths(topology, together.stream().map(Vertex::subTopology).toList(), ordered);
        for (String topic : ordered) {
            if (!depths.isEven() && Depths.steps(topology, topic) > 0) {
                queued.add(topic);
            } else if (!allowsBatches) {
                deliveries.put(topic, Delivery.AT_ONCE);
            }
        }
        for (String topic : exchanges) {
            if (allowsBatches && together.stream().noneMatch(each -> leadsBack(topic, each.subTopology()))) {
                deliveries.put(topic, Delivery.ANY);
            }
        }
    }

    /** An operator must not receive a record while it forwards another one. */
    private static boolean leadsBack(String topic, SubTopology of) {
        return of.sinks().stream().anyMatch(sink -> topic.equals(sink.topic()))
                && of.sources().stream().anyMatch(source -> source.topics().contains(topic));
    }

    Optional<Delivery> delivery(String topic) {
        return Optional.ofNullable(deliveries.get(topic));
    }

    boolean isQueued(String topic) {
        return queued.contains(topic);
    }

    int level(int subTopology) {
        return depths.level(subTopology);
    }

    boolean readsResults() {
        return readsResults;
    }

    /** Returns true if all results are ordered by depth; see {@link OrderPlan#isExact}. */
    boolean isExact() {
        return depths.isEven() || !readsResults;
    }
}
