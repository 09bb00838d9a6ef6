package io.splashdam.pipeline.internal.recalculate;

import java.util.Set;
import java.util.TreeSet;

/**
 * Holds what the user has asked of a recalculation. Immutable.
 *
 * @param allowed the names of the obstacles that the user allows
 * @param reread the names of the sources that read their origins again, with or without the prefix {@code source.}
 * @param resent the names of the sinks and share groups that get the results of old input
 * @param takenOver the names of the sinks that take their targets over from another log
 * @param includesAll true to recalculate all applications
 */
public record Choices(
        Set<String> allowed, Set<String> reread, Set<String> resent, Set<String> takenOver, boolean includesAll) {

    public Choices {
        allowed = Set.copyOf(allowed);
        reread = Set.copyOf(reread);
        resent = Set.copyOf(resent);
        takenOver = Set.copyOf(takenOver);
    }

    /** Returns the choices of a user who asks for nothing but the usual recalculation. */
    static Choices onlyAllowing(Set<String> names) {
        return new Choices(names, Set.of(), Set.of(), Set.of(), false);
    }

    /** Returns a copy that allows further obstacles. */
    Choices allowing(Set<String> names) {
        Set<String> all = new TreeSet<>(allowed);
        all.addAll(names);
        return new Choices(all, reread, resent, takenOver, includesAll);
    }

    /** Returns the same text for all choices that ask for the same work. */
    String work() {
        return "all=" + includesAll + " reread=" + new TreeSet<>(reread) + " resend=" + new TreeSet<>(resent)
                + " take-over=" + new TreeSet<>(takenOver);
    }
}
