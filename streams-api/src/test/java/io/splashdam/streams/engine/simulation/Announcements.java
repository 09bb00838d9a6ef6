package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.changes.Neighbors;
import io.splashdam.streams.engine.changes.TopologySummary;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Stands for the topic through which separately started applications find each other (docs/internals/order.md#separate-applications). */
final class Announcements {
    /** False if the applications are one pipeline. */
    boolean isOn;

    /** The applications that announce themselves only when they start, at a random time. */
    final Set<String> late = new HashSet<>();

    /** The application that is retired when it has processed its input, which then grows. Empty if there is none. */
    String retiring = "";

    private final Map<String, TopologySummary> summaries = new TreeMap<>();

    Neighbors neighborsOf(OrderedApplication own) {
        Set<String> claims = Neighbors.claims(own, summaries.values(), topic -> false);
        return Neighbors.find(List.of(own), List.of(), summaries.values(), claims, each -> each);
    }

    void announce(String id, TaskPlan plan) {
        summaries.put(id, TopologySummary.of(id, plan));
    }

    void silence(String id) {
        summaries.put(id, summaries.get(id).unawaited());
    }
}
