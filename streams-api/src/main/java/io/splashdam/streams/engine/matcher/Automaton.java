package io.splashdam.streams.engine.matcher;

import io.splashdam.streams.pattern.Pattern;
import io.splashdam.streams.pattern.PatternStep;
import io.splashdam.streams.pattern.PatternStep.Succession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Says what an event does to the branches of an attempt. Each awaited step that the event fits takes it in a new branch. The old branch goes on
 * waiting for the other steps, except for those that a new branch awaits too, so a repeated step leaves out no event.
 *
 * <p>Branches are listed by preference: taking an event goes before skipping it, and an earlier step before a later one. An empty list means that the
 * attempt has failed. A complete branch is alone in its list. Immutable.
 */
public final class Automaton {
    /** Keeps sums of times from overflowing. */
    private static final Duration MAX_DURATION = Duration.ofMillis(Long.MAX_VALUE / 8);

    final long withinMs;
    final boolean isOverlapping;

    /** True if a condition sees earlier events. Branches then track their events, and no two of them have the same future. */
    final boolean seesMatch;

    private final boolean needsAbsence;

    private final List<PatternStep<Object>> steps;
    private final TakenEvents noEvents;

    /** Stands for the end of the time in the place of a step. */
    private final int end;

    private final long forbiddenSteps;

    /** For each step, and first for the beginning: the next step that takes events, and those behind optional ones. */
    private final long[] successors;

    public Automaton(Pattern<Object> pattern) {
        this.steps = pattern.steps();
        this.withinMs = Math.min(pattern.duration().toMillis(), MAX_DURATION.toMillis());
        this.isOverlapping = pattern.isOverlapping();
        this.seesMatch = steps.stream().anyMatch(PatternStep::seesMatch);
        this.needsAbsence =
                steps.stream().anyMatch(step -> step.isConsecutive() || step.succession() != Succession.FOLLOWED_BY);
        this.noEvents = new TakenEvents(steps.stream().map(PatternStep::name).toList());
        this.end = steps.size();
        this.forbiddenSteps = IntStream.range(0, end)
                .filter(step -> steps.get(step).isForbidden())
                .mapToLong(Automaton::bit)
                .sum();
        this.successors =
                IntStream.rangeClosed(0, end).mapToLong(this::stepsFrom).toArray();
    }

    private long stepsFrom(int step) {
        if (step == end) {
            return bit(end);
        }
        if (steps.get(step).isForbidden()) {
            return stepsFrom(step + 1);
        }
        return bit(step) | (steps.get(step).isOptional() ? stepsFrom(step + 1) : 0);
    }

    /** Returns true if an event between those of a match, or after them, can refute it. */
    public boolean needsAbsence() {
        return needsAbsence;
    }

    /** Returns the branches of the attempt that an event begins. */
    List<Branch> begin(Event event, boolean tracksEvents) {
        Branch empty = new Branch(-1, 0, successors[0], false, tracksEvents ? noEvents : null);
        if (!seesMatch && !fitsAny(empty.awaited() & ~bit(end), event, empty)) {
            return List.of();
        }
        List<Branch> next = new ArrayList<>(2);
        var _ = offer(empty, event, next);
        return isComplete(next) ? List.of(next.getLast()) : changedBy(event, next);
    }

    /** Returns the branches after an event. This is the same list if the event is irrelevant. */
    List<Branch> advance(List<Branch> branches, Event event) {
        // The event remembers the results of such conditions, so none is called twice.
        if (!seesMatch && ignore(branches, event)) {
            return branches;
        }
        List<Branch> next = new ArrayList<>(2);
        boolean isRelevant = false;
        for (Branch branch : branches) {
            long left = offer(branch, event, next);
            if (isComplete(next)) {
                return List.of(next.getLast());
            }
            left = withoutRefuted(branch, left, event);
            isRelevant |= left != branch.awaited();
            if (left == branch.awaited()) {
                add(branch, next);
            } else if (left != 0) {
                add(branch.withAwaited(left), next);
            }
        }
        return isRelevant ? changedBy(event, next) : branches;
    }

    private boolean ignore(List<Branch> branches, Event event) {
        for (int i = 0; i < branches.size(); i++) {
            Branch branch = branches.get(i);
            long awaited = branch.awaited();
            if (fitsAny(awaited & ~bit(end), event, branch)
                    || (needsAbsence && withoutRefuted(branch, awaited, event) != awaited)) {
                return false;
            }
        }
        return true;
    }

    /** The forgotten events were irrelevant to an attempt only as it was before a late event changed it. */
    private static List<Branch> changedBy(Event event, List<Branch> branches) {
        return event.precedesGap ? branches.stream().map(Branch::withGap).toList() : branches;
    }

    /** Returns false if a forgotten event may refute the match of a branch. */
    boolean isCertain(Branch branch) {
        return !needsAbsence || !branch.hasGap();
    }

    static boolean isComplete(List<Branch> branches) {
        return !branches.isEmpty() && branches.getLast().isComplete();
    }

    /** Adds a branch for each awaited step that the event fits, up to a complete one. Returns the steps that are left to the old branch. */
    private long offer(Branch branch, Event event, List<Branch> into) {
        long left = branch.awaited();
        for (long rest = left & ~bit(end); rest != 0 && !isComplete(into); rest &= rest - 1) {
            int step = Long.numberOfTrailingZeros(rest);
            if (fits(step, event, branch)) {
                Branch longer = take(branch, step, event);
                add(longer, into);
                left &= ~(bit(step) | longer.awaited());
            }
        }
        return left;
    }

    private Branch take(Branch branch, int index, Event event) {
        PatternStep<Object> step = steps.get(index);
        int count = index == branch.step() ? branch.count() + 1 : 1;
        long awaited = (count < step.max() ? bit(index) : 0) | (count >= step.min() ? successors[index + 1] : 0);
        boolean isComplete = (awaited & bit(end)) != 0 && forbiddenBetween(index, end) == 0;
        return new Branch(
                index,
                step.max() == PatternStep.UNLIMITED ? Math.min(count, step.min()) : count,
                isComplete ? 0 : awaited,
                branch.hasGap(),
                branch.taken() == null ? null : new TakenEvents(branch.taken(), index, event));
    }

    /** Of two branches with the same future, only the preferred one can become the match. */
    private void add(Branch branch, List<Branch> into) {
        for (int i = 0; !seesMatch && i < into.size(); i++) {
            if (into.get(i).isAtPlaceOf(branch)) {
                return;
            }
        }
        into.add(branch);
    }

    /** Returns those of some awaited steps that may skip the event. */
    private long withoutRefuted(Branch branch, long awaited, Event event) {
        long left = awaited;
        for (long rest = awaited; rest != 0; rest &= rest - 1) {
            int step = Long.numberOfTrailingZeros(rest);
            if (isStrict(branch, step) || fitsAny(forbiddenBefore(branch, step), event, branch)) {
                left &= ~bit(step);
            }
        }
        return left;
    }

    private boolean isStrict(Branch branch, int awaited) {
        if (awaited == branch.step()) {
            return steps.get(awaited).isConsecutive();
        }
        return awaited != end && steps.get(awaited).succession() == Succession.NEXT;
    }

    /** What is forbidden directly after a repeated step is also forbidden between its events. */
    private long forbiddenBefore(Branch branch, int awaited) {
        int upTo = awaited == branch.step() ? Long.numberOfTrailingZeros(successors[awaited + 1]) : awaited;
        return forbiddenBetween(branch.step(), upTo);
    }

    private long forbiddenBetween(int from, int to) {
        return forbiddenSteps & (bit(to) - bit(from));
    }

    private boolean fitsAny(long tested, Event event, Branch branch) {
        for (long rest = tested; rest != 0; rest &= rest - 1) {
            if (fits(Long.numberOfTrailingZeros(rest), event, branch)) {
                return true;
            }
        }
        return false;
    }

    private boolean fits(int step, Event event, Branch branch) {
        return event.fits(step, steps.get(step), Objects.requireNonNullElse(branch.taken(), noEvents));
    }

    /** Returns the index of the preferred branch that becomes a match when the time is over, or -1. */
    int indexAwaitingEnd(List<Branch> branches) {
        for (int i = 0; i < branches.size(); i++) {
            if (branches.get(i).awaits(end)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the name of the last step that a branch awaits, or an empty text if it awaits only the end of the time. */
    String awaitedStep(Branch branch) {
        long awaited = branch.awaited() & ~bit(end);
        return awaited == 0
                ? ""
                : steps.get(Long.numberOfTrailingZeros(Long.highestOneBit(awaited)))
                        .name();
    }

    private static long bit(int step) {
        return 1L << step;
    }
}
