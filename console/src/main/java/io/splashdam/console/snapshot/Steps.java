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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds a topology as its author has written it: one step for each call and each topic. It may have cycles. */
public record Steps(List<Node> topology, List<Step> all, Set<Edge> edges) {
    private static final int MAX_EDGES = 10_000;
    private static final Pattern NUMBERED = Pattern.compile("\\d{10}");
    private static final Pattern PART_OF_JOIN = Pattern.compile("-subscription-receive$");
    private static final Pattern SUBSCRIPTIONS =
            Pattern.compile("(?i)-subscription-(registration|response)(-\\d+)?-topic$");

    /** Combines the nodes. {@code deadLetterTopic} may be empty. */
    public static Steps of(String application, List<Node> topology, String deadLetterTopic) {
        CallGroups calls = new CallGroups(topology);
        Map<String, List<Node>> members = new LinkedHashMap<>();
        Set<Edge> edges = new LinkedHashSet<>();
        for (Node node : topology) {
            List<String> sources = calls.parents(node).stream()
                    .flatMap(parent -> idsOf(calls.leader(parent)).stream())
                    .limit(MAX_EDGES)
                    .toList();
            List<String> ids = idsOf(calls.leader(node));
            for (String id : ids) {
                members.computeIfAbsent(id, absent -> new ArrayList<>()).add(node);
                if (!sources.equals(ids)) {
                    sources.stream()
                            .filter(from -> !from.equals(id))
                            .limit(MAX_EDGES - edges.size())
                            .forEach(from -> edges.add(new Edge(from, id)));
                }
            }
        }
        if (!deadLetterTopic.isEmpty()) {
            members.putIfAbsent(Step.idOfTopic(deadLetterTopic), List.of());
        }
        List<Step> all = new ArrayList<>();
        members.forEach(
                (id, nodes) -> all.add(id.startsWith("node:") ? operator(id, nodes) : topic(application, id, nodes)));
        connectTables(all, edges);
        return new Steps(topology, all, edges);
    }

    private static List<String> idsOf(Node node) {
        return node.topics().isEmpty()
                ? List.of("node:" + node.name())
                : node.topics().stream().distinct().map(Step::idOfTopic).toList();
    }

    /** The join of a stream with a table is no child of the table. It only reads its store. */
    private static void connectTables(List<Step> all, Set<Edge> edges) {
        Map<String, Step> writers = new HashMap<>();
        all.stream()
                .filter(step -> !step.isJoin() || step.entries().size() > 1)
                .sorted(Comparator.comparing(Step::isJoin))
                .forEach(step -> step.stores().forEach(store -> writers.putIfAbsent(store, step)));
        all.stream()
                .filter(step -> step.isJoin() && step.entries().size() == 1)
                .forEach(join -> join.stores().stream()
                        .map(writers::get)
                        .filter(Objects::nonNull)
                        .forEach(table -> edges.add(new Edge(table.id(), join.id()))));
    }

    private static Step operator(String id, List<Node> nodes) {
        Set<String> names = nodes.stream().map(Node::name).collect(Collectors.toSet());
        List<Node> entries = nodes.stream()
                .filter(node -> !node.hasInnerTopic() && Collections.disjoint(node.parents(), names))
                .toList();
        if (entries.isEmpty()) {
            // The call begins with an inner topic.
            entries = nodes.stream()
                    .filter(node -> !node.hasInnerTopic())
                    .limit(1)
                    .toList();
        }
        Node first = (entries.isEmpty() ? nodes : entries).get(0);
        String guessed = nodes.stream().anyMatch(CallGroups::isJoinSide) ? "join" : CallGroups.methodOf(first);
        String method = first.method().isEmpty() ? guessed : first.method();
        Stream<String> ownStores = Step.isJoin(method) ? Stream.empty() : first.stores().stream();
        String name = Stream.concat(
                        nodes.stream()
                                .filter(node -> node.topics().isEmpty())
                                .map(node -> PART_OF_JOIN.matcher(node.name()).replaceFirst(""))
                                .sorted(Comparator.comparingInt(String::length)),
                        ownStores)
                .filter(each -> !NUMBERED.matcher(each).find())
                .findFirst()
                .orElse(method);
        return new Step(
                id, name, method, "", nodes, entries.stream().map(Node::name).toList());
    }

    private static Step topic(String application, String id, List<Node> nodes) {
        String topic = id.substring(id.indexOf(':') + 1);
        List<Node> sources = nodes.stream()
                .filter(node -> node.kind() == Kind.SOURCE && !node.hasInnerTopic())
                .toList();
        List<String> entries = (sources.isEmpty() ? nodes : sources)
                .stream()
                        .filter(node -> node.topics().size() == 1 && !node.hasInnerTopic())
                        .map(Node::name)
                        .toList();
        if (!topic.endsWith(TopicState.REPARTITION)
                && !SUBSCRIPTIONS.matcher(topic).find()) {
            return new Step(id, topic, nodes.isEmpty() ? Step.DEAD_LETTERS : Step.TOPIC, topic, nodes, entries);
        }
        String name = (topic.startsWith(application + "-") ? topic.substring(application.length() + 1) : topic)
                .replaceFirst(TopicState.REPARTITION + "$", "");
        return new Step(id, NUMBERED.matcher(name).find() ? "by key" : name, Step.REPARTITION, topic, nodes, entries);
    }
}
