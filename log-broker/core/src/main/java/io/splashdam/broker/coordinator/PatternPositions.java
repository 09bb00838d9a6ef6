package io.splashdam.broker.coordinator;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Finds the instructions of an expression that can run at only a few positions of a name, such as those of a prefix.
 * All others may run for each character. Receives the tokens from {@link PatternShape}.
 */
final class PatternPositions {
    private static final int FEW = 32;

    /** The first and the last position in a name that the tokens so far can lead to. */
    private record Span(int first, int last) {
        static final Span NONE = new Span(Integer.MAX_VALUE, 0);

        Span union(Span other) {
            return new Span(Math.min(first, other.first), Math.max(last, other.last));
        }
    }

    /** A number of instructions, and how often they run for one name at most. */
    record Bounded(long size, long runs) {}

    /** An open bracket, with the end of its completed alternatives. */
    private record Group(Span start, Span end, Bounded before) {}

    private final Deque<Group> outer = new ArrayDeque<>();
    private Span span = new Span(0, 0);
    private Bounded bounded = new Bounded(0, 0);
    private Bounded beforeOperand = bounded;
    private Group group = new Group(span, Span.NONE, bounded);

    Bounded bounded() {
        return bounded;
    }

    /** Returns an upper bound of the length of a literal prefix that all matches have. */
    int prefixLength() {
        return span.union(group.end()).first();
    }

    /** Adds an instruction that consumes this many characters. */
    void advance(int chars) {
        beforeOperand = bounded;
        count(1);
        span = new Span(span.first() + chars, span.last() + chars);
    }

    /** Adds a token of unknown length. */
    void advanceAnywhere() {
        beforeOperand = bounded;
        span = new Span(span.first(), span.last() + FEW);
    }

    void repeatOperand() {
        bounded = beforeOperand;
        advanceAnywhere();
    }

    void openGroup() {
        outer.push(group);
        group = new Group(span, Span.NONE, bounded);
    }

    void beginAlternative(int operatorSize) {
        group = new Group(group.start(), group.end().union(span), group.before());
        span = group.start();
        count(operatorSize);
    }

    void closeGroup() {
        span = span.union(group.end());
        beforeOperand = group.before();
        group = outer.pop();
    }

    private void count(long size) {
        int positions = span.last() - span.first() + 1;
        if (positions <= FEW) {
            bounded = new Bounded(bounded.size() + size, bounded.runs() + size * positions);
        }
    }
}
