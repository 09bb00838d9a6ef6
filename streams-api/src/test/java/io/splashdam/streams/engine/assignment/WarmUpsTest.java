package io.splashdam.streams.engine.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.assignment.TaskAssignment.Share;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Instances join a group with large stores. No task may run on an instance that is behind, and the group must become balanced. */
class WarmUpsTest {
    private static final long END = 1_000_000;

    @Test
    void tasksMoveOnlyToInstancesThatHaveCaughtUp() {
        for (long seed = 0; seed < 150; seed++) {
            Random random = new Random(seed);
            Map<TaskId, Long> ends = new TreeMap<>();
            IntStream.range(0, 1 + random.nextInt(12)).forEach(partition -> ends.put(new TaskId(0, partition), END));
            AssignmentConfigs configs =
                    new AssignmentConfigs(100L, 1 + random.nextInt(3), random.nextInt(2), 60_000L, List.of());
            List<Candidate> members = new ArrayList<>(List.of(new Candidate("first", "first", ends.keySet(), ends)));
            for (int process = 1 + random.nextInt(3); process > 0; process--) {
                for (int thread = 1 + random.nextInt(2); thread > 0; thread--) {
                    members.add(new Candidate(process + "-" + thread, "p" + process, Set.of(), Map.of()));
                }
            }
            converge("seed " + seed, members, ends, configs);
        }
    }

    private static void converge(String run, List<Candidate> first, Map<TaskId, Long> ends, AssignmentConfigs configs) {
        List<Candidate> members = first;
        for (int round = 0; round <= ends.size() + 1; round++) {
            Map<String, Share> balanced =
                    TaskAssignment.of(ends.keySet(), ends.keySet(), members, configs.numStandbyReplicas(), List.of());
            GroupPlan plan = WarmUps.towards(balanced, members, ends, configs, 0);
            check(run, plan, members, ends, configs);
            if (plan.followUpsMs().isEmpty()) {
                assertThat(plan.shares()).as(run).isEqualTo(balanced);
                return;
            }
            members = caughtUp(members, plan);
        }
        throw new AssertionError(run + ": the group does not become balanced");
    }

    private static void check(
            String run, GroupPlan plan, List<Candidate> members, Map<TaskId, Long> ends, AssignmentConfigs configs) {
        assertThat(plan.shares().values().stream().flatMap(share -> share.active().stream()))
                .as(run)
                .containsExactlyInAnyOrderElementsOf(ends.keySet());
        assertThat(plan.shares().values().stream()
                        .mapToInt(share -> share.standby().size())
                        .sum())
                .as(run)
                .isLessThanOrEqualTo(ends.size() * configs.numStandbyReplicas() + configs.maxWarmupReplicas());
        Set<String> copies = new HashSet<>();
        for (Candidate member : members) {
            Share share = plan.shares().get(member.id());
            assertThat(share.active()).as(run).allMatch(task -> member.lag(task, END) == 0);
            assertThat(Stream.concat(share.active().stream(), share.standby().stream()))
                    .as("%s: a process has one copy of a task", run)
                    .allMatch(task -> copies.add(member.process() + " " + task));
        }
    }

    /** Returns the members after their standbys have caught up. The stores that they have given up fall behind. */
    private static List<Candidate> caughtUp(List<Candidate> members, GroupPlan plan) {
        Map<String, Map<TaskId, Long>> stored = new HashMap<>();
        for (Candidate member : members) {
            Share share = plan.shares().get(member.id());
            Map<TaskId, Long> ofProcess = stored.computeIfAbsent(member.process(), any -> new HashMap<>());
            member.stored().keySet().forEach(task -> ofProcess.putIfAbsent(task, END / 2));
            Stream.concat(share.active().stream(), share.standby().stream()).forEach(task -> ofProcess.put(task, END));
        }
        return members.stream()
                .map(member -> new Candidate(
                        member.id(),
                        member.process(),
                        plan.shares().get(member.id()).active(),
                        plan.shares().get(member.id()).standby(),
                        stored.get(member.process()),
                        "",
                        Map.of(),
                        ""))
                .toList();
    }

    @Test
    void standbysAreInOtherZonesThanTheirActiveTasks() {
        Set<TaskId> tasks = IntStream.range(0, 12)
                .mapToObj(partition -> new TaskId(0, partition))
                .collect(Collectors.toSet());
        List<Candidate> members = IntStream.range(0, 6)
                .mapToObj(i -> new Candidate(
                        "m" + i, "p" + i, Set.of(), Set.of(), Map.of(), "", Map.of("zone", "z" + i / 2), ""))
                .toList();

        Map<String, Share> shares = TaskAssignment.of(tasks, tasks, members, 2, List.of("zone"));

        for (TaskId task : tasks) {
            assertThat(members)
                    .filteredOn(member -> shares.get(member.id()).active().contains(task)
                            || shares.get(member.id()).standby().contains(task))
                    .extracting(member -> member.tags().get("zone"))
                    .containsExactlyInAnyOrder("z0", "z1", "z2");
        }
    }
}
