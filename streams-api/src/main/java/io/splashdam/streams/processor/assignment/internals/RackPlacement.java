package io.splashdam.streams.processor.assignment.internals;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.ApplicationState;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask.Type;
import io.splashdam.streams.processor.assignment.KafkaStreamsState;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.processor.assignment.TaskInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Moves tasks to processes in whose racks their partitions have replicas (KIP-925). */
public final class RackPlacement {
    private final AssignmentConfigs configs;
    private final List<KafkaStreamsState> processes;
    private final Map<TaskId, TaskInfo> tasks;
    private final long trafficCost;
    private final long moveCost;

    /** A task on the process with this index. */
    private record Copy(TaskId task, int process) {}

    private RackPlacement(ApplicationState state, Set<TaskId> chosen, long trafficCost, long moveCost) {
        this.configs = state.assignmentConfigs();
        this.processes = List.copyOf(new TreeMap<>(state.kafkaStreamsStates(false)).values());
        this.tasks = new TreeMap<>(state.allTasks());
        this.trafficCost = trafficCost;
        this.moveCost = moveCost;
        tasks.keySet().retainAll(chosen);
    }

    /** Returns a placement for the chosen tasks. Returns nothing if the strategy is {@code none}, or a rack is unknown. */
    public static Optional<RackPlacement> of(
            ApplicationState state, Set<TaskId> chosen, int trafficCost, int moveCost) {
        return Optional.of(new RackPlacement(state, chosen, trafficCost, moveCost))
                .filter(RackPlacement::isPossible);
    }

    private boolean isPossible() {
        return !configs.rackAwareAssignmentStrategy().equals("none")
                && processes.stream().allMatch(process -> process.rackId().isPresent())
                && tasks.values().stream()
                        .flatMap(task -> task.topicPartitions().stream())
                        .allMatch(partition -> partition.rackIds().isPresent());
    }

    /** Exchanges active tasks so that the sum of the costs is minimal. */
    public void optimizeActive(Map<ProcessId, KafkaStreamsAssignment> assignments) {
        boolean isBySubTopology = configs.rackAwareAssignmentStrategy().equals("balance_subtopology");
        copies(assignments, Type.ACTIVE).stream()
                .collect(Collectors.groupingBy(
                        copy -> isBySubTopology ? copy.task().subtopology() : 0))
                .values()
                .forEach(group -> optimizeActive(group, assignments));
    }

    private void optimizeActive(List<Copy> copies, Map<ProcessId, KafkaStreamsAssignment> assignments) {
        int[] owners = copies.stream().mapToInt(Copy::process).toArray();
        long[][] costs = copies.stream()
                .map(copy -> IntStream.range(0, processes.size())
                        .mapToLong(to -> traffic(copy.task(), to, Type.ACTIVE) + (to == copy.process() ? 0 : moveCost))
                        .toArray())
                .toArray(long[][]::new);
        CheapestOwners.optimize(owners, costs);
        for (int i = 0; i < owners.length; i++) {
            move(copies.get(i), owners[i], Type.ACTIVE, assignments);
        }
    }

    /** Exchanges pairs of standbys where that lowers the costs. */
    public void optimizeStandbys(Map<ProcessId, KafkaStreamsAssignment> assignments) {
        List<Copy> copies = copies(assignments, Type.STANDBY);
        for (int i = 0; i < copies.size(); i++) {
            for (int j = i + 1; j < copies.size(); j++) {
                Copy one = copies.get(i);
                Copy other = copies.get(j);
                if (saving(one, other.process()) + saving(other, one.process()) > 0
                        && mayMove(one, other.process(), assignments)
                        && mayMove(other, one.process(), assignments)) {
                    copies.set(i, move(one, other.process(), Type.STANDBY, assignments));
                    copies.set(j, move(other, one.process(), Type.STANDBY, assignments));
                }
            }
        }
    }

    private long saving(Copy standby, int to) {
        return traffic(standby.task(), standby.process(), Type.STANDBY)
                - traffic(standby.task(), to, Type.STANDBY)
                - moveCost;
    }

    private boolean mayMove(Copy standby, int to, Map<ProcessId, KafkaStreamsAssignment> assignments) {
        List<Map<String, String>> others = IntStream.range(0, processes.size())
                .filter(index -> index != standby.process()
                        && assignment(index, assignments).tasks().containsKey(standby.task()))
                .mapToObj(index -> processes.get(index).clientTags())
                .toList();
        List<String> keys = configs.rackAwareAssignmentTags();
        return !assignment(to, assignments).tasks().containsKey(standby.task())
                && ClientTags.newValues(keys, processes.get(to).clientTags(), others)
                        >= ClientTags.newValues(
                                keys, processes.get(standby.process()).clientTags(), others);
    }

    private long traffic(TaskId task, int process, Type type) {
        String rack = processes.get(process).rackId().orElseThrow();
        return trafficCost
                * Objects.requireNonNull(tasks.get(task)).topicPartitions().stream()
                        .filter(partition -> type == Type.ACTIVE || partition.isChangelog())
                        .filter(partition -> !partition.rackIds().orElseThrow().contains(rack))
                        .count();
    }

    private List<Copy> copies(Map<ProcessId, KafkaStreamsAssignment> assignments, Type type) {
        List<Copy> copies = new ArrayList<>();
        for (int process = 0; process < processes.size(); process++) {
            for (AssignedTask task : assignment(process, assignments).tasks().values()) {
                if (task.type() == type && tasks.containsKey(task.id())) {
                    copies.add(new Copy(task.id(), process));
                }
            }
        }
        return copies;
    }

    private Copy move(Copy copy, int to, Type type, Map<ProcessId, KafkaStreamsAssignment> assignments) {
        AssignedTask task = new AssignedTask(copy.task(), type);
        assignment(copy.process(), assignments).removeTask(task);
        assignment(to, assignments).assignTask(task);
        return new Copy(copy.task(), to);
    }

    private KafkaStreamsAssignment assignment(int process, Map<ProcessId, KafkaStreamsAssignment> assignments) {
        return assignments.computeIfAbsent(
                processes.get(process).processId(), id -> KafkaStreamsAssignment.of(id, Set.of()));
    }
}
