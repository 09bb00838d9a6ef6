package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.console.StepReason;
import io.splashdam.broker.console.StepReport;
import io.splashdam.broker.console.WaitingResults;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.NodeCounts;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.StepNodes;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Combines the counts of the nodes to totals for each step, and derives what the operators do not count
 * (docs/internals/design/monitoring.md). Immutable.
 */
public final class StepTotals {
    private final ProcessorTopology topology;
    private final Map<String, NodeCounts> counts;
    private final Map<String, WaitingResults> waiting;

    private StepTotals(ProcessorTopology topology, Map<String, NodeCounts> counts, AppMeter meter) {
        this.topology = topology;
        this.counts = counts;
        this.waiting = meter.waitingResults();
    }

    /** Returns the totals of an instance, in the order of the calls that have added the steps. */
    public static List<StepReport> of(ProcessorTopology topology, AppMeter meter) {
        return of(topology, meter.counts(), meter);
    }

    /** Returns the totals for other counts than those since the start. */
    public static List<StepReport> of(ProcessorTopology topology, Map<String, NodeCounts> counts, AppMeter meter) {
        return StepNodes.of(topology).stream()
                .map(new StepTotals(topology, counts, meter)::report)
                .toList();
    }

    private StepReport report(StepNodes step) {
        NodeCounts others = sum(step.others().stream());
        NodeCounts core = sum(step.core().stream());
        NodeCounts all = core.plus(others);
        long received = sum(step.entries()).in();
        long out = step.main() instanceof SinkNode
                ? received - core.explained()
                : sum(step.exits()).out();
        long rest = received - out - core.explained();
        Map<StepReason, Long> reasons = new EnumMap<>(StepReason.class);
        reasons.putAll(all.reasons());
        if (rest > 0) {
            long waits = Math.min(rest, waitingIn(step));
            reasons.merge(StepReason.WAITING, waits, Long::sum);
            reasons.merge(reasonOfRest(step.main()), rest - waits, Long::sum);
        }
        return new StepReport(
                step.main().name(),
                step.name(topology),
                step.call().place(),
                received + others.explained(),
                out,
                Math.max(0, -rest),
                byId(reasons, false),
                byId(reasons, true),
                all.join());
    }

    private NodeCounts sum(Stream<TopologyNode> nodes) {
        return nodes.map(node -> counts.getOrDefault(node.name(), NodeCounts.NONE))
                .reduce(NodeCounts.NONE, NodeCounts::plus);
    }

    private long waitingIn(StepNodes step) {
        return step.core().stream()
                .mapToLong(node ->
                        waiting.getOrDefault(node.name(), WaitingResults.NONE).count())
                .sum();
    }

    /** Returns the reason of the records that a step has neither forwarded nor counted. */
    private static StepReason reasonOfRest(TopologyNode main) {
        OperatorKind kind = main instanceof ProcessorNode node ? node.operator().kind() : OperatorKind.PASS;
        return switch (kind) {
            case PASS,
                    MAP_VALUES,
                    FILTER,
                    BRANCH,
                    FLAT_MAP_VALUES,
                    SELECT_KEY,
                    MAP,
                    FLAT_MAP,
                    TO_STREAM,
                    DEDUPLICATE,
                    STREAM_TABLE_JOIN -> StepReason.UNFINISHED;
            case ASYNC, DELAY -> StepReason.WAITING;
            case PROCESSOR, TIMERS -> StepReason.NOT_FORWARDED;
            case REGROUP,
                    TABLE_TRANSFORMER,
                    TABLE_SOURCE,
                    DERIVED_TABLE,
                    COUNT,
                    AGGREGATE,
                    TOP_N,
                    SUPPRESS_BY_TIME,
                    SUPPRESS_UNTIL_CLOSE,
                    STREAM_JOIN,
                    TABLE_JOIN,
                    FOREIGN_KEY_JOIN -> StepReason.MERGED;
        };
    }

    private static Map<String, Long> byId(Map<StepReason, Long> reasons, boolean isForwarded) {
        Map<String, Long> byId = new LinkedHashMap<>();
        reasons.forEach((reason, count) -> {
            if (count > 0 && reason.isForwarded() == isForwarded) {
                byId.put(reason.id(), count);
            }
        });
        return byId;
    }
}
