package io.splashdam.streams.pattern;

import java.time.Instant;
import java.util.List;

/**
 * Holds the events that the steps of a {@link Pattern} have taken, in the order of their times. A condition gets the events so far. They are none
 * only if all earlier steps are optional. Immutable.
 */
public interface Match<V> {
    /**
     * Returns the event of a step.
     *
     * @throws IllegalArgumentException if the pattern has no such step
     * @throws IllegalStateException if the step has no event, or several
     */
    V one(String step);

    /**
     * Returns the events of a step, or an empty list if it has none.
     *
     * @throws IllegalArgumentException if the pattern has no such step
     */
    List<V> all(String step);

    /** Returns the events of all steps. */
    List<V> all();

    /**
     * Returns the first event.
     *
     * @throws IllegalStateException if there is none
     */
    V first();

    /**
     * Returns the last event. In a condition, this is the one before the tested event.
     *
     * @throws IllegalStateException if there is none
     */
    V last();

    /** Returns the time of the {@linkplain #first first event}. */
    Instant start();

    /** Returns the time of the {@linkplain #last last event}. */
    Instant end();
}
