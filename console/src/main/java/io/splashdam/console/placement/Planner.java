package io.splashdam.console.placement;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.common.TopicPartition;

/**
 * Computes the replicas of partitions. Its priorities are, in this order: few copies, many racks for each partition, equal
 * numbers of replicas, and equal numbers of preferred leaders. When it balances, the number of copies comes last instead.
 */
public final class Planner {
    private final Brokers brokers;
    private final List<Draft> drafts;
    private final Loads loads = new Loads();

    /**
     * The brokers of a plan. One that is neither a target nor leaving keeps its replicas, but gets no more.
     *
     * @param targets the brokers that may get replicas; earlier ones get the first
     * @param leaving the brokers that must lose their replicas
     * @param racks the rack of each broker that has one
     */
    public record Brokers(List<Integer> targets, Set<Integer> leaving, Map<Integer, String> racks) {
        /** Returns the highest replication factor that a partition with these replicas can get. */
        public int maxFactor(List<Integer> replicas) {
            return targets.size()
                    + (int) replicas.stream()
                            .filter(id -> !targets.contains(id) && !leaving.contains(id))
                            .count();
        }
    }

    private Planner(List<Placement> partitions, Brokers brokers) {
        this.brokers = brokers;
        drafts = partitions.stream()
                .map(each -> new Draft(each, brokers.racks()))
                .toList();
    }

    /**
     * Returns the new replicas of the partitions that change, in the order of the input. Thread-safe.
     *
     * @param partitions no factor may exceed {@link Brokers#maxFactor}
     * @param isBalancing whether replicas that could stay may move too
     */
    public static Map<TopicPartition, List<Integer>> plan(
            List<Placement> partitions, Brokers brokers, boolean isBalancing) {
        var planner = new Planner(partitions, brokers);
        planner.placeRequiredReplicas();
        if (isBalancing) {
            planner.balanceReplicas();
        }
        planner.balanceLeaders(isBalancing);
        Map<TopicPartition, List<Integer>> plan = new LinkedHashMap<>();
        planner.drafts.stream()
                .filter(Draft::isChanged)
                .forEach(draft -> plan.put(draft.original.id(), List.copyOf(draft.replicas)));
        return plan;
    }

    private void placeRequiredReplicas() {
        for (Draft draft : drafts) {
            draft.replicas.removeAll(brokers.leaving());
            draft.replicas.forEach(broker -> loads.add(draft, broker));
        }
        drafts.forEach(this::shrink);
        drafts.forEach(this::grow);
        levelReplicas(Leveler.FORBIDDEN);
    }

    /** Drops replicas that are out of sync first, because the controller waits until all remaining ones are in sync. */
    private void shrink(Draft draft) {
        while (draft.replicas.size() > draft.original.factor()) {
            Integer dropped = Collections.max(
                    draft.replicas, Comparator.comparingInt(draft::copies).thenComparing(bySuitability(draft)));
            draft.replicas.remove(dropped);
            loads.remove(draft, dropped);
        }
    }

    private void grow(Draft draft) {
        while (draft.replicas.size() < draft.original.factor()) {
            int added = bestTarget(draft)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "Expected enough brokers for " + draft.original + ", but got " + brokers));
            draft.replicas.add(added);
            loads.add(draft, added);
        }
    }

    private Optional<Integer> bestTarget(Draft draft) {
        return brokers.targets().stream()
                .filter(id -> !draft.replicas.contains(id))
                .min(bySuitability(draft));
    }

    private Comparator<Integer> bySuitability(Draft draft) {
        return Comparator.<Integer>comparingInt(id -> draft.inRackOf(id, id))
                .thenComparingInt(id -> loads.countOfTopic(id, draft.topic()))
                .thenComparingInt(loads::count)
                .thenComparingInt(id -> loads.count(id) == 0 ? 0 : scatter(draft, id));
    }

    /** Breaks ties differently for each partition. In a fixed order, one broker would inherit all leaderships of a failed one. */
    private static int scatter(Draft draft, int broker) {
        return new SplittableRandom(((long) draft.original.id().hashCode() << 32) + broker).nextInt();
    }

    private void balanceReplicas() {
        drafts.forEach(this::spreadOverRacks);
        levelReplicas(1);
        new ByteLeveler(loads, brokers.targets()).level();
    }

    private void spreadOverRacks(Draft draft) {
        while (true) {
            int from = Collections.max(draft.replicas, bySuitability(draft));
            int neighbors = draft.inRackOf(from, from);
            Integer to = neighbors == 0 ? null : bestTarget(draft).orElse(null);
            if (to == null || draft.inRackOf(to, to) >= neighbors) {
                return;
            }
            loads.move(draft, from, to);
        }
    }

    private void levelReplicas(int costOfCopy) {
        Leveler.Rule rule = (draft, from, to) -> {
            int cost = draft.isFreeMove(from, to) ? 0 : costOfCopy;
            return cost != Leveler.FORBIDDEN && draft.canMove(from, to) ? cost : Leveler.FORBIDDEN;
        };
        new Leveler(loads, brokers.targets(), rule).level();
    }

    private void balanceLeaders(boolean isBalancing) {
        var leaders = new Loads();
        drafts.forEach(draft -> leaders.add(draft, draft.replicas.get(0)));
        Leveler.Rule rule = (draft, from, to) ->
                draft.replicas.contains(to) && (isBalancing || draft.isChanged()) ? 0 : Leveler.FORBIDDEN;
        new Leveler(leaders, brokers.targets(), rule).level();
    }
}
