package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.JoinReport;
import io.splashdam.broker.console.StepReason;
import java.util.EnumMap;
import java.util.Map;

/**
 * Holds what has become of the records of one node.
 *
 * @param out the records that it has forwarded, each counted once for all children. 0 for a sink
 * @param reasons only those that have occurred
 */
public record NodeCounts(long in, long out, Map<StepReason, Long> reasons, JoinReport join) {
    /** The counts of a node that has done nothing. */
    public static final NodeCounts NONE = new NodeCounts(0, 0, Map.of(), JoinReport.NONE);

    public NodeCounts plus(NodeCounts other) {
        Map<StepReason, Long> sums = new EnumMap<>(StepReason.class);
        sums.putAll(reasons);
        other.reasons.forEach((reason, count) -> sums.merge(reason, count, Long::sum));
        return new NodeCounts(in + other.in, out + other.out, sums, join.plus(other.join));
    }

    /** Returns the records that have no output, for any reason. */
    public long explained() {
        return reasons.entrySet().stream()
                .filter(each -> !each.getKey().isForwarded())
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
