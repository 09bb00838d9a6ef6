package io.splashdam.pipeline.runtime;

import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.WaitingResults;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.PipelineSummary.Counts;
import io.splashdam.pipeline.PipelineSummary.Step;
import io.splashdam.pipeline.PipelineSummary.Waiting;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.metrics.AppMeter.Totals;
import io.splashdam.streams.engine.metrics.DropCounts.LateLoss;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the meters of the applications for a {@link PipelineSummary}. */
final class RunTotals {
    private static final long MAX_COUNT_SECONDS = 10;

    private RunTotals() {}

    static PipelineSummary of(PartGraph parts, List<KafkaStreams> apps, List<ConnectorStatus> connectors) {
        List<Counts> counts = IntStream.range(0, apps.size())
                .mapToObj(i -> counts(parts.applications().get(i).name(), apps.get(i)))
                .toList();
        List<Waiting> waiting = IntStream.range(0, apps.size())
                .boxed()
                .flatMap(i -> waiting(counts.get(i).name(), apps.get(i).unwrap(Lifecycle.class)))
                .toList();
        List<Step> steps = IntStream.range(0, apps.size())
                .boxed()
                .flatMap(i -> steps(counts.get(i).name(), apps.get(i).unwrap(Lifecycle.class)))
                .toList();
        return new PipelineSummary(
                counts, connectors, losses(apps, connectors), waiting, Recalculation.NONE, List.of(), List.of(), steps);
    }

    private static Stream<Step> steps(String name, Lifecycle app) {
        return StepTotals.of(app.topology(), app.context().metrics().meter()).stream()
                .map(step -> new Step(
                        name,
                        step.name(),
                        step.line(),
                        step.in(),
                        step.out(),
                        step.added(),
                        step.reasons(),
                        step.notes(),
                        step.join().leftKeys(),
                        step.join().rightKeys(),
                        step.warning(true)));
    }

    /** Lets the threads count their waiting results now. A thread that is slow or has ended keeps its last count. */
    static void countWaitingResults(List<KafkaStreams> apps) throws InterruptedException {
        List<CountDownLatch> counts = apps.stream()
                .map(app -> app.unwrap(Lifecycle.class))
                .filter(Lifecycle::hasRun)
                .flatMap(app -> app.started().threads().stream())
                .filter(thread -> !thread.hasEnded())
                .map(StreamThread::countWaitingResults)
                .toList();
        for (CountDownLatch count : counts) {
            boolean unused = count.await(MAX_COUNT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static Stream<Waiting> waiting(String name, Lifecycle app) {
        return app.context().metrics().meter().waitingResults().entrySet().stream()
                .map(each -> {
                    WaitingResults results = each.getValue();
                    String text = results.describe(app.topology().nodeLabel(each.getKey()));
                    return new Waiting(name, each.getKey(), results.count(), results.hasMore(), results.timeMs(), text);
                });
    }

    private static Counts counts(String name, KafkaStreams app) {
        ProcessorTopology topology = app.unwrap(Lifecycle.class).topology();
        long read = received(
                app,
                node -> node instanceof SourceNode source
                        && source.topics().stream().noneMatch(topology::isRepartition));
        long written = received(app, node -> node instanceof SinkNode sink && !topology.isRepartition(sink.topic()));
        long deadLetters = dropped(app, cause -> cause == Cause.DEAD_LETTER);
        long lost = dropped(
                app,
                cause -> cause != Cause.DEAD_LETTER
                        && cause != Cause.LATE_FOR_SOME_WINDOWS
                        && cause != Cause.LATE_FOR_RESULT
                        && cause != Cause.LATE_FOR_TABLE);
        return new Counts(name, id(app), read, written, sum(app.savedRecords().stream()) + deadLetters, lost);
    }

    private static List<String> losses(List<KafkaStreams> apps, List<ConnectorStatus> connectors) {
        List<String> losses = lateLosses(apps);
        for (KafkaStreams app : apps) {
            app.droppedRecords().stream()
                    .filter(each -> each.cause() == Cause.DELETED)
                    .forEach(each -> losses.add(id(app) + ": " + each));
        }
        connectors.stream()
                .filter(each -> each.missed() > 0)
                .forEach(each -> losses.add(each.name() + ": " + ConnectorReport.describeMissed(each.missed())));
        connectors.stream()
                .filter(each -> each.rowConflict() != null)
                .forEach(each -> losses.add(each.name() + ": " + each.rowConflict()));
        return List.copyOf(losses);
    }

    /** Returns a text for each operator. If several operators need the same advice, it follows the last of them. */
    static List<String> lateLosses(List<KafkaStreams> apps) {
        Map<String, List<String>> countsByAdvice = new LinkedHashMap<>();
        for (KafkaStreams app : apps) {
            totals(app)
                    .forEach((node, sums) -> app.unwrap(Lifecycle.class)
                            .context()
                            .lateLoss(node, sums.netRecords())
                            .ifPresent(loss -> countsByAdvice
                                    .computeIfAbsent(loss.advice(), any -> new ArrayList<>())
                                    .add(id(app) + ": " + loss.count())));
        }
        List<String> losses = new ArrayList<>();
        countsByAdvice.forEach((advice, counts) -> {
            int last = counts.size() - 1;
            losses.addAll(counts.subList(0, last));
            losses.add(new LateLoss(counts.get(last), advice).toString());
        });
        return losses;
    }

    /** Declares that the caller receives a summary, so that the log need not repeat its counts at the shutdown. */
    static void leaveToCaller(List<KafkaStreams> apps) {
        apps.forEach(
                app -> app.unwrap(Lifecycle.class).context().metrics().drops().leaveTotalsToCaller());
    }

    private static long received(KafkaStreams app, Predicate<TopologyNode> isCounted) {
        Map<String, Totals> totals = totals(app);
        return app.unwrap(Lifecycle.class).topology().subTopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .filter(isCounted)
                .mapToLong(node -> totals.getOrDefault(node.name(), Totals.NONE).netRecords())
                .sum();
    }

    private static long dropped(KafkaStreams app, Predicate<Cause> isCounted) {
        return sum(app.droppedRecords().stream().filter(each -> isCounted.test(each.cause())));
    }

    private static long sum(Stream<DroppedRecords> counts) {
        return counts.mapToLong(DroppedRecords::count).sum();
    }

    private static Map<String, Totals> totals(KafkaStreams app) {
        return new TreeMap<>(
                app.unwrap(Lifecycle.class).context().metrics().meter().totals());
    }

    private static String id(KafkaStreams app) {
        return app.unwrap(Lifecycle.class).context().settings().applicationId();
    }
}
