package io.splashdam.streams.processor.assignment;

import io.splashdam.streams.StreamsConfig;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings for the assignment of tasks. The constructors throw a {@link ConfigException} for an invalid
 * value. Immutable.
 */
public class AssignmentConfigs {
    private static final long MIN_PROBING_INTERVAL_MS = 60_000;

    private final long acceptableRecoveryLag;
    private final int maxWarmupReplicas;
    private final int numStandbyReplicas;
    private final long probingRebalanceIntervalMs;
    private final List<String> rackAwareAssignmentTags;
    private final OptionalInt rackAwareTrafficCost;
    private final OptionalInt rackAwareNonOverlapCost;
    private final String rackAwareAssignmentStrategy;

    /** Creates the settings. A cost that is null or empty is not set. */
    public AssignmentConfigs(
            long acceptableRecoveryLag,
            int maxWarmupReplicas,
            int numStandbyReplicas,
            long probingRebalanceIntervalMs,
            List<String> rackAwareAssignmentTags,
            @Nullable OptionalInt rackAwareTrafficCost,
            @Nullable OptionalInt rackAwareNonOverlapCost,
            String rackAwareAssignmentStrategy) {
        ConfigDef.Range.atLeast(0).ensureValid("acceptable.recovery.lag", acceptableRecoveryLag);
        ConfigDef.Range.atLeast(1).ensureValid("max.warmup.replicas", maxWarmupReplicas);
        ConfigDef.Range.atLeast(MIN_PROBING_INTERVAL_MS)
                .ensureValid("probing.rebalance.interval.ms", probingRebalanceIntervalMs);
        ConfigDef.ValidString.in("none", "min_traffic", "balance_subtopology")
                .ensureValid("rack.aware.assignment.strategy", rackAwareAssignmentStrategy);
        this.acceptableRecoveryLag = acceptableRecoveryLag;
        this.maxWarmupReplicas = maxWarmupReplicas;
        this.numStandbyReplicas = numStandbyReplicas;
        this.probingRebalanceIntervalMs = probingRebalanceIntervalMs;
        this.rackAwareAssignmentTags = List.copyOf(rackAwareAssignmentTags);
        this.rackAwareTrafficCost = Objects.requireNonNullElse(rackAwareTrafficCost, OptionalInt.empty());
        this.rackAwareNonOverlapCost = Objects.requireNonNullElse(rackAwareNonOverlapCost, OptionalInt.empty());
        this.rackAwareAssignmentStrategy = rackAwareAssignmentStrategy;
    }

    /** Creates settings with both costs. */
    public AssignmentConfigs(
            long acceptableRecoveryLag,
            int maxWarmupReplicas,
            int numStandbyReplicas,
            long probingRebalanceIntervalMs,
            List<String> rackAwareAssignmentTags,
            int rackAwareTrafficCost,
            int rackAwareNonOverlapCost,
            String rackAwareAssignmentStrategy) {
        this(
                acceptableRecoveryLag,
                maxWarmupReplicas,
                numStandbyReplicas,
                probingRebalanceIntervalMs,
                rackAwareAssignmentTags,
                OptionalInt.of(rackAwareTrafficCost),
                OptionalInt.of(rackAwareNonOverlapCost),
                rackAwareAssignmentStrategy);
    }

    /** Creates settings that ignore the racks of brokers. */
    public AssignmentConfigs(
            Long acceptableRecoveryLag,
            Integer maxWarmupReplicas,
            Integer numStandbyReplicas,
            Long probingRebalanceIntervalMs,
            List<String> rackAwareAssignmentTags) {
        this(
                acceptableRecoveryLag,
                maxWarmupReplicas,
                numStandbyReplicas,
                probingRebalanceIntervalMs,
                rackAwareAssignmentTags,
                OptionalInt.empty(),
                OptionalInt.empty(),
                "none");
    }

    /** Returns the settings of an application. */
    public static AssignmentConfigs of(StreamsConfig configs) {
        return new AssignmentConfigs(
                configs.getLong("acceptable.recovery.lag"),
                configs.getInt("max.warmup.replicas"),
                configs.getInt("num.standby.replicas"),
                configs.getLong("probing.rebalance.interval.ms"),
                configs.getList("rack.aware.assignment.tags"),
                optional(configs.getInt("rack.aware.assignment.traffic_cost")),
                optional(configs.getInt("rack.aware.assignment.non_overlap_cost")),
                configs.getString("rack.aware.assignment.strategy"));
    }

    private static OptionalInt optional(@Nullable Integer cost) {
        return cost == null ? OptionalInt.empty() : OptionalInt.of(cost);
    }

    /** Returns {@code acceptable.recovery.lag}: the offsets by which stores may be behind to count as caught up. */
    public long acceptableRecoveryLag() {
        return acceptableRecoveryLag;
    }

    /** Returns {@code max.warmup.replicas}: how many additional standbys may prepare a move at the same time. */
    public int maxWarmupReplicas() {
        return maxWarmupReplicas;
    }

    /** Returns {@code num.standby.replicas}. */
    public int numStandbyReplicas() {
        return numStandbyReplicas;
    }

    /** Returns {@code probing.rebalance.interval.ms}: the longest time between rebalances while tasks warm up. */
    public long probingRebalanceIntervalMs() {
        return probingRebalanceIntervalMs;
    }

    /** Returns {@code rack.aware.assignment.tags}: the client tags in which the copies of a task should differ. */
    public List<String> rackAwareAssignmentTags() {
        return rackAwareAssignmentTags;
    }

    /** Returns {@code rack.aware.assignment.traffic_cost}: the cost of a partition without a replica in the rack. */
    public OptionalInt rackAwareTrafficCost() {
        return rackAwareTrafficCost;
    }

    /** Returns {@code rack.aware.assignment.non_overlap_cost}: the cost of moving a task. */
    public OptionalInt rackAwareNonOverlapCost() {
        return rackAwareNonOverlapCost;
    }

    /** Returns {@code rack.aware.assignment.strategy}. */
    public String rackAwareAssignmentStrategy() {
        return rackAwareAssignmentStrategy;
    }

    @Override
    public String toString() {
        return "AssignmentConfigs{acceptableRecoveryLag=" + acceptableRecoveryLag + ", maxWarmupReplicas="
                + maxWarmupReplicas + ", numStandbyReplicas=" + numStandbyReplicas + ", probingRebalanceIntervalMs="
                + probingRebalanceIntervalMs + ", rackAwareAssignmentTags=" + rackAwareAssignmentTags
                + ", rackAwareTrafficCost=" + rackAwareTrafficCost + ", rackAwareNonOverlapCost="
                + rackAwareNonOverlapCost + ", rackAwareAssignmentStrategy=" + rackAwareAssignmentStrategy + "}";
    }
}
