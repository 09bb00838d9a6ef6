package io.splashdam.streams.engine.pipeline;

import io.splashdam.broker.console.StepReport;
import io.splashdam.broker.console.WaitingResults;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.AppMeter.Totals;
import io.splashdam.streams.engine.metrics.DropCounts.LateLoss;
import io.splashdam.streams.engine.monitor.FieldWarnings;
import io.splashdam.streams.engine.monitor.StepTotals;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads what an application has done since its start, also after it has been closed. Thread-safe. */
public final class ApplicationTotals {
    private static final long MAX_COUNT_SECONDS = 10;

    private final Lifecycle app;

    private final AppMeter meter;

    ApplicationTotals(ManagedApplication application) {
        this.app = application.lifecycle();
        this.meter = app.context().metrics().meter();
    }

    /** Returns the number of records that it has read from other topics than repartition topics. */
    public long read() {
        ProcessorTopology topology = app.topology();
        return received(node ->
                node instanceof SourceNode source && source.topics().stream().noneMatch(topology::isRepartition));
    }

    /** Returns the number of records that it has written to other topics than repartition topics. */
    public long written() {
        return received(node -> node instanceof SinkNode sink && !app.topology().isRepartition(sink.topic()));
    }

    private long received(Predicate<TopologyNode> isCounted) {
        Map<String, Totals> totals = meter.totals();
        return app.topology().subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .filter(isCounted)
                .mapToLong(node -> totals.getOrDefault(node.name(), Totals.NONE).netRecords())
                .sum();
    }

    public List<StepReport> steps() {
        return StepTotals.of(app.topology(), meter);
    }

    /** Returns the warnings about fields that the inputs lack, by the nodes of the {@link #steps}. Each is one line. */
    public Map<String, String> fieldWarnings() {
        return FieldWarnings.byStep(app.topology(), meter);
    }

    /** Returns the last counts of the results that wait, by the names of their operators. */
    public Map<String, WaitingResults> waitingResults() {
        return meter.waitingResults();
    }

    /** Returns how messages name an operator. */
    public String label(String operator) {
        return app.topology().nodeLabel(operator);
    }

    /**
     * Prepares the summary of a run whose input has ended. The threads count their waiting results now; one that is slow or has
     * ended keeps its last count. The log no longer repeats the totals at the shutdown.
     */
    public void complete() throws InterruptedException {
        List<StreamThread> threads = app.hasRun() ? app.started().threads() : List.of();
        List<CountDownLatch> counts = threads.stream()
                .filter(thread -> !thread.hasEnded())
                .map(thread -> thread.latches().countWaitingResults())
                .toList();
        for (CountDownLatch count : counts) {
            boolean unused = count.await(MAX_COUNT_SECONDS, TimeUnit.SECONDS);
        }
        app.context().metrics().drops().leaveTotalsToCaller();
    }

    /**
     * Returns a text for each operator that has dropped too many late records. If several operators need the same advice, it
     * follows the last of them.
     */
    public static List<String> lateLosses(List<ManagedApplication> applications) {
        Map<String, List<String>> countsByAdvice = new LinkedHashMap<>();
        for (ManagedApplication each : applications) {
            new TreeMap<>(each.totals().meter.totals())
                    .forEach((node, sums) -> each.lifecycle()
                            .context()
                            .lateLoss(node, sums.netRecords())
                            .ifPresent(loss -> countsByAdvice
                                    .computeIfAbsent(loss.advice(), any -> new ArrayList<>())
                                    .add(each.id() + ": " + loss.count())));
        }
        List<String> losses = new ArrayList<>();
        countsByAdvice.forEach((advice, counts) -> {
            int last = counts.size() - 1;
            losses.addAll(counts.subList(0, last));
            losses.add(new LateLoss(counts.get(last), advice).toString());
        });
        return losses;
    }
}
