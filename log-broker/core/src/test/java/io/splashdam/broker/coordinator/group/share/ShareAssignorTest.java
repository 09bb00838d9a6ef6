package io.splashdam.broker.coordinator.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.coordinator.assignor.Assignment;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareAssignorTest {
    private static final UUID JOBS = new UUID(1, 1);
    private static final UUID MAILS = new UUID(1, 2);

    @Test
    void partitionsAndMembersAreBalancedAfterEachChange() {
        for (long seed = 1; seed <= 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SortedMap<String, SortedSet<UUID>> members = new TreeMap<>();
            Map<String, Assignment> targets = Map.of();
            for (int step = 0; step < 30; step++) {
                members.remove("m" + random.nextInt(30));
                members.put("m" + random.nextInt(30), topics(JOBS, MAILS));
                Assignment all = partitions(JOBS, 1 + random.nextInt(9)).plus(partitions(MAILS, random.nextInt(4)));

                targets = assign(members, all, targets);

                checkBalance(targets, all, "seed " + seed);
                assertThat(assign(members, all, targets)).as("seed %d", seed).isEqualTo(targets);
            }
        }
    }

    private static void checkBalance(Map<String, Assignment> targets, Assignment all, String run) {
        IntSummaryStatistics counts =
                targets.values().stream().mapToInt(Assignment::count).summaryStatistics();
        assertThat(counts.getMin()).as(run).isPositive().isGreaterThanOrEqualTo(counts.getMax() - 1);
        int sharing = (int) Math.ceil((double) targets.size() / all.count());
        assertThat(counts.getSum()).as(run).isEqualTo((long) sharing * all.count());
        all.partitions()
                .forEach((topicId, numbers) -> assertThat(numbers)
                        .as(run)
                        .allMatch(number -> targets.values().stream()
                                        .filter(target -> target.of(topicId).contains(number))
                                        .count()
                                == sharing));
    }

    @Test
    void membersOnlyGiveUpPartitionsWhenAnotherOneJoins() {
        Assignment all = partitions(JOBS, 24);
        SortedMap<String, SortedSet<UUID>> members = new TreeMap<>();
        Map<String, Assignment> before = Map.of();
        for (int count = 24; count > 0; count--) {
            members.put("m" + count, topics(JOBS));

            Map<String, Assignment> after = assign(members, all, before);

            before.forEach((memberId, former) ->
                    assertThat(after.get(memberId).minus(former)).isEqualTo(Assignment.EMPTY));
            before = after;
        }
    }

    @Test
    void eachTopicIsSharedAmongItsOwnSubscribers() {
        SortedMap<String, SortedSet<UUID>> members =
                new TreeMap<>(Map.of("a", topics(JOBS), "b", topics(JOBS, MAILS), "c", topics()));

        Map<String, Assignment> targets = assign(members, partitions(JOBS, 1).plus(partitions(MAILS, 3)), Map.of());

        assertThat(targets)
                .isEqualTo(Map.of(
                        "a",
                        partitions(JOBS, 1),
                        "b",
                        partitions(JOBS, 1).plus(partitions(MAILS, 3)),
                        "c",
                        Assignment.EMPTY));
    }

    private static Map<String, Assignment> assign(
            SortedMap<String, SortedSet<UUID>> members, Assignment all, Map<String, Assignment> previous) {
        return ShareAssignor.assign(members, all, memberId -> previous.getOrDefault(memberId, Assignment.EMPTY));
    }

    private static SortedSet<UUID> topics(UUID... ids) {
        return new TreeSet<>(List.of(ids));
    }

    private static Assignment partitions(UUID topicId, int count) {
        return Assignment.of(Map.of(topicId, IntStream.range(0, count).boxed().toList()));
    }
}
