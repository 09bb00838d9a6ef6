package io.splashdam.console.snapshot;

import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.console.diagram.Edge;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds a topology as its author has written it: one step for each call and each topic. It may have cycles. */
public record Steps(List<Node> topology, List<Step> all, Set<Edge> edges) {
    private static final Pattern GENERATED = Pattern.compile("(?:KSTREAM|KTABLE|COGROUPKSTREAM)-(.+?)-\\d{10}.*");

    /** The nodes of a join of Kafka Streams, which does not report its calls. */
    private static final Pattern JOIN_SIDE =
            Pattern.compile(".*(-(JOIN|OUTER)(THIS|OTHER)-\\d{10}|-(this|other)-join|-join-(this|other))");

    private static final Map<String, String> METHODS = Stream.of(
                    "mapValues",
                    "flatMap",
                    "flatMapValues",
                    "toStream",
                    "toTable",
                    "processValues",
                    "leftJoin",
                    "transformValues")
            .collect(Collectors.toMap(method -> method.toUpperCase(Locale.ROOT), method -> method));

    /** Combines the nodes. {@code deadLetterTopic} may be empty. */
    public static Steps of(String application, List<Node> topology, String deadLetterTopic) {
        Map<String, Node> byName = new LinkedHashMap<>();
        topology.forEach(node -> byName.put(node.name(), node));
        Map<String, String> leaders = groupByCall(byName);
        Function<Node, List<String>> idsOf = node -> node.topics().isEmpty()
                ? List.of("node:" + leader(leaders, node.name()))
                : node.topics().stream().map(topic -> "topic:" + topic).toList();
        Map<String, List<Node>> members = new LinkedHashMap<>();
        Set<Edge> edges = new LinkedHashSet<>();
        for (Node node : byName.values()) {
            for (String id : idsOf.apply(node)) {
                members.computeIfAbsent(id, absent -> new ArrayList<>()).add(node);
                parents(node, byName)
                        .flatMap(parent -> idsOf.apply(parent).stream())
                        .filter(from -> !from.equals(id))
                        .forEach(from -> edges.add(new Edge(from, id)));
            }
        }
        if (!deadLetterTopic.isEmpty()) {
            members.putIfAbsent("topic:" + deadLetterTopic, List.of());
        }
        List<Step> all = new ArrayList<>();
        members.forEach(
                (id, nodes) -> all.add(id.startsWith("node:") ? operator(id, nodes) : topic(application, id, nodes)));
        return new Steps(topology, all, edges);
    }

    /** Returns for some nodes another one of the same call (union-find). */
    private static Map<String, String> groupByCall(Map<String, Node> byName) {
        Map<String, String> leaders = new HashMap<>();
        for (Node node : byName.values()) {
            parents(node, byName).filter(parent -> isSameCall(parent, node)).forEach(parent -> {
                String ofParent = leader(leaders, parent.name());
                String ofNode = leader(leaders, node.name());
                if (!ofParent.equals(ofNode)) {
                    leaders.put(ofNode, ofParent);
                }
            });
        }
        return leaders;
    }

    private static String leader(Map<String, String> leaders, String name) {
        String leader = name;
        for (String next = leaders.get(name); next != null; next = leaders.get(next)) {
            leader = next;
        }
        return leader;
    }

    private static Stream<Node> parents(Node node, Map<String, Node> byName) {
        return node.parents().stream().map(byName::get).filter(Objects::nonNull);
    }

    private static boolean isSameCall(Node parent, Node child) {
        if (parent.kind() != Kind.PROCESSOR || child.kind() != Kind.PROCESSOR) {
            return false;
        }
        if (parent.line().isEmpty()) {
            return isJoinSide(parent)
                    || (isJoinSide(child)
                            && parent.name().toLowerCase(Locale.ROOT).contains("-windowed"));
        }
        // A loop or a long line has several calls with the same method and line, and only these methods add several
        // nodes.
        boolean hasSeveralNodes = parent.method().toLowerCase(Locale.ROOT).contains("join")
                || !methodOf(parent.name()).equals(methodOf(child.name()));
        return hasSeveralNodes
                && parent.line().equals(child.line())
                && parent.method().equals(child.method());
    }

    private static boolean isJoinSide(Node node) {
        return JOIN_SIDE.matcher(node.name()).matches();
    }

    private static Step operator(String id, List<Node> nodes) {
        Node first = nodes.get(0);
        String method = !first.method().isEmpty() ? first.method() : nodes.size() > 1 ? "join" : methodOf(first.name());
        Set<String> names = nodes.stream().map(Node::name).collect(Collectors.toSet());
        String name = Stream.concat(
                        nodes.stream().map(Node::name).sorted(Comparator.comparingInt(String::length)),
                        first.stores().stream().filter(store -> nodes.size() == 1 && !method.endsWith("oin")))
                .filter(each -> !each.matches(".*\\d{10}.*"))
                .findFirst()
                .orElse(method);
        List<String> entries = nodes.stream()
                .filter(node -> Collections.disjoint(node.parents(), names))
                .map(Node::name)
                .toList();
        return new Step(id, name, method, "", nodes, entries);
    }

    /** Guesses the method from a generated name, such as {@code KSTREAM-MAPVALUES-0000000001}. */
    private static String methodOf(String name) {
        Matcher generated = GENERATED.matcher(name);
        String word = generated.matches() ? generated.group(1) : "PROCESSOR";
        return switch (word) {
            case "SOURCE" -> "table";
            case "KEY-SELECT" -> "selectKey";
            default -> METHODS.getOrDefault(word, word.toLowerCase(Locale.ROOT).replace('-', ' '));
        };
    }

    private static Step topic(String application, String id, List<Node> nodes) {
        String topic = id.substring(id.indexOf(':') + 1);
        List<Node> sources =
                nodes.stream().filter(node -> node.kind() == Kind.SOURCE).toList();
        List<String> entries = (sources.isEmpty() ? nodes : sources)
                .stream()
                        .filter(node -> node.topics().size() == 1)
                        .map(Node::name)
                        .toList();
        if (!topic.endsWith(TopicState.REPARTITION)
                && !topic.matches("(?i).*-subscription-(registration|response).*-topic")) {
            return new Step(id, topic, nodes.isEmpty() ? Step.DEAD_LETTERS : Step.TOPIC, topic, nodes, entries);
        }
        String name = topic.replaceAll("^" + Pattern.quote(application) + "-|-repartition$", "");
        return new Step(
                id, GENERATED.matcher(name).matches() ? "by key" : name, Step.REPARTITION, topic, nodes, entries);
    }
}
