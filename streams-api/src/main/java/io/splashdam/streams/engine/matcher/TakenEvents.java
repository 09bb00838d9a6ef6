package io.splashdam.streams.engine.matcher;

import io.splashdam.streams.pattern.Match;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the events of a branch with their steps. The list is linked backwards, so branches share their common beginning. Immutable. */
final class TakenEvents implements Match<Object> {
    final int count;

    private final List<String> names;
    private final int step;
    private final @Nullable Event first;
    private final @Nullable Event last;
    private final @Nullable TakenEvents earlier;

    /** Creates an empty list for the steps with these names. */
    TakenEvents(List<String> names) {
        this.count = 0;
        this.names = names;
        this.step = -1;
        this.first = null;
        this.last = null;
        this.earlier = null;
    }

    TakenEvents(TakenEvents earlier, int step, Event last) {
        this.count = earlier.count + 1;
        this.names = earlier.names;
        this.step = step;
        this.first = Objects.requireNonNullElse(earlier.first, last);
        this.last = last;
        this.earlier = earlier;
    }

    TakenEvents withValues(UnaryOperator<Object> mapper) {
        List<TakenEvents> backwards = new ArrayList<>(count);
        for (TakenEvents each = this; each.earlier != null; each = each.earlier) {
            backwards.add(each);
        }
        TakenEvents mapped = new TakenEvents(names);
        for (TakenEvents each : backwards.reversed()) {
            Event event = present(each.last);
            mapped = new TakenEvents(
                    mapped,
                    each.step,
                    new Event(event.number, event.timeMs, event.precedesGap, mapper.apply(event.value())));
        }
        return mapped;
    }

    long lastNumber() {
        return present(last).number;
    }

    @Override
    public Object one(String name) {
        List<Object> events = all(name);
        if (events.size() != 1) {
            throw new IllegalStateException(
                    "The step " + name + " has " + events.size() + " events, not one; use all(\"" + name + "\")");
        }
        return events.getFirst();
    }

    @Override
    public List<Object> all(String name) {
        int wanted = names.indexOf(name);
        if (wanted < 0) {
            throw new IllegalArgumentException(
                    "The pattern has no step " + name + "; use one of " + String.join(", ", names));
        }
        return eventsOf(each -> each == wanted);
    }

    @Override
    public List<Object> all() {
        return eventsOf(any -> true);
    }

    private List<Object> eventsOf(IntPredicate isWanted) {
        List<Object> backwards = new ArrayList<>();
        for (TakenEvents each = this; each.earlier != null; each = each.earlier) {
            if (isWanted.test(each.step)) {
                backwards.add(each.last());
            }
        }
        return Collections.unmodifiableList(backwards.reversed());
    }

    @Override
    public Object first() {
        return present(first).value();
    }

    @Override
    public Object last() {
        return present(last).value();
    }

    @Override
    public Instant start() {
        return Instant.ofEpochMilli(present(first).timeMs);
    }

    @Override
    public Instant end() {
        return Instant.ofEpochMilli(present(last).timeMs);
    }

    private static Event present(@Nullable Event event) {
        if (event == null) {
            throw new IllegalStateException(
                    "The match has no event yet, because its first steps are optional; test all().isEmpty() first");
        }
        return event;
    }

    /** Returns a text such as {@code {failed=[a, b], passed=[c]}}, without the steps that have no events. */
    @Override
    public String toString() {
        return names.stream()
                .filter(name -> !all(name).isEmpty())
                .map(name -> name + "=" + all(name))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
