package io.splashdam.streams.engine.graph;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Orders the parts of an application or pipeline so that writers come before their readers, except within a cycle. */
public final class WritersFirst {

    private WritersFirst() {}

    /**
     * Returns the parts in that order, and otherwise in the given one.
     *
     * @param feeds tests whether the first part writes a topic that the second one reads
     * @param mayFeed the same, also for topics that are chosen for each record. These yield to the known ones
     */
    public static <T> List<T> order(List<T> parts, BiPredicate<T, T> feeds, BiPredicate<T, T> mayFeed) {
        List<BitSet> known = edges(parts, feeds);
        List<BitSet> possible = edges(parts, mayFeed);
        BitSet waiting = new BitSet();
        waiting.set(0, parts.size());
        List<T> ordered = new ArrayList<>();
        while (!waiting.isEmpty()) {
            int first = roots(roots(waiting, possible), known).nextSetBit(0);
            ordered.add(parts.get(first));
            waiting.clear(first);
        }
        return ordered;
    }

    /** Returns the indexes of the parts that each part feeds. */
    private static <T> List<BitSet> edges(List<T> parts, BiPredicate<T, T> feeds) {
        return parts.stream()
                .map(part -> setOf(IntStream.range(0, parts.size()).filter(i -> feeds.test(part, parts.get(i)))))
                .toList();
    }

    /** Returns the parts that get records from no others, except from those in a cycle with them. */
    private static BitSet roots(BitSet among, List<BitSet> edges) {
        // Warshall's algorithm.
        BitSet[] reached = edges.stream().map(BitSet::clone).toArray(BitSet[]::new);
        among.stream()
                .forEach(via ->
                        among.stream().filter(i -> reached[i].get(via)).forEach(i -> reached[i].or(reached[via])));
        return setOf(among.stream()
                .filter(i -> among.stream().allMatch(other -> reached[i].get(other) || !reached[other].get(i))));
    }

    private static BitSet setOf(IntStream indexes) {
        return indexes.collect(BitSet::new, BitSet::set, BitSet::or);
    }

    /** Returns a part, followed by all that its records can reach. */
    public static <T> List<T> downstream(T first, List<T> among, BiPredicate<T, T> feeds) {
        return List.copyOf(Reachable.from(
                List.of(first), part -> among.stream().filter(other -> feeds.test(part, other))));
    }
}
