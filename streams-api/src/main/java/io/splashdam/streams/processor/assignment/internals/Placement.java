package io.splashdam.streams.processor.assignment.internals;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.ApplicationState;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import io.splashdam.streams.processor.assignment.KafkaStreamsState;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.processor.assignment.TaskInfo;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Adds tasks to the assignments of processes, in proportion to their threads. Tasks stay where their state is. */
public final class Placement {
    private final AssignmentConfigs configs;
    private final Map<TaskId, TaskInfo> tasks;
    private final List<KafkaStreamsState> processes;
    private final Map<ProcessId, KafkaStreamsAssignment> assignments;

    /** Creates a placement that changes the given assignments. Processes that have none get an empty one. */
    public Placement(ApplicationState state, Map<ProcessId, KafkaStreamsAssignment> assignments) {
        this.configs = state.assignmentConfigs();
        this.tasks = new TreeMap<>(state.allTasks());
        this.processes = List.copyOf(new TreeMap<>(state.kafkaStreamsStates(false)).values());
        this.assignments = assignments;
        processes.forEach(process ->
                assignments.computeIfAbsent(process.processId(), id -> KafkaStreamsAssignment.of(id, Set.of())));
    }

    /**
     * Assigns all tasks as active tasks. The assignments must be empty.
     *
     * @param keepsAll true if processes keep their tasks even beyond their share
     */
    public void addActiveTasks(boolean keepsAll) {
        Map<ProcessId, Integer> shares = shares();
        Predicate<KafkaStreamsState> hasRoom = process -> count(process) < shares.getOrDefault(process.processId(), 0);
        Set<TaskId> left = new TreeSet<>(tasks.keySet());
        left.removeIf(task -> addActive(
                task, process -> process.previousActiveTasks().contains(task) && (keepsAll || hasRoom.test(process))));
        left.removeIf(task ->
                addActive(task, process -> process.previousStandbyTasks().contains(task) && hasRoom.test(process)));
        left.forEach(task -> addActive(task, hasRoom));
    }

    /** Returns the number of active tasks for each process. If loads are equal, a process that has more now gets more. */
    private Map<ProcessId, Integer> shares() {
        Map<ProcessId, Integer> shares = new HashMap<>();
        ToIntFunction<KafkaStreamsState> share = process -> shares.getOrDefault(process.processId(), 0);
        for (int i = 0; i < tasks.size(); i++) {
            processes.stream()
                    .min(Comparator.comparingDouble(
                                    (KafkaStreamsState process) -> load(process, share.applyAsInt(process) + 1))
                            .thenComparingInt(process -> share.applyAsInt(process)
                                    - process.previousActiveTasks().size()))
                    .ifPresent(process -> shares.merge(process.processId(), 1, Integer::sum));
        }
        return shares;
    }

    private boolean addActive(TaskId task, Predicate<KafkaStreamsState> isCandidate) {
        Optional<KafkaStreamsState> best =
                processes.stream().filter(isCandidate).min(byLoad());
        best.ifPresent(process -> of(process).assignTask(new AssignedTask(task, AssignedTask.Type.ACTIVE)));
        return best.isPresent();
    }

    /** Adds standbys until each stateful task has the configured number, or is on all processes. */
    public void addStandbys() {
        List<TaskId> stateful = tasks.values().stream()
                .filter(TaskInfo::isStateful)
                .map(TaskInfo::id)
                .toList();
        double threads = processes.stream()
                .mapToInt(KafkaStreamsState::numProcessingThreads)
                .sum();
        double evenLoad = (tasks.size() + (double) stateful.size() * configs.numStandbyReplicas()) / threads;
        for (TaskId task : stateful) {
            AssignedTask standby = new AssignedTask(task, AssignedTask.Type.STANDBY);
            long present = processes.stream()
                    .filter(process -> standby.equals(of(process).tasks().get(task)))
                    .count();
            for (long i = present; i < configs.numStandbyReplicas(); i++) {
                bestForStandby(task, evenLoad).ifPresent(process -> of(process).assignTask(standby));
            }
        }
    }

    private Optional<KafkaStreamsState> bestForStandby(TaskId task, double evenLoad) {
        Predicate<KafkaStreamsState> hasTask = process -> of(process).tasks().containsKey(task);
        List<Map<String, String>> taken = processes.stream()
                .filter(hasTask)
                .map(KafkaStreamsState::clientTags)
                .toList();
        return processes.stream()
                .filter(hasTask.negate())
                .min(Comparator.comparingInt((KafkaStreamsState process) ->
                                -ClientTags.newValues(configs.rackAwareAssignmentTags(), process.clientTags(), taken))
                        .thenComparing(process -> !hasState(process, task) || load(process, count(process)) >= evenLoad)
                        .thenComparing(byLoad()));
    }

    private static boolean hasState(KafkaStreamsState process, TaskId task) {
        return process.previousStandbyTasks().contains(task)
                || process.previousActiveTasks().contains(task);
    }

    private Comparator<KafkaStreamsState> byLoad() {
        return Comparator.comparingDouble(process -> load(process, count(process) + 1));
    }

    private static double load(KafkaStreamsState process, int taskCount) {
        return (double) taskCount / process.numProcessingThreads();
    }

    private int count(KafkaStreamsState process) {
        return of(process).tasks().size();
    }

    private KafkaStreamsAssignment of(KafkaStreamsState process) {
        return Objects.requireNonNull(assignments.get(process.processId()));
    }
}
