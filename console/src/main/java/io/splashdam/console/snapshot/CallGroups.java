package io.splashdam.console.snapshot;

import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes of a topology that belong to one call of the DSL, and those that only serve a neighbour (union-find). */
final class CallGroups {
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

    private final Map<String, Node> byName = new HashMap<>();
    private final Map<String, Node> leaders = new HashMap<>();

    CallGroups(List<Node> topology) {
        topology.forEach(node -> byName.put(node.name(), node));
        for (Node child : topology) {
            for (Node parent : parents(child)) {
                if (servesSink(parent, child)) {
                    merge(parent, child);
                } else if (servesParent(child) || isSameJoin(parent, child)) {
                    merge(child, parent);
                }
            }
        }
        topology.stream()
                .filter(node -> node.call() > 0 && !leaders.containsKey(node.name()))
                .collect(Collectors.groupingBy(Node::call))
                .values()
                .forEach(this::mergeCall);
    }

    /** If a call has no operator, its inner topics belong to the node whose records they carry. */
    private void mergeCall(List<Node> nodes) {
        Stream.concat(nodes.stream(), nodes.stream().flatMap(node -> parents(node).stream()))
                .filter(node -> !node.hasInnerTopic())
                .findFirst()
                .ifPresent(leader -> nodes.forEach(node -> merge(node, leader)));
    }

    List<Node> parents(Node node) {
        return node.parents().stream().map(byName::get).filter(Objects::nonNull).toList();
    }

    /** Returns the node that stands for the group of a node. */
    Node leader(Node node) {
        Node leader = node;
        for (Node next = leaders.get(node.name()); next != null; next = leaders.get(next.name())) {
            leader = next;
        }
        return leader;
    }

    private void merge(Node node, Node into) {
        Node former = leader(node);
        if ((former.kind() == Kind.PROCESSOR || former.hasInnerTopic())
                && !former.name().equals(leader(into).name())) {
            leaders.put(former.name(), leader(into));
        }
    }

    /** The DSL drops records without a key before it repartitions. */
    private static boolean servesSink(Node parent, Node child) {
        boolean isFilterOfSink = methodOf(parent).equals("filter")
                && !child.method().isEmpty()
                && parent.method().equals(child.method());
        return child.kind() == Kind.SINK
                && !child.hasInnerTopic()
                && (isFilterOfSink || parent.name().endsWith("-repartition-filter"));
    }

    /** These nodes have no function of the application. */
    private static boolean servesParent(Node node) {
        return node.kind() == Kind.PROCESSOR
                && (node.method().equals("stream") || methodOf(node).equals("toStream"));
    }

    private static boolean isSameJoin(Node parent, Node child) {
        boolean isWindow = parent.name().toLowerCase(Locale.ROOT).contains("-windowed");
        return parent.kind() == Kind.PROCESSOR
                && parent.call() == 0
                && (isJoinSide(parent) || (isJoinSide(child) && isWindow));
    }

    static boolean isJoinSide(Node node) {
        return JOIN_SIDE.matcher(node.name()).matches();
    }

    /** Guesses the method from a generated name, such as {@code KSTREAM-MAPVALUES-0000000001}. */
    static String methodOf(Node node) {
        Matcher generated = GENERATED.matcher(node.name());
        String word = generated.matches() ? generated.group(1) : "PROCESSOR";
        return switch (word) {
            case "SOURCE" -> "table";
            case "KEY-SELECT" -> "selectKey";
            default -> METHODS.getOrDefault(word, word.toLowerCase(Locale.ROOT).replace('-', ' '));
        };
    }
}
