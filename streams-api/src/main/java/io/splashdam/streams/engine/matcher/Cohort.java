package io.splashdam.streams.engine.matcher;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the branches that several attempts have in common, so that an event costs the same however many they are. It also records the events that
 * have changed these branches. When two cohorts merge, their trails do too, so each attempt finds its own events by following its trail.
 *
 * <pre>
 *   attempt f1:  f2 ─► f3 ─► f4 ─► f5 ─►
 *   attempt f2:        f3 ─► f4 ───┘
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class Cohort {
    List<Branch> branches;

    /** The number of its attempts. */
    int size = 1;

    /** Has no event yet. */
    private Trail trailEnd = new Trail();

    private @Nullable Cohort mergedInto;

    /** Links the events of a cohort forwards, so that those before its oldest attempt become garbage. */
    static final class Trail {
        @Nullable
        Event event;

        @Nullable
        Trail next;
    }

    Cohort(List<Branch> branches) {
        this.branches = branches;
    }

    /** Returns where the events from now on will be. */
    Trail trail() {
        return trailEnd;
    }

    void advance(Event event, List<Branch> next) {
        branches = next;
        trailEnd.event = event;
        trailEnd.next = new Trail();
        trailEnd = trailEnd.next;
    }

    void mergeInto(Cohort other) {
        other.size += size;
        trailEnd.next = other.trailEnd;
        mergedInto = other;
    }

    /** Returns the cohort that has the attempts of this one now. */
    Cohort current() {
        Cohort found = this;
        while (found.mergedInto != null) {
            found = found.mergedInto;
        }
        return found;
    }

    boolean isComplete() {
        return Automaton.isComplete(branches);
    }

    boolean isOpen() {
        return !branches.isEmpty() && !isComplete();
    }
}
