package io.splashdam.perf;

import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Comparison;
import io.splashdam.perf.compare.broker.BrokerWorkloads;
import io.splashdam.perf.compare.streams.StreamsWorkloads;
import io.splashdam.perf.topology.ApplicationOptions;
import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the workloads of {@code perf compare}.
 *
 * @param words names of workloads, or their parts before a hyphen
 */
record WorkloadSelection(List<String> words, Bench bench, int nodes, ApplicationOptions applications) {
    private static final String ALL = "all";

    /** Selects the streams workloads except Nexmark and the variations, which take long, and Flink. */
    private static final String STREAMS = "streams";

    private static final List<String> QUICK = List.of(
            "produce",
            "consume-1kb",
            "batch-1",
            "latency-single",
            "latency-rate",
            "memory",
            "orders",
            "cleanup",
            "startup");
    private static final List<String> FULL =
            List.of("produce", "consume", "batch", "latency", "transactions", "memory", "queue", STREAMS, "startup");
    private static final List<String> QUICK_CLUSTER =
            List.of("produce-1kb", "produce-durable", "latency-rate", "memory", "failover-leader", "startup");
    private static final List<String> FULL_CLUSTER =
            List.of("produce", "latency-rate", "transactions", "memory", "failover", "startup");

    /**
     * Returns the selection for the words of {@code --workloads}, or the default one if there are none.
     *
     * @throws CommandFailure if a word selects nothing
     */
    static WorkloadSelection of(List<String> words, Bench bench, int nodes, ApplicationOptions applications) {
        List<String> forOneNode = bench.isQuick() ? QUICK : FULL;
        List<String> forCluster = bench.isQuick() ? QUICK_CLUSTER : FULL_CLUSTER;
        var selection = new WorkloadSelection(
                words.isEmpty() ? (nodes == 1 ? forOneNode : forCluster) : words, bench, nodes, applications);
        words.forEach(selection::requireKnown);
        return selection;
    }

    /** Returns new instances of all workloads, in the order in which they run. */
    private List<ComparedWorkload> all() {
        var brokers = new BrokerWorkloads(bench, nodes);
        List<ComparedWorkload> all = new ArrayList<>(brokers.steady());
        all.addAll(brokers.queues());
        all.addAll(new StreamsWorkloads(bench, applications).all());
        all.addAll(brokers.failovers());
        all.add(brokers.partitions());
        return all;
    }

    /** Returns new instances of the selected workloads. */
    List<ComparedWorkload> workloads() {
        return all().stream()
                .filter(workload -> words.stream().anyMatch(word -> selects(word, workload)))
                .toList();
    }

    boolean hasStartup() {
        return words.contains(Comparison.STARTUP) || words.contains(ALL);
    }

    private void requireKnown(String word) {
        if (!word.equals(Comparison.STARTUP) && all().stream().noneMatch(workload -> selects(word, workload))) {
            List<String> names = all().stream().map(ComparedWorkload::name).toList();
            throw CommandFailure.usage(
                    "--workloads: '" + word + "' is unknown",
                    "choose from " + String.join(", ", names) + ", " + Comparison.STARTUP + ", pipeline, features, "
                            + STREAMS + " and " + ALL);
        }
    }

    private static boolean selects(String word, ComparedWorkload workload) {
        return (word.equals(ALL) && !workload.name().equals("flink"))
                || (word.equals(STREAMS)
                        && workload.isStreams()
                        && !workload.name().matches("nexmark-.*|variation-.*|flink"))
                || workload.name().equals(word)
                || workload.name().startsWith(word + "-");
    }
}
