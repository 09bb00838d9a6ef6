package io.splashdam.streams.processor.assignment.assignors;

import io.splashdam.streams.processor.assignment.ApplicationState;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.processor.assignment.TaskAssignmentUtils;
import io.splashdam.streams.processor.assignment.TaskAssignmentUtils.RackAwareOptimizationParams;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import io.splashdam.streams.processor.assignment.internals.Placement;
import java.time.Instant;
import java.util.TreeMap;

/**
 * Distributes tasks in proportion to the threads of the instances, and moves as few as possible. Unlike the default
 * assignor, it moves a stateful task at once, so that the task pauses until its stores are restored.
 */
public class StickyTaskAssignor implements TaskAssignor {
    /** The default of {@code rack.aware.assignment.traffic_cost}. */
    public static final int DEFAULT_STICKY_TRAFFIC_COST = 1;

    /** The default of {@code rack.aware.assignment.non_overlap_cost}. */
    public static final int DEFAULT_STICKY_NON_OVERLAP_COST = 10;

    private final boolean mustPreserveActiveTaskAssignment;

    /** Creates an assignor that balances the tasks. */
    public StickyTaskAssignor() {
        this(false);
    }

    /**
     * Creates an assignor.
     *
     * @param mustPreserveActiveTaskAssignment true if no running task may move; another rebalance then follows at once
     */
    public StickyTaskAssignor(boolean mustPreserveActiveTaskAssignment) {
        this.mustPreserveActiveTaskAssignment = mustPreserveActiveTaskAssignment;
    }

    @Override
    public TaskAssignment assign(ApplicationState applicationState) {
        TreeMap<ProcessId, KafkaStreamsAssignment> assignments = new TreeMap<>();
        Placement placement = new Placement(applicationState, assignments);
        placement.addActiveTasks(mustPreserveActiveTaskAssignment);
        if (mustPreserveActiveTaskAssignment) {
            placement.addStandbys();
            if (!assignments.isEmpty()) {
                assignments.put(
                        assignments.firstKey(),
                        assignments.firstEntry().getValue().withFollowupRebalance(Instant.EPOCH));
            }
            return new TaskAssignment(assignments.values());
        }
        AssignmentConfigs configs = applicationState.assignmentConfigs();
        RackAwareOptimizationParams costs = RackAwareOptimizationParams.of(applicationState)
                .withTrafficCostOverride(configs.rackAwareTrafficCost().orElse(DEFAULT_STICKY_TRAFFIC_COST))
                .withNonOverlapCostOverride(configs.rackAwareNonOverlapCost().orElse(DEFAULT_STICKY_NON_OVERLAP_COST));
        TaskAssignmentUtils.optimizeRackAwareActiveTasks(costs.forStatefulTasks(), assignments);
        // Moving a task without stores costs nothing.
        TaskAssignmentUtils.optimizeRackAwareActiveTasks(
                costs.forStatelessTasks().withTrafficCostOverride(1).withNonOverlapCostOverride(0), assignments);
        placement.addStandbys();
        TaskAssignmentUtils.optimizeRackAwareStandbyTasks(costs, assignments);
        return new TaskAssignment(assignments.values());
    }
}
