package io.splashdam.streams.engine.order;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the records of several inputs in the order of their positions. A record is taken when each other input has a
 * later record, or has promised that it will get no earlier one.
 *
 * <pre>
 *   a  5 7 9                  ─► 5 (a)  6 (b)  7 (a)     9 (a) waits until the lower bound of b has reached 9
 *   b  6      lower bound 8   ─┘
 * </pre>
 *
 * <p>Pure. Owned by the stream thread.
 *
 * @param <I> the type of an input
 */
public final class Merge<I extends Merge.Input> {
    // Each input is in one of these three places.
    private final PriorityQueue<Entry<I>> ready = new PriorityQueue<>();
    private final List<Entry<I>> empty = new ArrayList<>();
    private @Nullable Entry<I> current;

    /** The inputs that have a record, but may have to be awaited like empty ones. */
    private final Set<I> tentative = new LinkedHashSet<>();

    /** The least lower bound of the awaited inputs, for records that arrived up to {@link #limitRound}. */
    private @Nullable Position limit;

    private long limitRound;

    /** A sequence of records, which keeps its order. */
    public interface Input {
        /** Returns true if the input has a record now. */
        boolean hasNext();

        /** Returns the position of that record. It is always the same object. */
        Position position();

        /** Returns true if further records of the input may still move that record to an earlier position. */
        boolean isTentative();

        /** Returns the first {@linkplain PromiseQueue round} that began after that record was in the log. */
        long round();

        /**
         * Called while the input has no record, or a tentative one. Returns the position up to which records need
         * not wait for it, if they have this {@link #round} or an earlier one.
         */
        Position lowerBound(long round);
    }

    private static final class Entry<I extends Input> implements Comparable<Entry<I>> {
        final I input;
        final int rank;

        // The first two numbers of the position as of the last hasNext. They decide almost all comparisons.
        long timeMs;
        long source;

        Entry(I input, int rank) {
            this.input = input;
            this.rank = rank;
        }

        void readPosition() {
            Position position = input.position();
            timeMs = position.length() > 0 ? position.number(0) : Long.MIN_VALUE;
            source = position.length() > 1 ? position.number(1) : Long.MIN_VALUE;
        }

        @Override
        public int compareTo(Entry<I> other) {
            if (timeMs != other.timeMs) {
                return timeMs < other.timeMs ? -1 : 1;
            }
            if (source != other.source) {
                return source < other.source ? -1 : 1;
            }
            int order = input.position().compareTo(other.input.position());
            return order != 0 ? order : rank - other.rank;
        }
    }

    /** @param inputs if positions are equal, the record of an earlier input comes first */
    public Merge(List<I> inputs) {
        inputs.forEach(input -> empty.add(new Entry<>(input, empty.size())));
    }

    /** Looks at the empty inputs again. Must be called before {@link #next} if they may have changed. */
    public void refresh() {
        limit = null;
        for (int i = empty.size() - 1; i >= 0; i--) {
            if (hasNext(empty.get(i))) {
                ready.add(empty.remove(i));
            }
        }
    }

    /** Returns the input whose record is next, or null if there is none or an earlier one may still arrive. */
    public @Nullable I next() {
        I first = first();
        return first == null || (!(empty.isEmpty() && tentative.isEmpty()) && mustWait(first)) ? null : first;
    }

    /** Returns the input with the earliest record, whether or not that has to wait. Null if all are empty. */
    public @Nullable I first() {
        Entry<I> last = current;
        if (last != null && hasNext(last)) {
            Entry<I> other = ready.peek();
            if (other == null || last.compareTo(other) < 0) {
                return last.input;
            }
            ready.add(last);
        } else if (last != null) {
            empty.add(last);
            limit = null;
        }
        Entry<I> first = ready.poll();
        current = first;
        return first == null ? null : first.input;
    }

    private boolean hasNext(Entry<I> entry) {
        I input = entry.input;
        boolean hasNext = input.hasNext();
        entry.readPosition();
        if (input.isTentative() && tentative.add(input)) {
            limit = null;
        }
        return hasNext;
    }

    /** Lets the caller take the record of an input out of turn, instead of that of {@link #first}. The input must have one. */
    public void prefer(I input) {
        Entry<I> preferred = ready.stream()
                .filter(each -> each.input.equals(input))
                .findAny()
                .orElseThrow();
        ready.remove(preferred);
        ready.add(Objects.requireNonNull(current));
        current = preferred;
    }

    private boolean mustWait(I first) {
        if (limit != null && first.round() <= limitRound && first.position().compareTo(limit) <= 0) {
            return false;
        }
        Position lowest = Position.LAST;
        for (Entry<I> each : empty) {
            lowest = Position.min(lowest, each.input.lowerBound(first.round()));
        }
        tentative.removeIf(input -> !input.isTentative());
        for (I each : tentative) {
            lowest = Position.min(lowest, each.lowerBound(first.round()));
        }
        limit = lowest;
        limitRound = first.round();
        return first.position().compareTo(lowest) > 0;
    }

    /** Returns the inputs for which the earliest record waits. */
    public List<I> awaited() {
        I first = first();
        if (first == null || !mustWait(first)) {
            return List.of();
        }
        return Stream.concat(empty.stream().map(entry -> entry.input), tentative.stream())
                .filter(input -> first.position().compareTo(input.lowerBound(first.round())) > 0)
                .toList();
    }
}
