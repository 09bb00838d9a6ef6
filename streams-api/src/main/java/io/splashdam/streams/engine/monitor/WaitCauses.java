package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.InstanceReport.Waiting;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.monitor.TaskDelay.Kind;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.PipelineGraph;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks at all tasks before the waiting ones, to find the first cause of a wait (docs/internals/order.md#the-order). Two looks
 * are needed: a healthy task has by the second look committed all the input that it had at the first. Owned by one thread.
 */
public final class WaitCauses {
    private final LogClient log;
    private final PipelineGraph graph;
    private final List<Input> inputs = new ArrayList<>();
    private final Map<String, Map<TopicPartition, Commit>> commits = new HashMap<>();
    private final Map<String, List<TaskDelay>> delays = new HashMap<>();
    private final Map<TopicPartition, Long> ends;
    private final Map<TopicPartition, String> transactions = new HashMap<>();

    /** A partition that an upstream task reads. */
    private record Input(Vertex vertex, TopicPartition partition) {
        String task() {
            return vertex.subTopology().id() + "_" + partition.partition();
        }

        String application() {
            return vertex.application().id();
        }
    }

    /** Reads the present state from the log. */
    public WaitCauses(LogClient log, OrderPlan order, List<Waiting> waits) {
        this.log = log;
        this.graph = order.graph();
        for (Vertex vertex : order.upstream()) {
            if (!vertex.inputsInLog().isEmpty()) {
                commits.computeIfAbsent(vertex.application().id(), log::latestCommits);
            }
            vertex.inputsInLog()
                    .forEach(topic -> IntStream.range(0, log.partitionCount(topic))
                            .forEach(number -> inputs.add(new Input(vertex, new TopicPartition(topic, number)))));
        }
        inputs.sort(Comparator.comparing(
                        (Input input) -> graph.upstream(input.vertex).size())
                .thenComparingLong(
                        input -> CommitMetadata.decode(commit(input).metadata()).partitionTimeMs()));
        this.ends = log.logEndOffsets(Stream.concat(
                        inputs.stream().map(Input::partition), waits.stream().flatMap(WaitCauses::partitions))
                .collect(Collectors.toSet()));
        log.oldestTransactions(ends.keySet())
                .forEach((partition, name) -> transactions.put(
                        partition,
                        "the transaction of " + name + " is open in " + partition + " from offset "
                                + log.endOffset(partition)));
    }

    private static Stream<TopicPartition> partitions(Waiting waiting) {
        return waiting.inputs().stream().map(input -> new TopicPartition(input.topic(), input.partition()));
    }

    private Commit commit(Input input) {
        return commits.getOrDefault(input.application(), Map.of()).getOrDefault(input.partition, new Commit(0, ""));
    }

    /** Returns a sentence that names the first cause of a wait, or an empty text. */
    public String find(Waiting waiting, WaitCauses earlier) {
        Set<Vertex> upstream = partitions(waiting)
                .flatMap(partition -> graph.writers(partition.topic()).stream())
                .flatMap(writer -> graph.upstream(writer).stream())
                .collect(Collectors.toSet());
        List<Input> all =
                inputs.stream().filter(input -> upstream.contains(input.vertex)).toList();
        List<Input> behind = all.stream()
                .filter(input -> commit(input).offset() < earlier.ends.getOrDefault(input.partition, 0L))
                .toList();
        // After a change, readers also wait for writers without input (docs/internals/order.md#the-order).
        List<Input> stalled = (behind.isEmpty() ? all : behind)
                .stream()
                        .filter(input ->
                                commit(input).offset() == earlier.commit(input).offset())
                        .toList();
        // A thread that hangs also leaves its transaction open, so that transaction is not the first cause.
        return delay(Kind.STOPPED, stalled)
                .or(() -> Stream.concat(stalled.stream().map(Input::partition), partitions(waiting))
                        .flatMap(partition -> Stream.ofNullable(transactions.get(partition)))
                        .filter(earlier.transactions::containsValue)
                        .findFirst())
                .or(() -> delay(Kind.HOT_KEY, behind))
                .or(() -> delay(Kind.RESTORING, stalled))
                .or(() -> behind.stream().findFirst().map(input -> backlog(input, stalled.contains(input))))
                .map(cause -> "First cause: " + cause + ".")
                .orElse("");
    }

    private Optional<String> delay(Kind kind, List<Input> suspects) {
        return suspects.stream()
                .flatMap(input -> delays.computeIfAbsent(input.application(), id -> TaskDelay.read(log, id)).stream()
                        .filter(delay -> delay.kind() == kind && delay.tasks().contains(input.task())))
                .map(TaskDelay::text)
                .findFirst();
    }

    private String backlog(Input input, boolean isStalled) {
        return "task " + input.task() + " of application " + input.application() + " is at offset "
                + commit(input).offset() + " of " + ends.get(input.partition) + " in " + input.partition
                + (isStalled ? " and does not advance; check whether an instance runs it" : " and does not keep up");
    }
}
