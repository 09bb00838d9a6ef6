package io.splashdam.broker.coordinator.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.coordinator.group.streams.StickyTaskAssignor.MemberSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The balance and the number of standby tasks are also checked by {@code StreamsSimulation}. */
class StickyTaskAssignorTest {
    @Test
    void fewTasksAreSpreadOverProcesses() {
        List<MemberSpec> members =
                List.of(member("a1", "a", 0), member("a2", "a", 1), member("b1", "b"), member("b2", "b"));

        Map<String, Tasks> targets = assign(members, 2, 0);

        assertThat(targets.get("a1").active()).containsExactly(task(0));
        assertThat(targets.get("b1").active()).containsExactly(task(1));
    }

    @Test
    void taskMovesToItsStandbyOrElseToTheNewestState() {
        Tasks standby = Tasks.mutable();
        standby.standby().add(task(0));
        List<MemberSpec> members = List.of(
                new MemberSpec("a", "a", Map.of(), Tasks.NONE, Map.of(task(0), 9L, task(1), 5L)),
                new MemberSpec("b", "b", Map.of(), Tasks.NONE, Map.of(task(1), 7L)),
                new MemberSpec("c", "c", Map.of(), standby, Map.of()));

        Map<String, Tasks> targets = assign(members, 3, 0);

        assertThat(targets.get("c").active()).containsExactly(task(0));
        assertThat(targets.get("b").active()).containsExactly(task(1));
    }

    @Test
    void standbyTasksRunInAnotherZone() {
        List<MemberSpec> members = IntStream.range(0, 4)
                .mapToObj(i -> new MemberSpec("m" + i, "p" + i, Map.of("zone", "z" + i / 2), Tasks.NONE, Map.of()))
                .toList();

        Map<String, Tasks> targets = StickyTaskAssignor.assign(members, tasks(8), tasks(8), 1, List.of("zone"));

        Set<GroupTask> inFirstZone = new HashSet<>();
        Stream.of("m0", "m1").forEach(id -> targets.get(id).roles().forEach(inFirstZone::addAll));
        assertThat(inFirstZone).hasSize(8);
        assertThat(targets.values()).allMatch(target -> target.standby().size() == 2);
    }

    @Test
    void repeatedAssignmentMovesNothingAndANewMemberOnlyWhatItNeeds() {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int count = random.nextInt(1, 30);
            int replicas = random.nextInt(3);
            List<MemberSpec> members = IntStream.range(0, random.nextInt(1, 9))
                    .mapToObj(i -> member("m" + i, "p" + random.nextInt(4)))
                    .toList();
            Map<String, Tasks> first = assign(members, count, replicas);
            List<MemberSpec> running = new ArrayList<>();
            members.forEach(each -> running.add(
                    new MemberSpec(each.memberId(), each.processId(), Map.of(), first.get(each.memberId()), Map.of())));

            assertThat(assign(running, count, replicas)).as("seed %d", seed).isEqualTo(first);

            running.add(member("new", "new"));
            Map<String, Tasks> second = assign(running, count, replicas);
            long gained = members.stream()
                    .map(MemberSpec::memberId)
                    .flatMap(id -> second.get(id).active().stream()
                            .filter(task -> !first.get(id).active().contains(task)))
                    .count();
            assertThat(gained)
                    .as("seed %d: tasks that moved between old members", seed)
                    .isZero();
        }
    }

    private static Map<String, Tasks> assign(List<MemberSpec> members, int count, int replicas) {
        return StickyTaskAssignor.assign(members, tasks(count), tasks(count), replicas, List.of());
    }

    private static MemberSpec member(String id, String process, int... active) {
        Tasks current = Tasks.mutable();
        IntStream.of(active).forEach(partition -> current.active().add(task(partition)));
        return new MemberSpec(id, process, Map.of(), current, Map.of());
    }

    private static SortedSet<GroupTask> tasks(int count) {
        return IntStream.range(0, count)
                .mapToObj(StickyTaskAssignorTest::task)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static GroupTask task(int partition) {
        return new GroupTask("0", partition);
    }
}
