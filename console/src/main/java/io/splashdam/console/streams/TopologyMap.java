package io.splashdam.console.streams;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.console.diagram.Edge;
import io.splashdam.console.diagram.Layouts;
import io.splashdam.console.diagram.Layouts.Spot;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Series.Metric;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws the steps of an application as cards. The operators of a sub-topology can be collapsed into one. For one request. */
final class TopologyMap {
    // With the gap of the layout, a column has the 180 pixels that graph.js expects.
    static final int CARD_WIDTH = 134;
    static final int CARD_HEIGHT = 104;
    private static final int MAX_CARDS = 300;
    private static final int MAX_LINKS = 600;

    private final ApplicationState application;
    private final History history;
    private final long atMs;
    private final @Nullable Step bottleneck;
    private final Map<String, Long> storeBytes = new HashMap<>();

    /** @param omittedCards the cards beyond the limit */
    record Picture(List<Card> cards, List<Link> links, int omittedCards) {}

    /** @param subTopology -1 for a topic */
    record Card(
            String id,
            String name,
            String method,
            String line,
            int subTopology,
            double rate,
            double busy,
            double lagMs,
            long stateBytes,
            long dropped,
            long waiting,
            boolean isBottleneck,
            boolean isStuck,
            Spot at) {}

    record Link(String from, String to, List<Spot> path) {}

    /** @param atMs the time of the rates and lags, or 0 for now */
    TopologyMap(ApplicationState application, History history, long atMs) {
        this.application = application;
        this.history = history;
        this.atMs = atMs;
        bottleneck = atMs == 0 ? application.bottleneck().orElse(null) : null;
        application
                .reports()
                .forEach(report -> report.tasks()
                        .forEach(task -> task.stores()
                                .forEach(store ->
                                        storeBytes.merge(store.name(), Math.max(0, store.bytes()), Long::sum))));
    }

    Picture draw(Layouts layouts, IntPredicate isCollapsed) {
        Map<String, String> cardOfStep = new HashMap<>();
        Map<String, List<Step>> cards = new LinkedHashMap<>();
        for (Step step : application.steps().all()) {
            String card = step.isOperator() && isCollapsed.test(step.subTopology())
                    ? "part:" + step.subTopology()
                    : step.id();
            cardOfStep.put(step.id(), card);
            cards.computeIfAbsent(card, absent -> new ArrayList<>()).add(step);
        }
        List<String> shown = cards.keySet().stream().limit(MAX_CARDS).toList();
        cardOfStep.values().retainAll(Set.copyOf(shown));
        List<Edge> edges = Stream.concat(application.steps().edges().stream(), deadLetterEdges())
                .map(edge -> new Edge(cardOfStep.getOrDefault(edge.from(), ""), cardOfStep.getOrDefault(edge.to(), "")))
                .filter(edge -> !edge.from().isEmpty()
                        && !edge.to().isEmpty()
                        && !edge.from().equals(edge.to()))
                .distinct()
                .limit(MAX_LINKS)
                .toList();
        Layouts.Layout layout = layouts.of(shown, edges);
        return new Picture(
                shown.stream()
                        .map(id -> card(id, cards.getOrDefault(id, List.of()), layout.of(id)))
                        .toList(),
                edges.stream()
                        .map(edge -> new Link(edge.from(), edge.to(), layout.of(edge)))
                        .toList(),
                cards.size() - shown.size());
    }

    /** Any step may write dead letters. Only those that have done so are connected. */
    private Stream<Edge> deadLetterEdges() {
        List<Step> all = application.steps().all();
        return all.stream()
                .filter(step -> step.method().equals(Step.DEAD_LETTERS))
                .flatMap(topic -> all.stream()
                        .filter(step -> application.load(step).operators().stream()
                                .anyMatch(
                                        operator -> operator.dropped().containsKey(ApplicationState.DEAD_LETTER_CAUSE)))
                        .map(step -> new Edge(step.id(), topic.id())));
    }

    private Card card(String id, List<Step> steps, Spot at) {
        Step first = steps.get(0);
        boolean isPart = !id.equals(first.id());
        double busy = 0;
        long dropped = 0;
        long waiting = 0;
        Set<String> stores = new HashSet<>();
        for (Step step : steps) {
            ApplicationState.Load load = application.load(step);
            busy += value(Metric.STEP_BUSY, step, load.busy());
            for (InstanceReport.Operator operator : load.operators()) {
                waiting += operator.waitingResults().count();
                for (Map.Entry<String, Long> cause : operator.dropped().entrySet()) {
                    dropped += ApplicationState.SAVED_CAUSES.contains(cause.getKey()) ? 0 : cause.getValue();
                }
            }
            stores.addAll(step.isOperator() ? step.stores() : List.of());
        }
        boolean isBottleneck = bottleneck != null && steps.contains(bottleneck);
        return new Card(
                id,
                isPart ? "sub-topology " + first.subTopology() : first.name(),
                isPart ? Words.count(steps.size(), "operator") : first.method(),
                first.line(),
                first.isOperator() ? first.subTopology() : -1,
                value(Metric.STEP_RATE, first, application.load(first).rate()),
                Math.min(1, busy),
                isPart ? 0 : value(Metric.STEP_LAG_MS, first, (double) application.lagMs(first)),
                stores.stream()
                        .mapToLong(store -> storeBytes.getOrDefault(store, 0L))
                        .sum(),
                dropped,
                waiting,
                isBottleneck,
                bottleneck != null
                        && isBottleneck
                        && !application.load(bottleneck).stuck().isEmpty(),
                at);
    }

    private double value(Metric metric, Step step, double now) {
        return atMs == 0 ? now : history.at(metric.of(application.id(), step.id()), atMs);
    }
}
