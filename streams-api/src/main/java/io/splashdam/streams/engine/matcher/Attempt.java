package io.splashdam.streams.engine.matcher;

import io.splashdam.streams.engine.matcher.Cohort.Trail;
import java.util.List;
import java.util.Objects;

/** Searches for the match that begins with one event. Owned by the task's thread. */
final class Attempt {
    final Event first;
    final long deadlineMs;

    /** True if its match has been reported before that of an older attempt. */
    boolean isReported;

    private final Trail trail;
    private Cohort cohort;

    Attempt(Event first, long deadlineMs, Cohort cohort) {
        this.first = first;
        this.deadlineMs = deadlineMs;
        this.trail = cohort.trail();
        this.cohort = cohort;
    }

    Cohort cohort() {
        cohort = cohort.current();
        return cohort;
    }

    /** Takes the attempt out of its cohort, so that later events do not change its branches. */
    void freeze() {
        cohort().size--;
        cohort = new Cohort(cohort.branches);
    }

    /** Returns true if nothing is left to report. */
    boolean isFinished() {
        return isReported || cohort().branches.isEmpty();
    }

    /** Returns the events of a branch. If they were not tracked, it follows the trail, whose events remember which steps they fit. */
    TakenEvents eventsOf(int branch, Automaton automaton) {
        TakenEvents tracked = cohort().branches.get(branch).taken();
        if (tracked != null) {
            return tracked;
        }
        List<Branch> branches = automaton.begin(first, true);
        for (Trail each = trail; each != null && !isPastDeadline(each); each = each.next) {
            branches = each.event == null ? branches : automaton.advance(branches, each.event);
        }
        return Objects.requireNonNull(branches.get(branch).taken());
    }

    private boolean isPastDeadline(Trail place) {
        return place.event != null && place.event.timeMs > deadlineMs;
    }
}
