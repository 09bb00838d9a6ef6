package io.splashdam.streams.picture;

import io.splashdam.broker.graph.LayeredLayout.Line;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.picture.TopologyPicture.App;
import io.splashdam.streams.picture.TopologyPicture.Connector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** The group of topics and connectors, which do not belong to one. */
    static final int NO_GROUP = -1;

    private final List<Box> boxes = new ArrayList<>();
    private final Set<Line> lines = new LinkedHashSet<>();

    /** The box of each topic. */
    private final Map<String, Integer> topics = new HashMap<>();

    /** The additional box of a topic that would create a cycle if it were a single box. */
    private final Map<String, Integer> separateSources = new HashMap<>();

    /** The names of the groups of operators, by their numbers. */
    private final Map<Integer, String> groups = new TreeMap<>();

    private final Map<String, List<String>> topicDetails;

    enum Kind {
        TOPIC,
        REPARTITION,
        OPERATOR,
        CONNECTOR
    }

    /**
     * A topic, an operator or a connector.
     *
     * @param label the text in the box
     * @param details further lines of text, such as the names of an operator's stores; can be empty
     * @param fullName the name of the node or topic
     * @param group the number of its sub-topology or, among several applications, of its application; or {@link #NO_GROUP}
     */
    record Box(int number, Kind kind, String label, List<String> details, String fullName, int group) {}

    /** A sub-topology with the boxes of its operators, by their names. */
    private record Drawn(App app, SubTopology graph, int group, Map<String, Integer> operators) {
        /** The repartition topics of two applications may have the same name. */
        String key(String topic) {
            return app.topology().isRepartition(topic) ? app.name() + "\n" + topic : topic;
        }
    }

    private Diagram(Map<String, List<String>> topicDetails) {
        this.topicDetails = topicDetails;
    }

    static Diagram of(ProcessorTopology topology) {
        return of(List.of(new App("", topology, null)), List.of(), Map.of());
    }

    static Diagram of(List<App> apps, List<Connector> connectors, Map<String, List<String>> topicDetails) {
        Diagram diagram = new Diagram(topicDetails);
        List<Drawn> subTopologies = new ArrayList<>();
        for (int i = 0; i < apps.size(); i++) {
            App app = apps.get(i);
            List<SubTopology> graphs = new ArrayList<>(app.topology().subTopologies());
            graphs.addAll(app.topology().globals());
            for (SubTopology graph : graphs) {
                Drawn drawn = new Drawn(app, graph, apps.size() > 1 ? i : graph.id(), new LinkedHashMap<>());
                diagram.groups.put(drawn.group(), apps.size() > 1 ? app.name() : "sub-topology " + graph.id());
                diagram.addOperators(drawn, apps.size() > 1);
                subTopologies.add(drawn);
            }
        }
        subTopologies.forEach(diagram::addSinks);
        subTopologies.forEach(diagram::addSources);
        connectors.stream().filter(each -> each.reads().isEmpty()).forEach(diagram::addConnector);
        connectors.stream().filter(each -> !each.reads().isEmpty()).forEach(diagram::addConnector);
        apps.forEach(app -> diagram.addDeadLetters(app, subTopologies));
        diagram.groups.keySet().removeIf(group -> diagram.boxes.stream().noneMatch(box -> box.group() == group));
        return diagram;
    }

    /** @param isShown true if a sub-topology that only copies records gets a box, so that its application appears */
    private void addOperators(Drawn drawn, boolean isShown) {
        for (TopologyNode topologyNode : drawn.graph().nodes()) {
            String name = topologyNode.name();
            if (topologyNode instanceof ProcessorNode processor) {
                List<String> stores =
                        processor.stores().stream().map(Diagram::shortName).toList();
                Box box = add(Kind.OPERATOR, shortName(name), stores, name, drawn.group());
                drawn.operators().put(name, box.number());
                for (String parent : processor.parents()) {
                    Integer from = drawn.operators().get(parent);
                    if (from != null) {
                        connect(from, box.number());
                    }
                }
            }
        }
        if (isShown && drawn.operators().isEmpty()) {
            int copy =
                    add(Kind.OPERATOR, "copy", List.of(), "copy", drawn.group()).number();
            drawn.graph().sources().forEach(source -> drawn.operators().put(source.name(), copy));
        }
    }

    private void addSinks(Drawn drawn) {
        for (SinkNode sink : drawn.graph().sinks()) {
            int to = topics.computeIfAbsent(drawn.key(sink.topic()), this::topic);
            for (String parent : sink.parents()) {
                Integer operator = drawn.operators().get(parent);
                if (operator != null) {
                    connect(operator, to);
                }
            }
            for (SourceNode source : drawn.graph().sources()) {
                if (sink.parents().contains(source.name()) && !drawn.operators().containsKey(source.name())) {
                    source.topicsOrPattern().forEach(name -> read(drawn.key(name), List.of(to)));
                }
            }
        }
    }

    private void addSources(Drawn drawn) {
        for (SourceNode source : drawn.graph().sources()) {
            List<Integer> readers = Stream.concat(Stream.of(source), drawn.graph().childrenOf(source.name()).stream())
                    .map(node -> drawn.operators().get(node.name()))
                    .filter(Objects::nonNull)
                    .toList();
            source.topicsOrPattern().forEach(name -> read(drawn.key(name), readers));
        }
    }

    private void addConnector(Connector connector) {
        int box = add(Kind.CONNECTOR, connector.name(), List.of(connector.system()), connector.name(), NO_GROUP)
                .number();
        connector.writes().forEach(topic -> connect(box, topics.computeIfAbsent(topic, this::topic)));
        connector.reads().forEach(topic -> read(topic, List.of(box)));
    }

    /** Any operator may write dead letters. A line from each would hide the topology, so only the first has one. */
    private void addDeadLetters(App app, List<Drawn> subTopologies) {
        String topic = app.deadLetterTopic();
        if (topic != null) {
            int to = topics.computeIfAbsent(topic, this::topic);
            subTopologies.stream()
                    .filter(drawn -> drawn.app().equals(app))
                    .flatMap(drawn -> drawn.operators().values().stream())
                    .filter(operator -> !isReachable(to, operator))
                    .findFirst()
                    .ifPresent(operator -> connect(operator, to));
        }
    }

    private void read(String key, List<Integer> readers) {
        Integer known = topics.get(key);
        boolean isCircle = known != null && readers.stream().anyMatch(reader -> isReachable(reader, known));
        int from = (isCircle ? separateSources : topics).computeIfAbsent(key, this::topic);
        readers.forEach(reader -> connect(from, reader));
    }

    private int topic(String key) {
        String name = key.substring(key.lastIndexOf('\n') + 1);
        Box box = name.equals(key)
                ? add(Kind.TOPIC, name, topicDetails.getOrDefault(name, List.of()), name, NO_GROUP)
                : add(
                        Kind.REPARTITION,
                        "repartition",
                        List.of(shortName(name.replaceAll("-repartition$", ""))),
                        name,
                        NO_GROUP);
        return box.number();
    }

    private Box add(Kind kind, String label, List<String> detail, String fullName, int group) {
        Box box = new Box(boxes.size(), kind, label, detail, fullName, group);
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

    Map<Integer, String> groups() {
        return groups;
    }

    List<Box> boxes() {
        return List.copyOf(boxes);
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }
}
