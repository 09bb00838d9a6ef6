package io.splashdam.console.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final int SEEDS = Integer.getInteger("planner.seeds", 200);

    @Test
    void emptyingABrokerCopiesOnlyItsReplicas() {
        forSeeds(random -> {
            int brokers = random.nextInt(4, 10);
            List<Placement> before = randomPartitions(random, brokers, 3, 3);

            List<Placement> after =
                    planned(before, new Planner.Brokers(ids(brokers - 1), Set.of(brokers), Map.of()), false);

            assertThat(replicasOn(after, brokers)).isZero();
            assertThat(copies(before, after)).isEqualTo(replicasOn(before, brokers));
            assertThat(after)
                    .containsAll(before.stream()
                            .filter(p -> !p.replicas().contains(brokers))
                            .toList());
        });
    }

    @Test
    void growingFromOneNodeSpreadsReplicasAndLeaders() {
        forSeeds(random -> {
            List<Integer> brokers = ids(random.nextInt(3, 6));
            List<Placement> before = randomPartitions(random, 1, 1, 3);

            List<Placement> after = planned(before, only(brokers), false);

            assertThat(copies(before, after)).isEqualTo(2L * before.size());
            assertEven(brokers.subList(1, brokers.size()), id -> replicasOn(after, id));
            assertEven(brokers, id -> leadersOn(after, id));
        });
    }

    @Test
    void balancingCopiesTheMinimumAndIsStable() {
        forSeeds(random -> {
            int old = random.nextInt(3, 8);
            int factor = random.nextInt(1, 4);
            List<Integer> brokers = ids(old + random.nextInt(4));
            List<Placement> before = randomPartitions(random, old, factor, factor);
            long floor = (long) before.size() * factor / brokers.size();
            long lacking = brokers.stream()
                    .mapToLong(id -> Math.max(0, floor - replicasOn(before, id)))
                    .sum();
            long excess = brokers.stream()
                    .mapToLong(id -> Math.max(0, replicasOn(before, id) - floor - 1))
                    .sum();

            List<Placement> after = planned(before, only(brokers), true);

            assertEven(brokers, id -> replicasOn(after, id));
            assertEven(brokers, id -> leadersOn(after, id));
            assertThat(copies(before, after)).isEqualTo(Math.max(lacking, excess));
            assertThat(Planner.plan(after, only(brokers), true)).isEmpty();
        });
    }

    @Test
    void balancingUsesAsManyRacksAsPossible() {
        forSeeds(random -> {
            List<Integer> ids = ids(random.nextInt(4, 12));
            Map<Integer, String> racks =
                    ids.stream().collect(Collectors.toMap(id -> id, id -> "rack" + random.nextInt(4)));
            var brokers = new Planner.Brokers(ids, Set.of(), racks);
            int factor = random.nextInt(1, 5);

            List<Placement> after = planned(randomPartitions(random, 4, 3, factor), brokers, true);

            int expected = Math.min(factor, Set.copyOf(racks.values()).size());
            assertThat(after)
                    .allMatch(p ->
                            p.replicas().stream().map(racks::get).distinct().count() == expected);
            ids.stream()
                    .collect(Collectors.groupingBy(racks::get))
                    .values()
                    .forEach(rack -> assertEven(rack, id -> replicasOn(after, id)));
            assertThat(Planner.plan(after, brokers, true)).isEmpty();
        });
    }

    @Test
    void replacementIsInTheRackThatWouldBeMissing() {
        var brokers = new Planner.Brokers(List.of(2, 3, 4), Set.of(1), Map.of(1, "a", 2, "b", 3, "b", 4, "a"));

        assertThat(planned(List.of(partition("t", 0, List.of(1, 2), 0, 2)), brokers, false)
                        .get(0)
                        .replicas())
                .containsExactly(2, 4);
    }

    @Test
    void shrinkingCopiesNothingAndKeepsReplicasThatAreInSync() {
        forSeeds(random -> {
            List<Placement> before = randomPartitions(random, 5, 3, 2).stream()
                    .map(p -> new Placement(
                            p.id(),
                            p.replicas(),
                            p.replicas().stream().filter(id -> id != 1).toList(),
                            0,
                            2))
                    .toList();

            List<Placement> after = planned(before, only(ids(5)), false);

            assertThat(copies(before, after)).isZero();
            assertThat(replicasOn(after, 1)).isZero();
        });
    }

    @Test
    void newBrokerGetsItsShareOfEachTopic() {
        List<Placement> before = IntStream.range(0, 54)
                .mapToObj(i -> partition(i < 48 ? "many" : "few", i, List.of(1 + i % 2), 0, 1))
                .toList();

        assertThat(replicasOn(planned(before, only(ids(3)), true).subList(48, 54), 3))
                .isEqualTo(2);
    }

    @Test
    void leadershipsOfAFailedBrokerGoToSeveralOthers() {
        List<Placement> before = IntStream.range(0, 120)
                .mapToObj(i -> partition("t", i, List.of(9), 0, 3))
                .toList();

        List<Placement> after = planned(before, new Planner.Brokers(ids(6), Set.of(9), Map.of()), true);

        assertThat(after.stream()
                        .map(Placement::replicas)
                        .filter(replicas -> replicas.get(0) == 1)
                        .map(replicas -> replicas.get(1))
                        .distinct())
                .hasSizeGreaterThan(3);
    }

    @Test
    void largeReplicasAreExchangedForSmallOnes() {
        List<Placement> before = IntStream.range(0, 8)
                .mapToObj(i -> partition("t", i, List.of(1 + i / 4), i < 4 ? 1L << 30 : 100, 1))
                .toList();

        List<Placement> after = planned(before, only(ids(2)), true);

        assertThat(replicasOn(after.subList(0, 4), 2)).isEqualTo(2);
        assertThat(replicasOn(after, 2)).isEqualTo(4);
        assertThat(Planner.plan(after, only(ids(2)), true)).isEmpty();
    }

    @Test
    @Tag("soak")
    void largeClusterIsBalanced() {
        List<Placement> before = IntStream.range(0, 20_000)
                .mapToObj(i ->
                        partition("t" + i / 100, i, List.of(1 + i % 90, 1 + (i + 1) % 90, 1 + (i + 2) % 90), 0, 3))
                .toList();
        Map<Integer, String> racks = ids(99).stream().collect(Collectors.toMap(id -> id, id -> "rack" + id % 3));

        List<Placement> after = planned(before, new Planner.Brokers(ids(99), Set.of(), racks), true);

        assertEven(ids(99), id -> replicasOn(after, id));
        assertEven(ids(99), id -> leadersOn(after, id));
    }

    private static void forSeeds(Consumer<Random> test) {
        IntStream.range(0, SEEDS)
                .forEach(seed -> assertThatCode(() -> test.accept(new Random(seed * 7_919L)))
                        .as("seed %d", seed)
                        .doesNotThrowAnyException());
    }

    private static List<Placement> randomPartitions(Random random, int brokers, int factor, int newFactor) {
        List<Integer> ids = new ArrayList<>(ids(brokers));
        List<Placement> partitions = new ArrayList<>();
        for (int number = random.nextInt(40); number >= 0; number--) {
            Collections.shuffle(ids, random);
            partitions.add(
                    partition("t" + random.nextInt(4), number, List.copyOf(ids.subList(0, factor)), 0, newFactor));
        }
        return partitions;
    }

    private static Placement partition(String topic, int number, List<Integer> replicas, long bytes, int factor) {
        return new Placement(new TopicPartition(topic, number), replicas, replicas, bytes, factor);
    }

    private static List<Placement> planned(List<Placement> before, Planner.Brokers brokers, boolean isBalancing) {
        var plan = Planner.plan(before, brokers, isBalancing);
        List<Placement> after = before.stream()
                .map(p -> partition(
                        p.id().topic(),
                        p.id().partition(),
                        plan.getOrDefault(p.id(), p.replicas()),
                        p.sizeBytes(),
                        p.factor()))
                .toList();
        assertThat(after)
                .allMatch(p -> p.replicas().size() == p.factor()
                        && Set.copyOf(p.replicas()).size() == p.factor());
        return after;
    }

    private static Planner.Brokers only(List<Integer> ids) {
        return new Planner.Brokers(ids, Set.of(), Map.of());
    }

    private static List<Integer> ids(int count) {
        return IntStream.rangeClosed(1, count).boxed().toList();
    }

    private static long copies(List<Placement> before, List<Placement> after) {
        return IntStream.range(0, before.size())
                .mapToLong(i -> after.get(i).replicas().stream()
                        .filter(id -> !before.get(i).replicas().contains(id))
                        .count())
                .sum();
    }

    private static long replicasOn(List<Placement> partitions, int broker) {
        return partitions.stream().filter(p -> p.replicas().contains(broker)).count();
    }

    private static long leadersOn(List<Placement> partitions, int broker) {
        return partitions.stream().filter(p -> p.replicas().get(0) == broker).count();
    }

    private static void assertEven(List<Integer> brokers, Function<Integer, Long> load) {
        List<Long> loads = brokers.stream().map(load).toList();
        assertThat(Collections.max(loads) - Collections.min(loads))
                .as("%s", loads)
                .isLessThanOrEqualTo(1);
    }
}
