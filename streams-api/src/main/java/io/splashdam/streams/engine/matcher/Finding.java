package io.splashdam.streams.engine.matcher;

import io.splashdam.streams.pattern.Match;
import java.util.function.UnaryOperator;

/** Holds a match, or a partial match whose time has run out. */
public record Finding(Match<Object> match, boolean isComplete) {
    /** Returns a finding whose events have other values. */
    public Finding withValues(UnaryOperator<Object> mapper) {
        return new Finding(((TakenEvents) match).withValues(mapper), isComplete);
    }
}
