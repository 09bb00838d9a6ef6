package io.splashdam.streams.engine.matcher;

import org.jspecify.annotations.Nullable;

/**
 * Describes one way in which the events of an attempt fit the beginning of a pattern.
 *
 * @param step the step that has taken the last event, or -1 before the first event
 * @param count how many events that step has. For a step without a greatest number, it stops at the least number
 * @param awaited has a bit for each step that may take the next event, and one for the end of the time. It is 0 if the match is complete
 * @param hasGap true if the attempt may have missed forgotten events, because an event that {@linkplain Event#precedesGap precedes them} has begun
 *     or changed it
 * @param taken null if the events are not tracked
 */
record Branch(
        int step,
        int count,
        long awaited,
        boolean hasGap,
        @Nullable TakenEvents taken) {
    boolean isComplete() {
        return awaited == 0;
    }

    boolean awaits(int other) {
        return (awaited & (1L << other)) != 0;
    }

    Branch withAwaited(long steps) {
        return new Branch(step, count, steps, hasGap, taken);
    }

    Branch withGap() {
        return new Branch(step, count, awaited, true, taken);
    }

    boolean isAtPlaceOf(Branch other) {
        return step == other.step && count == other.count && awaited == other.awaited;
    }
}
