package io.splashdam.streams.engine.matcher;

import io.splashdam.streams.pattern.PatternStep;

/** Holds a record of a key, and remembers the results of the conditions that depend on nothing else. Owned by the task's thread. */
public final class Event {
    final long number;
    final long timeMs;
    final boolean precedesGap;

    private Object value;
    private long testedSteps;
    private long fittingSteps;

    /**
     * @param number grows by one with each event that the key keeps
     * @param precedesGap true if the event is late, and events after it may have been forgotten
     */
    public Event(long number, long timeMs, boolean precedesGap, Object value) {
        this.number = number;
        this.timeMs = timeMs;
        this.precedesGap = precedesGap;
        this.value = value;
    }

    Object value() {
        return value;
    }

    /** Replaces the value by an equal one, which no other operator can change. */
    public void replaceValue(Object copy) {
        value = copy;
    }

    boolean fits(int index, PatternStep<Object> step, TakenEvents earlier) {
        if (step.seesMatch()) {
            return step.condition().test(value, earlier);
        }
        long bit = 1L << index;
        if ((testedSteps & bit) == 0) {
            fittingSteps |= step.condition().test(value, earlier) ? bit : 0;
            testedSteps |= bit;
        }
        return (fittingSteps & bit) != 0;
    }
}
