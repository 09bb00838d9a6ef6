package io.splashdam.console.snapshot;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Node;
import java.util.List;
import java.util.stream.Stream;

/**
 * Represents a topic of a topology with its sources and sinks, or the nodes that one call of the DSL has added.
 *
 * @param method the method of the DSL, or the kind of a topic
 * @param topic empty for an operator
 * @param entries the nodes whose records count as those of the step. None if they also receive those of other topics
 */
public record Step(String id, String name, String method, String topic, List<Node> nodes, List<String> entries) {
    public static final String TOPIC = "topic";
    public static final String REPARTITION = "repartition";
    public static final String DEAD_LETTERS = "dead letter topic";

    /** Returns the id of the step of a topic. */
    public static String idOfTopic(String topic) {
        return "topic:" + topic;
    }

    static boolean isJoin(String method) {
        return method.equals("join") || method.endsWith("Join");
    }

    boolean isJoin() {
        return isJoin(method);
    }

    public boolean isOperator() {
        return topic.isEmpty();
    }

    /** Returns true for a topic that the application reads, except for its repartition topics. */
    public boolean isInput() {
        return method.equals(TOPIC) && has(InstanceReport.Kind.SOURCE);
    }

    /** Returns true for a topic that it writes, with the same exception. */
    public boolean isOutput() {
        return method.equals(DEAD_LETTERS) || (method.equals(TOPIC) && has(InstanceReport.Kind.SINK));
    }

    private boolean has(InstanceReport.Kind kind) {
        return nodes.stream().anyMatch(node -> node.kind() == kind && !node.hasInnerTopic());
    }

    /** Returns the topics whose lag is that of this step: its own one, and those inside its call. */
    public Stream<String> topics() {
        Stream<String> inner = nodes.stream().filter(Node::hasInnerTopic).flatMap(node -> node.topics().stream());
        return Stream.concat(Stream.of(topic), inner).distinct();
    }

    /** Returns the file and line of the call, or an empty text. */
    public String line() {
        return nodes.isEmpty() ? "" : nodes.get(0).line();
    }

    /** Returns the sub-topology of the first node, or -1. */
    public int subTopology() {
        return nodes.isEmpty() ? -1 : nodes.get(0).subTopology();
    }

    public List<String> stores() {
        return nodes.stream().flatMap(node -> node.stores().stream()).distinct().toList();
    }
}
