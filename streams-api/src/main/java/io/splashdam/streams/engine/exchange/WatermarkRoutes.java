package io.splashdam.streams.engine.exchange;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.Upstream;
import io.splashdam.streams.engine.topology.WatermarkedSubTopologies;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Knows the repartition topics that carry watermarks. Topics have their names in the topology. Immutable. */
public final class WatermarkRoutes {
    private final Map<String, SubTopology> writers = new HashMap<>();
    private final Set<Integer> watermarked;
    private final Set<String> returning = new HashSet<>();

    /** @param upstreamFirst all sub-topologies, or none if the application has another exchange */
    public WatermarkRoutes(ProcessorTopology topology, List<SubTopology> upstreamFirst) {
        watermarked = upstreamFirst.isEmpty() ? Set.of() : WatermarkedSubTopologies.of(topology);
        Set<String> read = new HashSet<>();
        for (SubTopology part : upstreamFirst) {
            part.sources().forEach(source -> read.addAll(source.topics()));
            for (SinkNode sink : part.sinks()) {
                if (!watermarked.contains(part.id()) || !topology.isRepartition(sink.topic())) {
                    continue;
                }
                if (read.contains(sink.topic())) {
                    returning.add(sink.topic());
                } else if (writers.put(sink.topic(), part) != null) {
                    throw new IllegalStateException("Expected one sink for " + sink.topic() + ", but found several");
                }
            }
        }
    }

    /** Returns the topics that carry watermarks. */
    public Set<String> topics() {
        return writers.keySet();
    }

    /** Returns the topics that lead back to their writer or to a task before it, which cannot wait for itself. */
    public Set<String> returningTopics() {
        return returning;
    }

    /** Returns true if records for a topic may be held by an operator for which the watermark of its reader does not wait. */
    public boolean overtakesHeldRecords(ProcessorTopology topology, String topic) {
        List<String> awaited = topology.subTopologies().stream()
                .filter(part -> part.sources().stream()
                        .anyMatch(source -> source.topics().contains(topic)))
                .flatMap(part -> inputs(part).stream())
                .toList();
        Upstream upstream = new Upstream(topology);
        return !upstream.holdersBefore(awaited).containsAll(upstream.holdersBefore(List.of(topic)));
    }

    /** Returns a topology in which the reader of each topic has a store for the watermarks that it has received. */
    public ProcessorTopology withStores(ProcessorTopology topology) {
        return topology.withEngineStores(part -> inputs(part).stream()
                .map(topic -> new StoreSpec(store(topic), ValueLayout.PLAIN, true))
                .toList());
    }

    boolean includes(SubTopology part) {
        return watermarked.contains(part.id());
    }

    static String store(String topic) {
        return "watermarks-" + Integer.toHexString(topic.hashCode());
    }

    SubTopology writer(String topic) {
        return Objects.requireNonNull(writers.get(topic));
    }

    List<String> inputs(SubTopology part) {
        return part.sources().stream()
                .flatMap(source -> source.topics().stream())
                .filter(writers::containsKey)
                .toList();
    }

    List<String> outputs(SubTopology part) {
        return part.sinks().stream()
                .map(SinkNode::topic)
                .filter(writers::containsKey)
                .toList();
    }

    /** Returns the topics from whose records a sub-topology derives watermarks. */
    static List<String> sources(SubTopology part) {
        return part.sources().stream()
                .filter(source -> source.watermarks() != null)
                .flatMap(source -> source.topics().stream())
                .toList();
    }
}
