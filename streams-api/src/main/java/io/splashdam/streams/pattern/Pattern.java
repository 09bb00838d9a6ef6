package io.splashdam.streams.pattern;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes a sequence of events of one key. Immutable.
 *
 * <pre>{@code
 * Pattern.<Attempt>begin("failed", attempt -> !attempt.ok()).times(3)
 *         .followedBy("passed", Attempt::ok)
 *         .within(Duration.ofMinutes(10))
 * }</pre>
 *
 * <p>The match that begins first is reported, and the search continues after its last event. An event therefore belongs to at most one match.
 * Conditions must depend only on their arguments, because they may be called again for the same event.
 *
 * <p>A key forgets the events that no partial match needs. These rules apply to a late record that is older than a
 * forgotten event of its key:
 *
 * <ul>
 *   <li>If it refutes a partial match, or is the last event that a match waits for, it counts like any other record.
 *   <li>If it begins or otherwise changes a partial match in a pattern with {@code next}, {@code consecutive()} or
 *       {@code notFollowedBy}, that partial match is neither complete nor incomplete, even if it would have been a true
 *       match.
 *   <li>If it does so in any other pattern, the match is reported if it becomes complete, but never as incomplete. Its
 *       steps may take later events in place of forgotten ones.
 * </ul>
 *
 * <p>Other partial matches are reported as usual. A batch that is newer than all forgotten events of its keys loses no
 * result, even if it is late by the wall clock. For this, a pipeline stores one time for each key, if the pattern has
 * {@code next}, {@code consecutive()} or {@code notFollowedBy}, or if you use {@code incomplete()}. With
 * {@code keepInput} or a limited {@code windows.open.ms}, and outside of a pipeline, no such time is stored, and the
 * forgotten events of all keys of a task count. {@code notFollowedBy} of two streams remembers payments, and can
 * therefore decide more late orders.
 *
 * <p>Events are stored with the serde of the stream. A record that completes or refutes the oldest partial match may
 * exceed the limit of events. An edited condition counts like any other edited function. If it throws an exception for
 * a kept event, the error names that event, and a skip removes it.
 *
 * <p>In a condition, a {@code Match} has the events before the tested one, including those that a repeated step has taken so far.
 * Records without a key or a value are dropped. Records with the same time keep the order in which they are read.
 *
 * <p>An incomplete match begins after the last event of the previous incomplete one. A repetition at the end of a pattern takes only
 * its least number of events, and an optional step at the end takes none. The result has the time at which the match became certain. A
 * condition with two parameters is called for each partial match of the key.
 *
 * <p>A late record takes its place among the events that its key still keeps, but changes no earlier result. A result that depends on
 * an absence is reported only when that absence is known. If a payment of 12:05 is processed before its order of 12:03, the order is
 * reported as late, and not as unpaid.
 *
 * <p>After you have confirmed a change of the steps, the new pattern sees only the events that the previous one has kept.
 */
public final class Pattern<V> {
    /** The default of {@link #withLimit}. */
    public static final int DEFAULT_LIMIT = 100_000;

    private final List<PatternStep<V>> steps;
    private final Duration within;
    private final boolean isOverlapping;
    private final int limit;

    Pattern(List<PatternStep<V>> steps, Duration within, boolean isOverlapping, int limit) {
        this.steps = steps;
        this.within = within;
        this.isOverlapping = isOverlapping;
        this.limit = limit;
    }

    /** Begins a pattern with its first step. {@link PatternBuilder#within} completes it. */
    public static <V> PatternBuilder<V> begin(String name, Predicate<? super V> condition) {
        return new PatternBuilder<V>(List.of()).followedBy(name, condition);
    }

    /** Lets each event begin a match of its own, even if it belongs to another match. Each is reported as soon as it is complete. */
    public Pattern<V> overlapping() {
        return new Pattern<>(steps, within, true, limit);
    }

    /**
     * Sets how many events the partial matches of one key may hold. An event that they share counts once, unless a condition of the pattern sees
     * earlier events. A record that would exceed the limit fails like one for which a function throws an exception.
     *
     * @throws IllegalArgumentException if the limit is not positive
     */
    public Pattern<V> withLimit(int events) {
        if (events < 1) {
            throw new IllegalArgumentException("The limit of a pattern is " + events + "; use 1 or more");
        }
        return new Pattern<>(steps, within, isOverlapping, events);
    }

    /** Returns the steps in their order. */
    public List<PatternStep<V>> steps() {
        return steps;
    }

    /** Returns the longest time from the first event of a match to its last one. */
    public Duration duration() {
        return within;
    }

    /** Returns true after {@link #overlapping}. */
    public boolean isOverlapping() {
        return isOverlapping;
    }

    /** Returns the limit; see {@link #withLimit}. */
    public int limit() {
        return limit;
    }

    /** Returns a text such as {@code failed{3} followedBy passed within PT10M}. It is stored with the state, so that an edit is noticed. */
    @Override
    public String toString() {
        String further = steps.stream()
                .skip(1)
                .map(step -> " " + step.succession().method() + " " + step)
                .collect(Collectors.joining());
        return steps.getFirst() + further + " within " + within + (isOverlapping ? " overlapping" : "");
    }
}
