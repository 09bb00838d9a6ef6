package io.splashdam.streams.engine.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Members join and leave at random. Every task must have exactly one owner, the tasks must be distributed evenly, and no task may move
 * without need.
 */
class TaskAssignmentTest {
    private final Set<TaskId> tasks = new TreeSet<>();
    private final Set<TaskId> stateful = new TreeSet<>();

    private void tasks(int statefulCount, int others) {
        tasks.clear();
        stateful.clear();
        for (int i = 0; i < statefulCount; i++) {
            stateful.add(new TaskId(1, i));
        }
        tasks.addAll(stateful);
        for (int i = 0; i < others; i++) {
            tasks.add(new TaskId(0, i));
        }
    }

    @Test
    void tasksAreDistributedEvenlyAndStayWithTheirOwners() {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            tasks(random.nextInt(20), 1 + random.nextInt(20));
            Map<String, Set<TaskId>> owned = new HashMap<>();
            for (int step = 0; step < 20; step++) {
                Set<String> ids = new TreeSet<>();
                for (int i = 1 + random.nextInt(6); i > 0; i--) {
                    ids.add("m" + random.nextInt(8));
                }
                owned.keySet().retainAll(ids);
                List<Candidate> members = new ArrayList<>();
                ids.forEach(
                        id -> members.add(new Candidate(id, "p-" + id, owned.getOrDefault(id, Set.of()), Map.of())));
                int standbys = random.nextInt(3);
                Map<String, TaskAssignment.Share> shares =
                        TaskAssignment.of(tasks, stateful, members, standbys, List.of());
                check("seed " + seed + ", step " + step, shares, members, standbys);
                Map<String, TaskAssignment.Share> again =
                        TaskAssignment.of(tasks, stateful, owning(members, shares), standbys, List.of());
                assertThat(active(again))
                        .as("seed %d: no task moves without need", seed)
                        .isEqualTo(active(shares));
                owned.clear();
                owned.putAll(active(shares));
            }
        }
    }

    private static List<Candidate> owning(List<Candidate> members, Map<String, TaskAssignment.Share> shares) {
        return members.stream()
                .map(member -> new Candidate(
                        member.id(), member.process(), shares.get(member.id()).active(), Map.of()))
                .toList();
    }

    private static Map<String, Set<TaskId>> active(Map<String, TaskAssignment.Share> shares) {
        Map<String, Set<TaskId>> active = new HashMap<>();
        shares.forEach((id, share) -> active.put(id, share.active()));
        return active;
    }

    private void check(String run, Map<String, TaskAssignment.Share> shares, List<Candidate> members, int standbys) {
        List<TaskId> all = shares.values().stream()
                .flatMap(share -> share.active().stream())
                .toList();
        assertThat(all).as(run).containsExactlyInAnyOrderElementsOf(tasks);
        int least = tasks.size() / members.size();
        int leastStateful = stateful.size() / members.size();
        for (TaskAssignment.Share share : shares.values()) {
            assertThat(share.active().size()).as(run).isBetween(least, least + 1);
            Set<TaskId> withStores = new HashSet<>(share.active());
            withStores.retainAll(stateful);
            assertThat(withStores.size()).as(run).isBetween(leastStateful, leastStateful + 1);
            assertThat(share.standby()).as(run).noneMatch(share.active()::contains);
        }
        Map<TaskId, Long> copies = shares.values().stream()
                .flatMap(share -> share.standby().stream())
                .collect(Collectors.groupingBy(task -> task, Collectors.counting()));
        int possible = Math.min(standbys, members.size() - 1);
        stateful.forEach(
                task -> assertThat(copies.getOrDefault(task, 0L)).as(run).isEqualTo(possible));
    }

    @Test
    void membersThatJoinOneByOneGetTheirPartOfEachSubTopology() {
        for (int partition = 0; partition < 12; partition++) {
            stateful.addAll(List.of(new TaskId(0, partition), new TaskId(1, partition)));
            tasks.addAll(List.of(new TaskId(2, partition), new TaskId(3, partition)));
        }
        tasks.addAll(stateful);
        List<Candidate> members = new ArrayList<>();
        for (int count = 1; count <= 6; count++) {
            members.add(new Candidate("m" + count, "p-m" + count, Set.of(), Map.of()));
            Map<String, TaskAssignment.Share> shares = TaskAssignment.of(tasks, stateful, members, 0, List.of());
            for (TaskAssignment.Share share : shares.values()) {
                assertThat(share.active().stream()
                                .collect(Collectors.groupingBy(TaskId::subtopology, Collectors.counting()))
                                .values())
                        .hasSize(4)
                        .allSatisfy(size -> assertThat(size).isBetween(12L / members.size(), 12L / members.size() + 1));
            }
            List<Candidate> owners = owning(members, shares);
            members.clear();
            members.addAll(owners);
        }
    }

    @Test
    void taskGoesToTheProcessWithMostOfItsState() {
        tasks(4, 0);
        TaskId first = new TaskId(1, 0);
        TaskId second = new TaskId(1, 1);
        Map<String, TaskAssignment.Share> shares = TaskAssignment.of(
                tasks,
                stateful,
                List.of(
                        new Candidate("a", "p", Set.of(), Map.of(first, 10L, second, 99L)),
                        new Candidate("b", "q", Set.of(), Map.of(first, 80L, second, 20L))),
                0,
                List.of());
        assertThat(shares.get("a").active()).contains(second).hasSize(2);
        assertThat(shares.get("b").active()).contains(first).hasSize(2);
    }
}
