package io.splashdam.streams.pattern;

import java.util.function.BiPredicate;

/**
 * Describes one step of a {@link Pattern}, as a {@link PatternBuilder} has made it.
 *
 * @param seesMatch false if the condition ignores its second argument
 * @param min the least number of events, unless the step is optional and has none
 * @param max the greatest number of events, or {@link #UNLIMITED}
 * @param isConsecutive true if no other event may lie between two events of this step
 */
public record PatternStep<V>(
        String name,
        Succession succession,
        BiPredicate<? super V, Match<V>> condition,
        boolean seesMatch,
        int min,
        int max,
        boolean isOptional,
        boolean isConsecutive) {
    /** The {@link #max} of a step that takes any number of events. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** Says how a step follows the previous one. */
    public enum Succession {
        /** Other events may lie in between. */
        FOLLOWED_BY("followedBy"),

        /** No other event may lie in between. */
        NEXT("next"),

        /** The event must not occur. */
        NOT_FOLLOWED_BY("notFollowedBy");

        private final String method;

        Succession(String method) {
            this.method = method;
        }

        String method() {
            return method;
        }
    }

    /** Returns true if the event of this step must not occur. */
    public boolean isForbidden() {
        return succession == Succession.NOT_FOLLOWED_BY;
    }

    PatternStep<V> with(int least, int most, boolean mayBeAbsent, boolean mustBeAdjacent) {
        return new PatternStep<>(name, succession, condition, seesMatch, least, most, mayBeAbsent, mustBeAdjacent);
    }

    /** Returns the name, and the number of events as in a regular expression. */
    @Override
    public String toString() {
        String range = min == max ? "{" + min + "}" : "{" + min + "," + (max == UNLIMITED ? "" : max) + "}";
        return name + (max == 1 ? "" : range) + (isOptional ? "?" : "") + (isConsecutive ? " consecutive" : "");
    }
}
