package io.splashdam.streams.processor.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import io.splashdam.streams.processor.assignment.internals.AssignmentCheck;
import io.splashdam.streams.processor.assignment.internals.Placement;
import io.splashdam.streams.processor.assignment.internals.RackPlacement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Provides steps from which a {@link TaskAssignor} can be built. */
public final class TaskAssignmentUtils {
    private TaskAssignmentUtils() {}

    /** Decides whether a standby task may move to another instance. */
    @FunctionalInterface
    public interface MoveStandbyTaskPredicate {
        /** Returns true if the move is allowed. */
        boolean canMoveStandbyTask(
                KafkaStreamsState source,
                KafkaStreamsState destination,
                TaskId taskId,
                Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignment);
    }

    /** Specifies which tasks are moved closer to their partitions, and at which costs. Immutable. */
    public static final class RackAwareOptimizationParams {
        private final ApplicationState state;
        private final Set<TaskId> tasks;
        private final OptionalInt trafficCost;
        private final OptionalInt nonOverlapCost;

        private RackAwareOptimizationParams(
                ApplicationState state, Set<TaskId> tasks, OptionalInt trafficCost, OptionalInt nonOverlapCost) {
            this.state = state;
            this.tasks = tasks;
            this.trafficCost = trafficCost;
            this.nonOverlapCost = nonOverlapCost;
        }

        /** Returns parameters for all tasks, with the costs of the application's settings. */
        public static RackAwareOptimizationParams of(ApplicationState applicationState) {
            AssignmentConfigs configs = applicationState.assignmentConfigs();
            return new RackAwareOptimizationParams(
                    applicationState,
                    applicationState.allTasks().keySet(),
                    configs.rackAwareTrafficCost(),
                    configs.rackAwareNonOverlapCost());
        }

        /** Returns a copy for the tasks that have stores. */
        public RackAwareOptimizationParams forStatefulTasks() {
            return forTasks(tasksWithState(true));
        }

        /** Returns a copy for the tasks that have no stores. */
        public RackAwareOptimizationParams forStatelessTasks() {
            return forTasks(tasksWithState(false));
        }

        private SortedSet<TaskId> tasksWithState(boolean isStateful) {
            return state.allTasks().values().stream()
                    .filter(task -> task.isStateful() == isStateful)
                    .map(TaskInfo::id)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        /** Returns a copy for the given tasks. */
        public RackAwareOptimizationParams forTasks(SortedSet<TaskId> tasksToOptimize) {
            return new RackAwareOptimizationParams(state, Set.copyOf(tasksToOptimize), trafficCost, nonOverlapCost);
        }

        /** Returns a copy with another cost for each partition that has no replica in the instance's rack. */
        public RackAwareOptimizationParams withTrafficCostOverride(int trafficCostOverride) {
            return new RackAwareOptimizationParams(state, tasks, OptionalInt.of(trafficCostOverride), nonOverlapCost);
        }

        /** Returns a copy with another cost for each task that moves. */
        public RackAwareOptimizationParams withNonOverlapCostOverride(int nonOverlapCostOverride) {
            return new RackAwareOptimizationParams(state, tasks, trafficCost, OptionalInt.of(nonOverlapCostOverride));
        }

        private Optional<RackPlacement> placement() {
            return trafficCost.isEmpty() || nonOverlapCost.isEmpty()
                    ? Optional.empty()
                    : RackPlacement.of(state, tasks, trafficCost.getAsInt(), nonOverlapCost.getAsInt());
        }
    }

    /** Returns the first reason why an assignment is invalid, or {@code NONE}. */
    public static TaskAssignor.AssignmentError validateTaskAssignment(
            ApplicationState applicationState, TaskAssignor.TaskAssignment taskAssignment) {
        return AssignmentCheck.of(applicationState, taskAssignment.assignment());
    }

    /** Returns assignments in which all instances keep their active and standby tasks. */
    public static Map<ProcessId, KafkaStreamsAssignment> identityAssignment(ApplicationState applicationState) {
        Map<ProcessId, KafkaStreamsAssignment> assignments = new HashMap<>();
        applicationState.kafkaStreamsStates(false).forEach((id, process) -> {
            KafkaStreamsAssignment same = KafkaStreamsAssignment.of(id, Set.of());
            process.previousStandbyTasks()
                    .forEach(task -> same.assignTask(new AssignedTask(task, AssignedTask.Type.STANDBY)));
            process.previousActiveTasks()
                    .forEach(task -> same.assignTask(new AssignedTask(task, AssignedTask.Type.ACTIVE)));
            assignments.put(id, same);
        });
        return assignments;
    }

    /**
     * Adds standbys until each stateful task has {@code num.standby.replicas}, or is on all instances. The copies of a
     * task differ in as many of the {@code rack.aware.assignment.tags} as possible.
     */
    public static void defaultStandbyTaskAssignment(
            ApplicationState applicationState, Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignments) {
        new Placement(applicationState, kafkaStreamsAssignments).addStandbys();
    }

    /**
     * Exchanges active tasks so that the sum of the costs is minimal. Each instance keeps its number of tasks. With the
     * strategy {@code balance_subtopology}, it keeps its number for each sub-topology.
     *
     * <p>Does nothing if the strategy is {@code none}, or if a cost or a rack is unknown.
     */
    public static void optimizeRackAwareActiveTasks(
            RackAwareOptimizationParams optimizationParams,
            Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignments) {
        optimizationParams.placement().ifPresent(racks -> racks.optimizeActive(kafkaStreamsAssignments));
    }

    /**
     * Exchanges pairs of standby tasks where that lowers the costs of reading their changelogs, and keeps their client
     * tags as different as they are. Does nothing in the same cases as {@link #optimizeRackAwareActiveTasks}.
     */
    public static void optimizeRackAwareStandbyTasks(
            RackAwareOptimizationParams optimizationParams,
            Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignments) {
        optimizationParams.placement().ifPresent(racks -> racks.optimizeStandbys(kafkaStreamsAssignments));
    }
}
