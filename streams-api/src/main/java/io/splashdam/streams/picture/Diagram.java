package io.splashdam.streams.picture;

import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The boxes and lines of a diagram. A source or sink appears as its topic. A topic that is both written and read is one
 * box, unless that would create a cycle. The diagram contains no cycles.
 */
final class Diagram {
    private static final Pattern GENERATED = Pattern.compile("(?:KSTREAM|KTABLE)-(.+)-(\\d{10})(.*)");

    /** The DSL's names for the parts of generated names that differ from them in more than upper and lower case. */
    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry("SOURCE", "table"),
            Map.entry("KEY-SELECT", "selectKey"),
            Map.entry("MAPVALUES", "mapValues"),
            Map.entry("FLATMAP", "flatMap"),
            Map.entry("FLATMAPVALUES", "flatMapValues"),
            Map.entry("TOSTREAM", "toStream"),
            Map.entry("TOTABLE", "toTable"),
            Map.entry("PROCESSVALUES", "processValues"),
            Map.entry("LEFTJOIN", "leftJoin"),
            Map.entry("OUTERJOIN", "outerJoin"));

    /** The sub-topology of a topic's box, because topics do not belong to one. */
    static final int NO_SUB_TOPOLOGY = -1;

    private final List<Box> boxes = new ArrayList<>();
    private final Set<Line> lines = new LinkedHashSet<>();

    /** The box of each topic. */
    private final Map<String, Integer> topics = new HashMap<>();

    /** The additional box of a topic that would create a cycle if it were a single box. */
    private final Map<String, Integer> separateSources = new HashMap<>();

    private final ProcessorTopology topology;

    enum Kind {
        TOPIC,
        REPARTITION,
        OPERATOR
    }

    /**
     * A topic or an operator.
     *
     * @param label the text in the box
     * @param details further lines of text, such as the names of an operator's stores; can be empty
     * @param fullName the name of the node or topic
     * @param subTopology the number of its sub-topology, or {@link #NO_SUB_TOPOLOGY}
     */
    record Box(int number, Kind kind, String label, List<String> details, String fullName, int subTopology) {}

    record Line(int from, int to) {}

    private Diagram(ProcessorTopology topology) {
        this.topology = topology;
    }

    static Diagram of(ProcessorTopology topology) {
        Diagram diagram = new Diagram(topology);
        List<SubTopology> parts = new ArrayList<>(topology.subTopologies());
        parts.addAll(topology.globals());
        Map<String, Integer> operators = new HashMap<>();
        parts.forEach(part -> diagram.addOperators(part, operators));
        parts.forEach(part -> diagram.addSinks(part, operators));
        parts.forEach(part -> diagram.addSources(part, operators));
        return diagram;
    }

    private void addOperators(SubTopology part, Map<String, Integer> operators) {
        for (TopologyNode topologyNode : part.nodes()) {
            if (topologyNode instanceof ProcessorNode processor) {
                List<String> stores =
                        processor.stores().stream().map(Diagram::shortName).toList();
                Box box = add(Kind.OPERATOR, shortName(topologyNode.name()), stores, topologyNode.name(), part.id());
                operators.put(topologyNode.name(), box.number());
                for (String parent : processor.parents()) {
                    Integer from = operators.get(parent);
                    if (from != null) {
                        connect(from, box.number());
                    }
                }
            }
        }
    }

    private void addSinks(SubTopology part, Map<String, Integer> operators) {
        for (SinkNode sink : part.sinks()) {
            int to = topics.computeIfAbsent(sink.topic(), name -> topic(name).number());
            for (String parent : sink.parents()) {
                Integer operator = operators.get(parent);
                if (operator != null) {
                    connect(operator, to);
                }
            }
            for (SourceNode source : part.sources()) {
                if (sink.parents().contains(source.name())) {
                    source.topicsOrPattern().forEach(name -> read(name, List.of(to)));
                }
            }
        }
    }

    private void addSources(SubTopology part, Map<String, Integer> operators) {
        for (SourceNode source : part.sources()) {
            List<Integer> readers = part.childrenOf(source.name()).stream()
                    .filter(child -> child instanceof ProcessorNode)
                    .map(child -> operators.get(child.name()))
                    .toList();
            source.topicsOrPattern().forEach(name -> read(name, readers));
        }
    }

    private void read(String topic, List<Integer> readers) {
        Integer known = topics.get(topic);
        boolean isCircle = known != null && readers.stream().anyMatch(reader -> isReachable(reader, known));
        int from = (isCircle ? separateSources : topics)
                .computeIfAbsent(topic, name -> topic(name).number());
        readers.forEach(reader -> connect(from, reader));
    }

    private Box topic(String name) {
        boolean isRepartition = topology.isRepartition(name);
        return add(
                isRepartition ? Kind.REPARTITION : Kind.TOPIC,
                isRepartition ? "repartition" : name,
                isRepartition ? List.of(shortName(name.replaceAll("-repartition$", ""))) : List.of(),
                name,
                NO_SUB_TOPOLOGY);
    }

    private Box add(Kind kind, String label, List<String> detail, String fullName, int part) {
        Box box = new Box(boxes.size(), kind, label, detail, fullName, part);
        boxes.add(box);
        return box;
    }

    private void connect(int from, int to) {
        lines.add(new Line(from, to));
    }

    private boolean isReachable(int from, int to) {
        return from == to
                || lines.stream().filter(line -> line.from() == from).anyMatch(line -> isReachable(line.to(), to));
    }

    /**
     * Shortens a generated name, for example {@code KSTREAM-FLATMAPVALUES-0000000001} to {@code flatMapValues 1}.
     * Returns other names unchanged.
     */
    static String shortName(String name) {
        Matcher generated = GENERATED.matcher(name);
        if (!generated.matches()) {
            return name;
        }
        String kind = generated.group(1);
        String word = WORDS.getOrDefault(kind, kind.toLowerCase(Locale.ROOT).replace('-', ' '));
        return word + " " + Long.parseLong(generated.group(2)) + generated.group(3);
    }

    List<Box> boxes() {
        return List.copyOf(boxes);
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }
}
