package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.broker.console.InstanceReport;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the inputs of an application from which a sub-topology has its number of tasks. */
final class TaskInputs {
    private TaskInputs() {}

    /** Returns the inputs that the sub-topology reads itself, or else those of its writers, with their partitions. */
    static Map<String, Integer> of(int subTopology, InstanceReport report) {
        Map<String, Integer> partitions = new TreeMap<>();
        Set<Integer> seen = new HashSet<>(Set.of(subTopology));
        Deque<Integer> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            List<String> topics = topicsReadBy(open.remove(), report);
            List<String> inputs = topics.stream()
                    .filter(topic -> writersOf(topic, report).isEmpty())
                    .toList();
            inputs.forEach(topic -> partitions.put(topic, partitionsOf(topic, report)));
            if (inputs.isEmpty()) {
                topics.stream()
                        .flatMap(topic -> writersOf(topic, report).stream())
                        .filter(seen::add)
                        .forEach(open::add);
            }
        }
        return partitions;
    }

    private static List<String> topicsReadBy(int subTopology, InstanceReport report) {
        return report.topology().stream()
                .filter(node -> node.kind() == InstanceReport.Kind.SOURCE && node.subTopology() == subTopology)
                .flatMap(node -> node.topics().stream())
                .toList();
    }

    private static List<Integer> writersOf(String topic, InstanceReport report) {
        return report.topology().stream()
                .filter(node ->
                        node.kind() == InstanceReport.Kind.SINK && node.topics().contains(topic))
                .map(InstanceReport.Node::subTopology)
                .toList();
    }

    private static int partitionsOf(String topic, InstanceReport report) {
        return (int) report.inputs().stream()
                .filter(input -> input.topic().equals(topic))
                .count();
    }
}
