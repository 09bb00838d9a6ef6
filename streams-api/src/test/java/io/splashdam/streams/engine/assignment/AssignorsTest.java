package io.splashdam.streams.engine.assignment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.engine.assignment.TaskAssignment.Share;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask.Type;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.processor.assignment.TaskAssignmentUtils;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import io.splashdam.streams.processor.assignment.TaskAssignor.AssignmentError;
import io.splashdam.streams.processor.assignment.TaskInfo;
import io.splashdam.streams.processor.assignment.TaskTopicPartition;
import io.splashdam.streams.processor.assignment.assignors.StickyTaskAssignor;
import io.splashdam.streams.processor.assignment.internals.AssignmentCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The assignor and the steps that the API offers to applications (KIP-924). */
class AssignorsTest {
    private static final TaskId STATEFUL = new TaskId(0, 0);
    private static final TaskId STATELESS = new TaskId(1, 0);

    private static ProcessId process(int number) {
        return new ProcessId(new UUID(0, number));
    }

    private static Candidate member(int process, int thread, Set<TaskId> owned, Set<TaskId> standby) {
        return new Candidate(
                process + "-" + thread,
                process(process).toString(),
                owned,
                standby,
                Map.of(),
                "",
                Map.of(),
                "rack" + process % 2);
    }

    /** Sub-topology 0 has a store. Partitions alternate between two racks, beginning with rack 1. */
    private static GroupState state(List<Candidate> members, int partitions, int standbys, String strategy) {
        Map<TaskId, TaskInfo> tasks = new TreeMap<>();
        for (int i = 0; i < 2 * partitions; i++) {
            TaskId id = new TaskId(i / partitions, i % partitions);
            TaskTopicPartition partition = new GroupState.Partition(
                    new TopicPartition("t" + id.subtopology(), id.partition()),
                    true,
                    id.subtopology() == 0,
                    each -> Optional.of(Set.of("rack" + (each.partition() + 1) % 2)));
            tasks.put(
                    id, new GroupState.Task(id, id.subtopology() == 0 ? Set.of("store") : Set.of(), Set.of(partition)));
        }
        return new GroupState(
                members,
                tasks,
                new AssignmentConfigs(0, 1, standbys, 60_000, List.of(), 10, 1, strategy),
                () -> Map.of(STATEFUL, 50L));
    }

    private static KafkaStreamsAssignment assigned(int process, TaskId task, Type type) {
        return KafkaStreamsAssignment.of(process(process), Set.of(new AssignedTask(task, type)));
    }

    @Test
    void stickyAssignorIsValidProportionalAndStable() {
        for (long seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            int partitions = 1 + random.nextInt(8);
            int standbys = random.nextInt(3);
            Map<String, Share> before = Map.of();
            for (int step = 0; step < 4; step++) {
                List<Integer> threads =
                        random.ints(1 + random.nextInt(4), 1, 4).boxed().toList();
                GroupState state = state(members(threads, before), partitions, standbys, "none");
                before = assignAndCheck("seed " + seed, state, standbys);
                Map<String, Share> again = assignAndCheck(
                        "seed " + seed, state(members(threads, before), partitions, standbys, "none"), standbys);
                before.forEach((id, share) -> assertThat(again.get(id).active()).isEqualTo(share.active()));
            }
        }
    }

    private static List<Candidate> members(List<Integer> threads, Map<String, Share> shares) {
        List<Candidate> members = new ArrayList<>();
        for (int process = 0; process < threads.size(); process++) {
            for (int thread = 0; thread < threads.get(process); thread++) {
                Share share = shares.getOrDefault(process + "-" + thread, new Share(Set.of(), Set.of()));
                members.add(member(process, thread, share.active(), share.standby()));
            }
        }
        return members;
    }

    private static Map<String, Share> assignAndCheck(String run, GroupState state, int standbys) {
        TaskAssignor.TaskAssignment result = new StickyTaskAssignor().assign(state);
        assertThat(TaskAssignmentUtils.validateTaskAssignment(state, result))
                .as(run)
                .isEqualTo(AssignmentError.NONE);
        Set<TaskId> stateful = state.allTasks().keySet().stream()
                .filter(task -> task.subtopology() == 0)
                .collect(Collectors.toSet());
        Map<String, Share> shares =
                GroupPlan.of(result.assignment(), state.members(), stateful).shares();
        assertThat(shares.values().stream().flatMap(share -> share.active().stream()))
                .as(run)
                .containsExactlyInAnyOrderElementsOf(state.allTasks().keySet());
        int least = state.allTasks().size() / shares.size();
        assertThat(shares.values())
                .as(run)
                .allMatch(share ->
                        share.active().size() >= least && share.active().size() <= least + 1);
        assertThat(shares.values().stream()
                        .mapToInt(share -> share.standby().size())
                        .sum())
                .as(run)
                .isEqualTo(
                        stateful.size() * Math.min(standbys, result.assignment().size() - 1));
        return shares;
    }

    @Test
    void invalidAssignmentsAreRecognized() {
        GroupState state = state(members(List.of(1, 1), Map.of()), 1, 0, "none");
        KafkaStreamsAssignment first = assigned(0, STATEFUL, Type.ACTIVE);
        KafkaStreamsAssignment second = assigned(1, STATELESS, Type.ACTIVE);

        Map.of(
                        AssignmentError.NONE, List.of(first, second),
                        AssignmentError.ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES,
                                List.of(first, assigned(1, STATEFUL, Type.ACTIVE)),
                        AssignmentError.INVALID_STANDBY_TASK, List.of(first, assigned(1, STATELESS, Type.STANDBY)),
                        AssignmentError.MISSING_PROCESS_ID, List.of(first),
                        AssignmentError.UNKNOWN_PROCESS_ID, List.of(first, second, assigned(2, STATEFUL, Type.STANDBY)),
                        AssignmentError.UNKNOWN_TASK_ID, List.of(first, assigned(1, new TaskId(7, 0), Type.ACTIVE)))
                .forEach((error, assignments) ->
                        assertThat(AssignmentCheck.of(state, assignments)).isEqualTo(error));
    }

    @Test
    void identityKeepsTasksAndLagsAreComputedOnRequest() {
        GroupState state = state(
                List.of(member(0, 0, Set.of(STATEFUL), Set.of()), member(1, 0, Set.of(), Set.of(STATEFUL))),
                1,
                1,
                "none");

        assertThat(TaskAssignmentUtils.identityAssignment(state)
                        .get(process(1))
                        .tasks()
                        .values())
                .containsExactly(new AssignedTask(STATEFUL, Type.STANDBY));
        assertThat(state.kafkaStreamsStates(true).values())
                .extracting(each -> each.lagFor(STATEFUL))
                .containsExactly(-2L, 50L);
        assertThatThrownBy(() -> state.kafkaStreamsStates(false).get(process(0)).lagFor(STATEFUL))
                .isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void tasksMoveIntoTheRacksOfTheirPartitions() {
        GroupState state = state(members(List.of(1, 1), Map.of()), 4, 0, "min_traffic");

        for (KafkaStreamsAssignment each :
                new StickyTaskAssignor().assign(state).assignment()) {
            long number = each.processId().id().getLeastSignificantBits();
            assertThat(each.tasks().keySet()).hasSize(4).allMatch(task -> (task.partition() + 1) % 2 == number);
        }
    }

    @Test
    void standbysMoveIntoTheRacksOfTheirChangelogs() {
        GroupState state = state(members(List.of(1, 1), Map.of()), 2, 1, "min_traffic");
        Map<ProcessId, KafkaStreamsAssignment> assignments = new HashMap<>(Map.of(
                process(0),
                assigned(0, STATEFUL, Type.STANDBY),
                process(1),
                assigned(1, new TaskId(0, 1), Type.STANDBY)));

        TaskAssignmentUtils.optimizeRackAwareStandbyTasks(
                TaskAssignmentUtils.RackAwareOptimizationParams.of(state), assignments);

        assertThat(assignments.get(process(1)).tasks()).containsOnlyKeys(STATEFUL);
    }
}
