package io.splashdam.streams.engine.graph;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Searches a graph breadth first. The graph may have cycles. */
public final class Reachable {
    private Reachable() {}

    /**
     * Returns the given elements, followed by all that can be reached from them.
     *
     * @param next returns the direct successors of an element
     */
    public static <T> Set<T> from(Collection<T> first, Function<T, Stream<T>> next) {
        Set<T> found = new LinkedHashSet<>(first);
        Deque<T> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            next.apply(open.remove()).filter(found::add).forEach(open::add);
        }
        return found;
    }
}
