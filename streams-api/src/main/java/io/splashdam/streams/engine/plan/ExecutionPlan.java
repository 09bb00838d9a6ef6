package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.CallSite;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says how an application runs. Immutable.
 *
 * @param topology the graph that the tasks run, with everything that the planner has inserted
 * @param layout what has to be recorded before the plan is used
 * @param findings what the user should know, although the plan can run
 */
public record ExecutionPlan(
        Semantics semantics,
        ProcessorTopology topology,
        Layout layout,
        ExchangeMode exchange,
        TaskPlan tasks,
        List<String> findings) {
    /**
     * Describes a sub-topology to the user.
     *
     * @param inserted for each topic that it reads and that the planner has inserted, the reason
     * @param costs names the operators that need each update of a table, or convert each value
     */
    public record Stage(
            int id,
            int tasks,
            List<String> reads,
            Map<String, String> inserted,
            List<String> calls,
            List<String> writes,
            List<String> costs) {}

    /** Returns the stages, writers before their readers. */
    public List<Stage> stages() {
        return new Upstream(topology)
                .writersFirst(topology.subTopologies()).stream()
                        .map(this::stage)
                        .toList();
    }

    private Stage stage(SubTopology subTopology) {
        List<String> reads = subTopology.sources().stream()
                .flatMap(source -> source.topicsOrPattern().stream())
                .toList();
        return new Stage(
                subTopology.id(),
                tasks.partitions().getOrDefault(subTopology.id(), 0),
                reads,
                topology.repartitions().stream()
                        .filter(each -> each.isInserted() && reads.contains(each.topic()))
                        .collect(Collectors.toMap(Repartition::topic, Repartition::reason)),
                subTopology.nodes().stream()
                        .filter(ProcessorNode.class::isInstance)
                        .flatMap(node -> topology.nodeCallSite(node.name()).stream())
                        .distinct()
                        .map(CallSite::toString)
                        .toList(),
                subTopology.sinks().stream()
                        .map(sink -> sink.topicExtractor() == null ? sink.topic() : "(chosen by a function)")
                        .distinct()
                        .toList(),
                subTopology.nodes().stream()
                        .flatMap(node -> costs(subTopology, node))
                        .distinct()
                        .toList());
    }

    private Stream<String> costs(SubTopology subTopology, TopologyNode node) {
        String label =
                topology.nodeCallSite(node.name()).map(CallSite::toString).orElse(node.name());
        String conversion =
                new Conversions(topology, exchange, semantics.serdes().value()).of(node);
        return Stream.of(
                        tasks.order().describeUpdates(subTopology, node),
                        conversion.isEmpty() ? "" : "converts each value with " + conversion)
                .filter(text -> !text.isEmpty())
                .map(text -> label + " " + text);
    }

    /** Returns the number of instances that can be active at the same time. */
    public int maxInstances() {
        return exchange.hasTopics() ? tasks.taskCount() : 1;
    }

    public ThreadPlan threads() {
        return new ThreadPlan(semantics.threads(), topology, tasks, exchange);
    }

    /** Says why an application with {@code exchange=local} has it. */
    public String reasonForOneInstance() {
        String returning = topology.subTopologies().stream()
                .flatMap(subTopology -> tasks.order().returningTopics(subTopology.id()).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (!returning.isEmpty()) {
            return "records come back through " + returning + " to tasks that cannot be split";
        }
        if (semantics.exchange() != null) {
            return "that is set";
        }
        return semantics.defaultExchange() == ExchangeMode.LOCAL
                ? "it is embedded in a single node"
                : "it has run so before";
    }

    /** Returns the stages, the inserted exchanges and the possible parallelism, in several lines. */
    public String explain() {
        StringBuilder text =
                new StringBuilder("Application " + semantics.applicationId() + " has " + tasks(tasks.taskCount()));
        text.append(
                exchange.hasTopics()
                        ? ", and each task can run on another thread or instance.\n"
                        : " on one active instance (exchange=local), because " + reasonForOneInstance() + ".\n");
        text.append("  " + threads().explain() + "\n");
        if (Bypass.isPossible(this)) {
            text.append("  While one instance has all tasks, it repartitions in memory.\n");
        }
        int number = 0;
        List<Stage> stages = stages();
        for (Stage stage : stages) {
            text.append("  Stage " + ++number + ": " + tasks(stage.tasks) + " (" + stage.id + "_*)\n");
            stage.reads.forEach(topic -> text.append(
                    "    reads   " + topicLabel(topic, "from", stages, Stage::writes) + remarks(stage, topic) + "\n"));
            stage.calls.forEach(call -> text.append("    runs    " + call + "\n"));
            stage.writes.forEach(
                    topic -> text.append("    writes  " + topicLabel(topic, "to", stages, Stage::reads) + "\n"));
            stage.costs.forEach(cost -> text.append("    cost    " + cost + "\n"));
        }
        findings.forEach(finding -> text.append("  Warning: " + finding + "\n"));
        return text.toString();
    }

    /** Names a repartition topic without a name of its own after the stages at its other end. */
    private String topicLabel(
            String topic, String direction, List<Stage> stages, Function<Stage, List<String>> otherEnd) {
        if (!topology.isRepartition(topic) || !CallSite.isGenerated(topic)) {
            return topic;
        }
        return IntStream.range(0, stages.size())
                .filter(index -> otherEnd.apply(stages.get(index)).contains(topic))
                .mapToObj(index -> "stage " + (index + 1))
                .collect(Collectors.joining(" and ", "a repartition topic " + direction + " ", ""));
    }

    private String remarks(Stage stage, String topic) {
        String reason = stage.inserted.get(topic);
        String cost = tasks.order().mergedTopics().contains(topic)
                ? " (waits for the slowest writer, and for about two commits)"
                : "";
        return (isInMemory(topic) ? " (in memory)" : cost)
                + (reason == null ? "" : "\n            inserted because " + reason);
    }

    private static String tasks(int count) {
        return count + (count == 1 ? " task" : " tasks");
    }

    /** Returns true if the results of one record take several paths, and meet again behind a topic with positions. */
    public boolean mergesPathsInLog() {
        return semantics.isByTime()
                && tasks.order().observesPaths()
                && tasks.order().mergedTopics().stream().anyMatch(topic -> !isInMemory(topic));
    }

    private boolean isInMemory(String topic) {
        return !exchange.hasTopics() && topology.isRepartition(topic);
    }

    /** Returns true for a repartition topic whose records reach their reader in any order, unless they stay in memory. */
    public boolean isUnordered(String topic) {
        return topology.isRepartition(topic)
                && (exchange != ExchangeMode.PACKED || !tasks.order().hasPositions(topic));
    }
}
