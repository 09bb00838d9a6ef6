package io.splashdam.streams.engine.pattern;

import io.splashdam.streams.engine.matcher.Automaton;
import io.splashdam.streams.engine.matcher.Event;
import io.splashdam.streams.engine.matcher.Finding;
import io.splashdam.streams.engine.matcher.KeyMatcher;
import io.splashdam.streams.engine.matcher.Move;
import java.util.List;
import java.util.function.Consumer;

/** Builds the matcher of a key from its events. Owned by the task's thread. */
record Replays(Automaton automaton, boolean reportsIncomplete, EventValues values) {
    /** Throws the exception of a condition again, or returns normally if the event is to be left out. */
    interface Failures {
        void handle(int index, RuntimeException cause);
    }

    KeyMatcher empty() {
        return new KeyMatcher(automaton, reportsIncomplete, KeyMatcher.NONE);
    }

    /** @param first the number of the first event */
    KeyMatcher of(
            List<KeptEvent> events, long first, long incompleteUpTo, Consumer<Finding> findings, Failures failures) {
        KeyMatcher matcher = new KeyMatcher(automaton, reportsIncomplete, incompleteUpTo);
        for (int index = 0; index < events.size(); index++) {
            KeptEvent kept = events.get(index);
            Event event = new Event(first + index, kept.timestampMs(), kept.precedesGap(), values.valueOf(kept));
            Move move = null;
            try {
                move = matcher.plan(event, kept.mayBegin());
            } catch (RuntimeException e) {
                failures.handle(index, e);
            }
            if (move != null) {
                matcher.apply(move, findings);
            }
        }
        return matcher;
    }

    /** Builds a matcher, or throws the exception of a condition. */
    KeyMatcher of(List<KeptEvent> events, long first, long incompleteUpTo, Consumer<Finding> findings) {
        return of(events, first, incompleteUpTo, findings, (_, cause) -> {
            throw cause;
        });
    }
}
