package io.splashdam.broker.outcome;

import java.util.ArrayList;
import java.util.List;

/** Collects the events of a run. The methods are synchronized to give the events of all threads one order. */
public final class Observations {
    private final List<Event> events = new ArrayList<>();

    public synchronized void add(Event event) {
        events.add(event);
    }

    public synchronized List<Event> events() {
        return List.copyOf(events);
    }

    /** @throws AssertionError naming the first rule that was broken */
    public void check() {
        check(events());
    }

    public static void check(List<Event> events) {
        History history = History.of(events);
        for (TransactionCheck check : TransactionCheck.ALL) {
            check.check(history);
        }
    }
}
