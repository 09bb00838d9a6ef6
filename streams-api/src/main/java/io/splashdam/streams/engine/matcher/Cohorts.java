package io.splashdam.streams.engine.matcher;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Advances the open cohorts of a key, and merges those whose branches have become equal. Owned by the task's thread. */
// The automaton returns the same list for an irrelevant event.
@SuppressWarnings("ReferenceEquality")
final class Cohorts {
    private final Automaton automaton;

    /** Older ones come first. One whose attempts have all left stays until the next event. */
    private final List<Cohort> open = new ArrayList<>(2);

    Cohorts(Automaton automaton) {
        this.automaton = automaton;
    }

    /**
     * Returns null if the event is irrelevant.
     *
     * @param oldest the oldest attempt whose time is not over
     */
    @Nullable
    Move plan(Event event, boolean mayBegin, @Nullable Attempt oldest) {
        open.removeIf(cohort -> cohort.size == 0);
        List<Branch> begun = mayBegin ? automaton.begin(event, automaton.seesMatch) : List.of();
        List<List<Branch>> ofCohorts = new ArrayList<>(open.size());
        boolean isRelevant = !begun.isEmpty();
        boolean endsOldest = false;
        long trackedEvents = trackedEvents(begun);
        for (Cohort cohort : open) {
            List<Branch> next = automaton.advance(cohort.branches, event);
            ofCohorts.add(next);
            isRelevant |= next != cohort.branches;
            endsOldest |= (next.isEmpty() || Automaton.isComplete(next)) && oldest != null && oldest.cohort() == cohort;
            trackedEvents += trackedEvents(next);
        }
        long keptEvents = oldest == null ? 1 : event.number - oldest.first.number + 1;
        return isRelevant ? new Move(event, ofCohorts, begun, Math.max(keptEvents, trackedEvents), endsOldest) : null;
    }

    private long trackedEvents(List<Branch> branches) {
        long count = 0;
        for (int i = 0; automaton.seesMatch && i < branches.size(); i++) {
            count += branches.get(i).taken() instanceof TakenEvents taken ? taken.count : 0;
        }
        return count;
    }

    /** @param begun the cohort of the attempt that the event has begun */
    void apply(Move move, @Nullable Cohort begun, Consumer<Cohort> completed) {
        for (int i = 0; i < open.size(); i++) {
            if (move.ofCohorts.get(i) != open.get(i).branches) {
                open.get(i).advance(move.event, move.ofCohorts.get(i));
            }
        }
        if (begun != null) {
            open.add(begun);
        }
        for (Cohort cohort : open) {
            if (cohort.isComplete()) {
                completed.accept(cohort);
            }
        }
        open.removeIf(cohort -> !cohort.isOpen());
        if (open.size() > 1 && !automaton.seesMatch) {
            mergeEqual();
        }
    }

    private void mergeEqual() {
        Map<List<Branch>, Cohort> byBranches = new HashMap<>();
        for (Cohort cohort : open) {
            if (byBranches.putIfAbsent(cohort.branches, cohort) instanceof Cohort older) {
                cohort.mergeInto(older);
            }
        }
        open.removeIf(cohort -> cohort.current() != cohort);
    }

    int attemptCount() {
        int count = 0;
        for (Cohort cohort : open) {
            count += cohort.size;
        }
        return count;
    }

    /** Returns true if an attempt becomes a match when its time is over. */
    boolean awaitEnd() {
        for (Cohort cohort : open) {
            if (cohort.size > 0 && automaton.indexAwaitingEnd(cohort.branches) >= 0) {
                return true;
            }
        }
        return false;
    }
}
