package io.splashdam.streams.engine.matcher;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the attempts of one key, and reports them in the order of their first events. A match ends all attempts that have begun up to its last
 * event. In an overlapping pattern it ends none, and so need not wait for older attempts.
 *
 * <p>An attempt with a {@linkplain Branch#hasGap gap} reports nothing that depends on an absence, and then ends no other attempt.
 *
 * <p>The state follows from the relevant events since {@link #firstNeeded} and from {@link #incompleteUpTo}, so only these have to be stored.
 * Events must come in the order of their times. Pure. Owned by the task's thread.
 */
public final class KeyMatcher {
    /** Stands for no event. */
    public static final long NONE = -1;

    private final Automaton automaton;
    private final boolean reportsIncomplete;
    private final Cohorts cohorts;

    /** The attempts that no further event can change. They are older than the running ones. */
    private final Deque<Attempt> expired = new ArrayDeque<>(0);

    private final Deque<Attempt> running = new ArrayDeque<>(2);

    /** The number of complete attempts that wait for older ones. */
    private int waitingMatches;

    private long incompleteUpTo;
    private long heldEvents;

    public KeyMatcher(Automaton automaton, boolean reportsIncomplete, long incompleteUpTo) {
        this.automaton = automaton;
        this.reportsIncomplete = reportsIncomplete;
        this.cohorts = new Cohorts(automaton);
        this.incompleteUpTo = incompleteUpTo;
    }

    // ---------------------------------------------------------------- events

    /**
     * Calls the conditions for an event. If one of them throws an exception, the matcher continues as if the event had not come.
     *
     * @param mayBegin false if the match that begins with this event has been reported already
     * @return null if the event is irrelevant
     */
    public @Nullable Move plan(Event event, boolean mayBegin) {
        expire(event.timeMs - 1);
        return cohorts.plan(event, mayBegin, running.peekFirst());
    }

    /** Applies the result of the last {@link #plan}. Only the matches of an overlapping pattern are reported here. */
    public void apply(Move move, Consumer<Finding> findings) {
        Cohort begun = move.begun.isEmpty() ? null : new Cohort(move.begun);
        if (begun != null) {
            running.add(new Attempt(move.event, move.event.timeMs + automaton.withinMs, begun));
        }
        heldEvents = move.heldEvents;
        if (automaton.isOverlapping) {
            List<Attempt> complete = new ArrayList<>(0);
            cohorts.apply(move, begun, cohort -> collect(cohort, complete));
            complete.removeIf(
                    attempt -> !automaton.isCertain(attempt.cohort().branches.getFirst()));
            complete.sort(Comparator.comparingLong(attempt -> attempt.first.number));
            complete.forEach(attempt -> findings.accept(new Finding(attempt.eventsOf(0, automaton), true)));
        } else {
            cohorts.apply(move, begun, cohort -> waitingMatches += cohort.size);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void collect(Cohort cohort, List<Attempt> into) {
        int wanted = into.size() + cohort.size;
        for (Iterator<Attempt> newest = running.descendingIterator(); into.size() < wanted; ) {
            Attempt attempt = newest.next();
            if (attempt.cohort() == cohort) {
                attempt.isReported = true;
                into.add(attempt);
            }
        }
    }

    private void expire(long timeMs) {
        while (running.peekFirst() instanceof Attempt oldest && (oldest.deadlineMs <= timeMs || oldest.isFinished())) {
            oldest.freeze();
            expired.add(running.removeFirst());
        }
    }

    // ---------------------------------------------------------------- results

    /** Reports the attempts that are decided, given that all events up to and including a time have come. */
    public void report(long readMs, Consumer<Finding> findings) {
        expire(readMs);
        for (Attempt oldest = oldest(); oldest != null && isDecided(oldest, readMs); oldest = oldest()) {
            long lastNumber = oldest.isFinished() ? oldest.first.number : report(oldest, findings);
            removeUpTo(automaton.isOverlapping ? oldest.first.number : lastNumber);
        }
    }

    private static boolean isDecided(Attempt attempt, long readMs) {
        return !attempt.cohort().isOpen() || attempt.deadlineMs <= readMs;
    }

    /** Returns the number of the event after which the search continues. */
    private long report(Attempt attempt, Consumer<Finding> findings) {
        Cohort cohort = attempt.cohort();
        int matching = cohort.isComplete() ? 0 : automaton.indexAwaitingEnd(cohort.branches);
        if (matching >= 0 && automaton.isCertain(cohort.branches.get(matching))) {
            TakenEvents match = attempt.eventsOf(matching, automaton);
            findings.accept(new Finding(match, true));
            return match.lastNumber();
        }
        boolean isIncomplete = matching < 0 && !cohort.branches.getFirst().hasGap();
        if (reportsIncomplete && isIncomplete && (automaton.isOverlapping || attempt.first.number > incompleteUpTo)) {
            TakenEvents partial = attempt.eventsOf(0, automaton);
            findings.accept(new Finding(partial, false));
            incompleteUpTo = partial.lastNumber();
        }
        return attempt.first.number;
    }

    private void removeUpTo(long number) {
        for (Attempt oldest = oldest(); oldest != null && oldest.first.number <= number; oldest = oldest()) {
            (expired.isEmpty() ? running : expired).removeFirst();
            waitingMatches -= oldest.cohort().isComplete() && !oldest.isReported ? 1 : 0;
            oldest.cohort().size--;
        }
    }

    private @Nullable Attempt oldest() {
        return expired.isEmpty() ? running.peekFirst() : expired.getFirst();
    }

    // ---------------------------------------------------------------- state

    /** Returns the number of the first event of the oldest attempt, or {@link #NONE} if there is no attempt. */
    public long firstNeeded() {
        return oldest() instanceof Attempt oldest ? oldest.first.number : NONE;
    }

    /** Returns the number of the last event of the last incomplete match, or {@link #NONE}. */
    public long incompleteUpTo() {
        return incompleteUpTo;
    }

    /** Returns the numbers of the events since {@link #firstNeeded} that have begun a reported match. */
    public Set<Long> reportedBeginnings() {
        return Stream.concat(expired.stream(), running.stream())
                .filter(attempt -> attempt.isReported)
                .map(attempt -> attempt.first.number)
                .collect(Collectors.toSet());
    }

    /** Returns true if a deadline may cause a result. Otherwise deadlines only free memory. */
    public boolean hasTimedResults() {
        return reportsIncomplete || waitingMatches > 0 || !expired.isEmpty() || cohorts.awaitEnd();
    }

    /** Returns the deadline of the oldest attempt, which must exist. */
    public long firstDeadlineMs() {
        return Objects.requireNonNull(oldest()).deadlineMs;
    }

    /** Returns the deadline of the newest attempt, which must exist. */
    public long lastDeadlineMs() {
        return (running.isEmpty() ? expired : running).getLast().deadlineMs;
    }

    public int partialMatches() {
        return cohorts.attemptCount();
    }

    /** Returns the step for which the oldest attempt waits, or an empty text. */
    public String awaitedStep() {
        return oldest() instanceof Attempt oldest && oldest.cohort().isOpen()
                ? automaton.awaitedStep(oldest.cohort().branches.getFirst())
                : "";
    }

    /** Returns how many events the partial matches held after the last relevant event. */
    public long heldEvents() {
        return heldEvents;
    }
}
