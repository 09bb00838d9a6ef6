package io.splashdam.streams.pattern;

import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.pattern.PatternStep.Succession;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the steps of a {@link Pattern}, until {@link #within} completes it. Each step has a name of its own, by which a {@link Match} returns its
 * events. Methods such as {@link #times(int)} apply to the last step. An invalid pattern causes an {@code IllegalArgumentException}. Immutable.
 */
public final class PatternBuilder<V> {
    /** The matcher has a bit for each step. */
    private static final int MAX_STEPS = 60;

    private final List<PatternStep<V>> steps;

    PatternBuilder(List<PatternStep<V>> steps) {
        this.steps = steps;
    }

    /** Adds a step that takes the first later event that fits. Other events may lie in between. */
    public PatternBuilder<V> followedBy(String name, Predicate<? super V> condition) {
        return add(name, Succession.FOLLOWED_BY, ignoringMatch(condition), false);
    }

    /**
     * Like {@link #followedBy(String, Predicate)}, with a condition that sees the earlier events of the match.
     *
     * <pre>{@code
     * .followedBy("larger", (payment, match) -> payment.cents() > 10 * match.last().cents())
     * }</pre>
     */
    public PatternBuilder<V> followedBy(String name, BiPredicate<? super V, Match<V>> condition) {
        return add(name, Succession.FOLLOWED_BY, condition, true);
    }

    /** Adds a step that takes the very next event of the key. If that does not fit, the partial match ends. */
    public PatternBuilder<V> next(String name, Predicate<? super V> condition) {
        return add(name, Succession.NEXT, ignoringMatch(condition), false);
    }

    /** Like {@link #next(String, Predicate)}, with a condition that sees the earlier events of the match. */
    public PatternBuilder<V> next(String name, BiPredicate<? super V, Match<V>> condition) {
        return add(name, Succession.NEXT, condition, true);
    }

    /**
     * Forbids an event from the first event of the previous step up to the next step. At the end of a pattern, it is forbidden until the time of
     * {@link #within} is over, and the match is reported then. An event that a step takes is not forbidden.
     */
    public PatternBuilder<V> notFollowedBy(String name, Predicate<? super V> condition) {
        return add(name, Succession.NOT_FOLLOWED_BY, ignoringMatch(condition), false);
    }

    /** Like {@link #notFollowedBy(String, Predicate)}, with a condition that sees the earlier events of the match. */
    public PatternBuilder<V> notFollowedBy(String name, BiPredicate<? super V, Match<V>> condition) {
        return add(name, Succession.NOT_FOLLOWED_BY, condition, true);
    }

    /** Lets the step take exactly so many events. Other events may lie between them, unless it is {@link #consecutive}. */
    public PatternBuilder<V> times(int count) {
        return times(count, count);
    }

    /**
     * Lets the step take from {@code min} to {@code max} events. It takes each one that fits until the next step has its event. A match is
     * reported as soon as it is complete, so the last step of a pattern takes only {@code min} events.
     */
    public PatternBuilder<V> times(int min, int max) {
        PatternStep<V> step = lastStep("be repeated");
        if (min < 1) {
            throw invalid(step.name(), "takes " + min + " events; use 1 or more, and optional() to allow none");
        }
        if (max < min) {
            throw invalid(step.name(), "takes from " + min + " to " + max + " events; put the lower number first");
        }
        if (step.max() > 1) {
            throw invalid(step.name(), "is repeated twice; keep one call of times, atLeast or oneOrMore");
        }
        return withLast(step.with(min, max, step.isOptional(), false));
    }

    /** Like {@link #times(int, int)}, without a greatest number. */
    public PatternBuilder<V> atLeast(int count) {
        return times(count, PatternStep.UNLIMITED);
    }

    /** Does the same as {@code atLeast(1)}. */
    public PatternBuilder<V> oneOrMore() {
        return atLeast(1);
    }

    /** Lets a match do without the step. */
    public PatternBuilder<V> optional() {
        PatternStep<V> step = lastStep("be optional");
        return withLast(step.with(step.min(), step.max(), true, step.isConsecutive()));
    }

    /** Allows no other event between the events of a repeated step. */
    public PatternBuilder<V> consecutive() {
        PatternStep<V> step = lastStep("be consecutive");
        if (step.max() == 1) {
            throw invalid(
                    step.name(), "takes one event, so it cannot be consecutive; repeat it first, or add it with next");
        }
        return withLast(step.with(step.min(), step.max(), step.isOptional(), true));
    }

    /** Completes the pattern. The last event of a match is at most this much later than its first one. */
    public Pattern<V> within(Duration duration) {
        var _ = Arguments.nonNegativeMs(duration, "within");
        if (steps.stream().allMatch(step -> step.isOptional() || step.isForbidden())) {
            throw new IllegalArgumentException(
                    "The pattern would match without any event; remove one call of optional()");
        }
        return new Pattern<>(steps, duration, false, Pattern.DEFAULT_LIMIT);
    }

    private static <V> BiPredicate<V, Match<V>> ignoringMatch(Predicate<? super V> condition) {
        Objects.requireNonNull(condition, "condition cannot be null");
        return (event, match) -> condition.test(event);
    }

    private PatternBuilder<V> add(
            String name, Succession succession, BiPredicate<? super V, Match<V>> condition, boolean seesMatch) {
        Objects.requireNonNull(name, "name cannot be null");
        Objects.requireNonNull(condition, "condition cannot be null");
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("The name of a step is empty or has a control character; use a word");
        }
        if (steps.stream().anyMatch(step -> step.name().equals(name))) {
            throw invalid(name, "exists already; give each step a name of its own");
        }
        if (steps.size() == MAX_STEPS) {
            throw invalid(name, "exceeds the limit of " + MAX_STEPS + " steps; repeat a step with times instead");
        }
        return of(steps, new PatternStep<>(name, succession, condition, seesMatch, 1, 1, false, false));
    }

    private PatternStep<V> lastStep(String wish) {
        PatternStep<V> step = steps.getLast();
        if (step.isForbidden()) {
            throw invalid(step.name(), "forbids an event, so it cannot " + wish + "; remove that call");
        }
        return step;
    }

    private PatternBuilder<V> withLast(PatternStep<V> changed) {
        return of(steps.subList(0, steps.size() - 1), changed);
    }

    private static <V> PatternBuilder<V> of(List<PatternStep<V>> earlier, PatternStep<V> last) {
        return new PatternBuilder<>(
                Stream.concat(earlier.stream(), Stream.of(last)).toList());
    }

    private static IllegalArgumentException invalid(String step, String problem) {
        return new IllegalArgumentException("The step " + step + " " + problem);
    }
}
