package io.splashdam.streams.engine.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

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
        List<T> waiting = new ArrayList<>(parts);
        List<T> ordered = new ArrayList<>();
        while (!waiting.isEmpty()) {
            T first = roots(roots(waiting, mayFeed), feeds).get(0);
            ordered.add(first);
            waiting.remove(first);
        }
        return ordered;
    }

    /** Returns the parts that get records from no others, except from those in a cycle with them. */
    private static <T> List<T> roots(List<T> parts, BiPredicate<T, T> feeds) {
        List<List<T>> reached =
                parts.stream().map(part -> downstream(part, parts, feeds)).toList();
        return reached.stream()
                .filter(own ->
                        reached.stream().allMatch(other -> own.contains(other.get(0)) || !other.contains(own.get(0))))
                .map(own -> own.get(0))
                .toList();
    }

    /** Returns a part, followed by all that its records can reach. */
    public static <T> List<T> downstream(T first, List<T> among, BiPredicate<T, T> feeds) {
        List<T> found = new ArrayList<>(List.of(first));
        for (int i = 0; i < found.size(); i++) {
            for (T other : among) {
                if (feeds.test(found.get(i), other) && !found.contains(other)) {
                    found.add(other);
                }
            }
        }
        return found;
    }
}
