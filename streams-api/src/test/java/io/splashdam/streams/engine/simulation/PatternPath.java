package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.simulation.PatternModel.Timed;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.PatternStep;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assigns some events of a key to the steps of a pattern. The preferred one of two paths is the lesser. */
public record PatternPath(List<PatternStep<String>> steps, List<Timed> events, List<Place> places)
        implements Match<String>, Comparable<PatternPath> {
    /** Holds the indexes of an event and of its step. */
    public record Place(int event, int step) {}

    public PatternPath with(int event, int step) {
        return new PatternPath(
                steps,
                events,
                Stream.concat(places.stream(), Stream.of(new Place(event, step)))
                        .toList());
    }

    public int firstEvent() {
        return places.getFirst().event;
    }

    public int lastEvent() {
        return places.getLast().event;
    }

    int lastStep() {
        return places.isEmpty() ? -1 : places.getLast().step;
    }

    /** At the first difference, taking an event goes before skipping it, and an earlier step before a later one. */
    @Override
    public int compareTo(PatternPath other) {
        for (int i = 0; i < Math.min(places.size(), other.places.size()); i++) {
            Place own = places.get(i);
            Place others = other.places.get(i);
            if (!own.equals(others)) {
                return own.event != others.event ? own.event - others.event : own.step - others.step;
            }
        }
        return other.places.size() - places.size();
    }

    @Override
    public String one(String step) {
        return all(step).getFirst();
    }

    @Override
    public List<String> all(String step) {
        return values(
                places.stream().filter(place -> steps.get(place.step).name().equals(step)));
    }

    @Override
    public List<String> all() {
        return values(places.stream());
    }

    private List<String> values(Stream<Place> some) {
        return some.map(place -> events.get(place.event).value()).toList();
    }

    @Override
    public String first() {
        return events.get(firstEvent()).value();
    }

    @Override
    public String last() {
        return events.get(lastEvent()).value();
    }

    @Override
    public Instant start() {
        return Instant.ofEpochMilli(events.get(firstEvent()).timeMs());
    }

    @Override
    public Instant end() {
        return Instant.ofEpochMilli(events.get(lastEvent()).timeMs());
    }

    /** Returns the same text as a match of the operator. */
    @Override
    public String toString() {
        return steps.stream()
                .map(PatternStep::name)
                .filter(name -> !all(name).isEmpty())
                .map(name -> name + "=" + all(name))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
