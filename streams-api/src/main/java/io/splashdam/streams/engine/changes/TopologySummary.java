package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.Lineage;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.OperatorSpec;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SourceTimestampExtractor;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.kstream.Watermarks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes an application for those that wait for its progress, and do not have its code. Immutable.
 *
 * <pre>
 *   upstream=importer   repartitions=by-product   sub-topologies=0,1   local=false   routes=2816503142
 *   0.inputs=orders     0.extracted=orders        0.outputs=by-product   0.tasks=4   0.timed=true
 *   marked=by-city      claimed=by-city           windows=false
 * </pre>
 *
 * <p>Our brokers authorize the topics in an announced summary ({@code AnnouncementCheck}), so they know the names of these fields.
 */
public record TopologySummary(String id, StoreDefinition recorded) {
    /** Limits the work for the announcement of another application. */
    private static final int MAX_SUB_TOPOLOGIES = 2_000;

    private static final SourceTimestampExtractor EXTRACTOR = new SourceTimestampExtractor() {};

    /** Describes the application that has a plan. Outputs that do not name their writers are left out. */
    public static TopologySummary of(String id, TaskPlan tasks) {
        OrderPlan order = tasks.order();
        Map<String, String> fields = new HashMap<>();
        List<String> marked = new ArrayList<>();
        List<String> claimed = new ArrayList<>();
        tasks.partitions().forEach((number, count) -> {
            SubTopology subTopology = order.vertex(number).subTopology();
            Stream<SourceNode> extracting =
                    subTopology.sources().stream().filter(source -> source.timestampExtractor() != null);
            Stream<String> outputs = subTopology.sinks().stream()
                    .map(SinkNode::topic)
                    .filter(topic -> order.namesWriters(topic)
                            || tasks.repartitionPartitionCounts().containsKey(topic));
            fields.put(
                    number + ".inputs",
                    text(subTopology.sources().stream().flatMap(source -> source.topics().stream())));
            fields.put(number + ".extracted", text(extracting.flatMap(source -> source.topics().stream())));
            fields.put(number + ".outputs", text(outputs));
            fields.put(number + ".tasks", count.toString());
            fields.put(
                    "local", String.valueOf(order.vertex(number).application().isLocal()));
            fields.put(
                    "routes", String.valueOf(order.vertex(number).application().lineage()));
            fields.put(
                    number + ".timed",
                    String.valueOf(order.isTimed(number) && order.isBehindHolders(order.vertex(number))));
            for (SinkNode sink : subTopology.sinks()) {
                if (order.namesWriters(sink.topic()) && !order.hasPositions(sink.topic())) {
                    marked.add(sink.topic());
                }
                if (order.claims(order.vertex(number), sink.topic())) {
                    claimed.add(sink.topic());
                }
            }
            ProcessorTopology topology = order.vertex(number).application().topology();
            if (subTopology.nodes().stream()
                    .anyMatch(node -> node instanceof ProcessorNode own && OrderPlan.closesByTime(topology, own))) {
                fields.put("windows", "true");
            }
        });
        fields.put("marked", text(marked.stream()));
        fields.put("claimed", text(claimed.stream()));
        Stream<String> writers = order.mergedTopics().stream()
                .flatMap(topic -> order.awaitedWriters(topic).stream())
                .map(writer -> writer.application().id());
        fields.put("upstream", text(writers.filter(writer -> !writer.equals(id) && !order.isFound(writer))));
        fields.put("repartitions", text(tasks.repartitionPartitionCounts().keySet().stream()));
        fields.put("sub-topologies", text(tasks.partitions().keySet().stream().map(String::valueOf)));
        return new TopologySummary(id, new StoreDefinition(fields));
    }

    private static String text(Stream<String> names) {
        return names.distinct().sorted().collect(Collectors.joining(","));
    }

    /** Returns true for an announcement that has a known version, and whose topics can be listed. */
    boolean isReadable() {
        List<String> parts = list("sub-topologies");
        return recorded.get("version").equals("1")
                && parts.size() <= MAX_SUB_TOPOLOGIES
                && Set.copyOf(parts).size() == parts.size();
    }

    List<String> list(String field) {
        return recorded.get(field).isEmpty()
                ? List.of()
                : List.of(recorded.get(field).split(","));
    }

    /** Returns the ids of the applications whose topics this one merges. */
    List<String> upstream() {
        return list("upstream");
    }

    /** Returns true if the application writes a topic with positions. */
    boolean writes(String topic) {
        return topics("outputs").anyMatch(topic::equals) && !list("marked").contains(topic);
    }

    /** Returns the "inputs" or the "outputs", without repartition topics. */
    public Stream<String> topics(String side) {
        Set<String> repartitions = new HashSet<>(list("repartitions"));
        return list("sub-topologies").stream()
                .flatMap(part -> list(part + "." + side).stream())
                .filter(topic -> !repartitions.contains(topic));
    }

    /** Returns a copy without some entries in a field of each sub-topology. */
    public TopologySummary without(String field, Predicate<String> isRemoved) {
        StoreDefinition rest = recorded;
        for (String part : list("sub-topologies")) {
            String key = part + "." + field;
            rest = rest.with(key, text(list(key).stream().filter(isRemoved.negate())));
        }
        return new TopologySummary(id, rest);
    }

    /** Returns a copy without inputs. Readers merge the records that it has written, but expect no further ones. */
    public TopologySummary unawaited() {
        return without("inputs", any -> true);
    }

    /** Returns a copy with a task for each partition of the inputs, which may have grown since the application has run. */
    public TopologySummary withPartitions(ToIntFunction<String> partitionCount) {
        StoreDefinition grown = recorded;
        for (String part : list("sub-topologies")) {
            int tasks = list(part + ".inputs").stream()
                    .map(topic -> list("repartitions").contains(topic) ? ExchangeMode.physical(id, topic) : topic)
                    .mapToInt(partitionCount)
                    .reduce(Integer.parseInt(recorded.get(part + ".tasks")), Math::max);
            grown = grown.with(part + ".tasks", String.valueOf(tasks));
        }
        return new TopologySummary(id, grown);
    }

    /** Returns the application with a topology in which each source of a sub-topology leads to each sink. */
    public OrderedApplication application() {
        List<SubTopology> subTopologies = new ArrayList<>();
        Map<Integer, Integer> taskCounts = new HashMap<>();
        for (String part : list("sub-topologies")) {
            // A reader plans for watermarks in the same way as for delays and retries.
            Watermarks watermarks = Boolean.parseBoolean(recorded.get(part + ".timed")) ? Watermarks.ascending() : null;
            List<String> inputs = list(part + ".inputs");
            List<TopologyNode> nodes = new ArrayList<>();
            if (inputs.isEmpty()) {
                nodes.add(new SourceNode(" " + part, inputs, null, null, null, null, null, watermarks));
            }
            for (String topic : inputs) {
                SourceTimestampExtractor extractor = list(part + ".extracted").contains(topic) ? EXTRACTOR : null;
                nodes.add(new SourceNode(topic, List.of(topic), null, null, null, null, extractor, watermarks));
            }
            list(part + ".outputs").forEach(topic -> nodes.add(new SinkNode("to " + topic, inputs, topic, null, null)));
            subTopologies.add(new SubTopology(Integer.parseInt(part), nodes, List.of()));
            taskCounts.put(Integer.valueOf(part), Integer.valueOf(recorded.get(part + ".tasks")));
        }
        return new OrderedApplication(
                id,
                ProcessorTopology.summary(subTopologies, list("repartitions")),
                Boolean.parseBoolean(recorded.get("local")),
                0,
                recorded.get("routes").isEmpty() ? Lineage.NONE : Long.parseLong(recorded.get("routes")),
                taskCounts,
                Set.copyOf(list("marked")),
                Set.copyOf(list("claimed")));
    }

    /** Returns an application that stands for unknown readers of some topics, and observes their order. */
    static OrderedApplication readerOf(List<String> topics) {
        OperatorSpec observer = new OperatorSpec() {
            @Override
            public OperatorKind kind() {
                return OperatorKind.PROCESSOR;
            }
        };
        List<TopologyNode> nodes = List.of(
                new SourceNode("source", topics, null, null, null),
                new ProcessorNode("observer", List.of("source"), observer, List.of()));
        return new OrderedApplication(
                "", ProcessorTopology.summary(List.of(new SubTopology(0, nodes, List.of())), List.of()), false);
    }
}
