package io.splashdam.app.history;

import io.splashdam.broker.history.HistoryLine;
import io.splashdam.broker.history.StateChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Merges the lines of several brokers into one history. Pure.
 *
 * <p>A line says which state its subject had at an offset of the metadata log. Sorting by that offset therefore orders the
 * states of each subject exactly, whatever the clocks say, and even though brokers skip different intermediate states.
 */
final class Timeline {
    private Timeline() {}

    /** A change, with the line that has the lowest offset, and all brokers that have logged it. */
    record Event(HistoryLine first, Set<Integer> nodes) {}

    /** The lines of each broker must be in the order in which it wrote them. They may be given more than once. */
    static List<Event> merge(List<HistoryLine> lines) {
        List<Event> events = new ArrayList<>();
        Map<List<String>, Event> latest = new HashMap<>();
        var order = Comparator.comparingLong(HistoryLine::metadataOffset)
                .thenComparing(line -> line.change().kind());
        for (HistoryLine line : lines.stream().distinct().sorted(order).toList()) {
            StateChange change = line.change();
            List<String> subject = List.of(change.subject(), change.identity());
            Event event = latest.get(subject);
            if (event == null || !event.first().change().equals(change)) {
                event = new Event(line, new TreeSet<>());
                events.add(event);
            }
            event.nodes().add(line.node());
            // A truncation is an action of one broker, not a state that others see too.
            if (change.kind() != StateChange.Kind.REPLICA_TRUNCATED) {
                latest.put(subject, event);
            }
        }
        return events;
    }
}
