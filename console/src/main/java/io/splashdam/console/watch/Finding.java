package io.splashdam.console.watch;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * Describes something that needs attention. Subject and kind identify it over time.
 *
 * @param kind a constant such as {@code group.lagging}
 * @param text sentences with numbers
 * @param sinceMs when it began, if the check knows that; otherwise the time at which it was first found is used
 * @param patienceMs for how long it must last before it is shown
 * @param count what it adds to the number beside its screen in the navigation
 */
public record Finding(
        Level level,
        Subject subject,
        String kind,
        String text,
        long sinceMs,
        @JsonIgnore long patienceMs,
        long count) {
    /** Lists the levels, the most urgent first. */
    public enum Level {
        /** A failure that needs an action. */
        BAD,
        /** Something is slow or at risk. */
        SLOW
    }

    public static Finding bad(Subject subject, String kind, String text) {
        return new Finding(Level.BAD, subject, kind, text, Long.MAX_VALUE, 0, 1);
    }

    public static Finding slow(Subject subject, String kind, String text) {
        return new Finding(Level.SLOW, subject, kind, text, Long.MAX_VALUE, 0, 1);
    }

    public Finding since(long timeMs) {
        return new Finding(level, subject, kind, text, timeMs, patienceMs, count);
    }

    public Finding withPatience(long durationMs) {
        return new Finding(level, subject, kind, text, sinceMs, durationMs, count);
    }

    public Finding withCount(long number) {
        return new Finding(level, subject, kind, text, sinceMs, patienceMs, number);
    }
}
