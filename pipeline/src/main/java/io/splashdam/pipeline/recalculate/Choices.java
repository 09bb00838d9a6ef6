package io.splashdam.pipeline.recalculate;

import java.util.Set;
import java.util.TreeSet;

/**
 * Holds what the user has asked of a recalculation. Immutable.
 *
 * @param allowed the names of the obstacles that the user accepts
 * @param reread the names of the sources that read their origins again, with or without the prefix {@code source.}
 * @param includesAll true to recalculate all applications
 */
public record Choices(Set<String> allowed, Set<String> reread, boolean includesAll) {

    public Choices {
        allowed = Set.copyOf(allowed);
        reread = Set.copyOf(reread);
    }

    /** Returns a copy that accepts further obstacles. */
    Choices allowing(Set<String> names) {
        Set<String> all = new TreeSet<>(allowed);
        all.addAll(names);
        return new Choices(all, reread, includesAll);
    }
}
