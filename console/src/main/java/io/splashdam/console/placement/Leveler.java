package io.splashdam.console.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves replicas or leaderships from the brokers with the most to those with the fewest, as far as a rule allows. Each
 * step narrows a difference of two or more, so the process ends. Owned by the planning thread.
 */
final class Leveler {
    /** The cost of a move that is not allowed. */
    static final int FORBIDDEN = Integer.MAX_VALUE;

    private final Loads loads;
    private final List<Integer> brokers;
    private final Rule rule;

    /** Rates a move. Among the partitions that can go from one broker to another, the cheapest is chosen. */
    interface Rule {
        int cost(Draft draft, int from, int to);
    }

    private record Step(Draft draft, int from, int to) {}

    Leveler(Loads loads, List<Integer> brokers, Rule rule) {
        this.loads = loads;
        this.brokers = brokers;
        this.rule = rule;
    }

    void level() {
        Set<List<Integer>> blockedPairs = new HashSet<>();
        repeat(from -> directMove(from, blockedPairs));
        repeat(this::chain);
    }

    private void repeat(IntFunction<List<Step>> search) {
        List<Integer> sources = new ArrayList<>(brokers);
        while (!sources.isEmpty()) {
            Integer fullest = Collections.max(sources, Comparator.comparingInt(loads::count));
            List<Step> steps = targetsOf(fullest).isEmpty() ? List.of() : search.apply(fullest);
            steps.forEach(step -> loads.move(step.draft(), step.from(), step.to()));
            if (steps.isEmpty()) {
                sources.remove(fullest);
            }
        }
    }

    /** Returns the brokers that have at least two fewer, beginning with the emptiest. */
    private List<Integer> targetsOf(int from) {
        return brokers.stream()
                .filter(to -> loads.count(to) + 2 <= loads.count(from))
                .sorted(Comparator.comparingInt(loads::count))
                .toList();
    }

    private List<Step> directMove(int from, Set<List<Integer>> blockedPairs) {
        for (int to : targetsOf(from)) {
            Step step = blockedPairs.contains(List.of(from, to)) ? null : cheapest(from, to, List.of());
            if (step != null) {
                return List.of(step);
            }
            blockedPairs.add(List.of(from, to));
        }
        return List.of();
    }

    /** Searches the shortest chain in which each broker passes another partition to the next. Only its ends change their load. */
    private List<Step> chain(int source) {
        Map<Integer, List<Step>> paths = new HashMap<>(Map.of(source, List.of()));
        Deque<Integer> queue = new ArrayDeque<>(List.of(source));
        while (!queue.isEmpty()) {
            int from = queue.remove();
            List<Step> path = Objects.requireNonNull(paths.get(from));
            for (int to : brokers) {
                Step step = paths.containsKey(to) ? null : cheapest(from, to, path);
                if (step != null) {
                    paths.put(to, Stream.concat(path.stream(), Stream.of(step)).toList());
                    queue.add(to);
                }
            }
        }
        return targetsOf(source).stream()
                .filter(paths::containsKey)
                .findFirst()
                .map(paths::get)
                .orElse(List.of());
    }

    /** At equal cost it prefers the topic that is spread worst, because the partitions of a topic have similar traffic. */
    private @Nullable Step cheapest(int from, int to, List<Step> path) {
        List<Draft> used = path.stream().map(Step::draft).toList();
        Step best = null;
        double bestRating = FORBIDDEN;
        for (Draft draft : loads.of(from)) {
            int cost = rule.cost(draft, from, to);
            double rating = cost < bestRating ? cost + shareOfTarget(draft.topic(), from, to) : FORBIDDEN;
            if (rating < bestRating && !used.contains(draft)) {
                best = new Step(draft, from, to);
                bestRating = rating;
            }
        }
        return best;
    }

    /** Returns the target's share of what both brokers have of a topic, halfway through a move. It is below 1. */
    private double shareOfTarget(String topic, int from, int to) {
        int onTarget = loads.countOfTopic(to, topic);
        return (onTarget + 0.5) / (onTarget + loads.countOfTopic(from, topic));
    }
}
