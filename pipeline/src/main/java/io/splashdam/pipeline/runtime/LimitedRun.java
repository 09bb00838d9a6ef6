package io.splashdam.pipeline.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.runtime.StreamThread;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs some applications of a held pipeline as if their input ended at given offsets (ADR 216). The other parts stay held. Owned
 * by the thread that starts the pipeline.
 *
 * <pre>
 *   new LimitedRun ─► the pipeline opens, held ─► process ─► lift
 * </pre>
 */
public final class LimitedRun {
    private final PipelineRun run;
    private final PipelineInstance instance;
    private final PartGraph parts;
    private final List<PipelineApplication> applications;
    private final List<KafkaStreams> apps;
    private final Map<String, List<Long>> ends;

    /**
     * Must be called before the applications start.
     *
     * @param ends the end of each partition, by topic
     * @param heldMs the event time that windows must not pass, by topic
     */
    public LimitedRun(
            PipelineRun run, Set<String> applicationIds, Map<String, List<Long>> ends, Map<String, Long> heldMs) {
        this.run = run;
        this.instance = run.instance();
        this.parts = run.definition().graph();
        this.applications = parts.applications().stream()
                .filter(each -> applicationIds.contains(each.config().applicationId()))
                .toList();
        this.apps = applications.stream()
                .map(each -> instance.apps().get(parts.indexOf(each.config().applicationId())))
                .toList();
        this.ends = new TreeMap<>(ends);
        instance.limit().set(ends);
        instance.limit().hold(heldMs);
    }

    /**
     * Starts some parts of a stopped pipeline, lets them deliver all results of the input before the ends, and stops them.
     *
     * @param started applications and sinks whose topics exist
     * @param applicationIds those of the applications that process records
     */
    public static void deliver(
            PipelineRun stopped,
            PartGraph started,
            Set<String> applicationIds,
            Map<String, List<Long>> ends,
            Map<String, Long> heldMs)
            throws InterruptedException {
        try (PipelineRun run = stopped.with(started)) {
            var limited = new LimitedRun(run, applicationIds, ends, heldMs);
            run.openHeld();
            run.instance().connectors().unwrap(ConnectorHold.class).release();
            limited.drain(started.connectors(), false, () -> false);
            run.close();
            // The last commit may have failed.
            run.awaitTermination();
        }
    }

    /** Lets the sources of further topics copy their existing data, and limits these topics to what they have then. */
    public void addWholeTopics(Set<String> topics, boolean isEnding) throws InterruptedException {
        PipelineLoad.copyOnly(topics, instance, run, isEnding);
        LogClient log = instance.logClient();
        for (String topic : topics) {
            List<TopicPartition> partitions = IntStream.range(0, log.partitionCount(topic))
                    .mapToObj(number -> new TopicPartition(topic, number))
                    .toList();
            Map<TopicPartition, Long> found = log.logEndOffsets(Set.copyOf(partitions));
            ends.put(
                    topic,
                    partitions.stream()
                            .map(each -> found.getOrDefault(each, 0L))
                            .toList());
        }
        instance.limit().set(ends);
    }

    /**
     * Returns when all results are committed, and the applications are paused again.
     *
     * @param closesWindows has no effect if the tasks are shared with other instances, which keep running
     * @param isDoneElsewhere returns true if another instance has lifted its limit
     */
    public void process(boolean closesWindows, BooleanSupplier isDoneElsewhere) throws InterruptedException {
        new ReplayOrder(parts, new LoadPlan(parts, false), instance, apps).onRowsLoaded();
        drain(List.of(), false, isDoneElsewhere);
        if (closesWindows
                && apps.stream()
                        .allMatch(app -> app.unwrap(Lifecycle.class).started().hasAllTasks())) {
            drain(List.of(), true, isDoneElsewhere);
        }
        apps.forEach(KafkaStreams::pause);
        // A thread that has been paused scans the records behind the limit as a backlog, so that they are not late.
        Map<StreamThread, CountDownLatch> pauses = apps.stream()
                .flatMap(app -> app.unwrap(Lifecycle.class).started().threads().stream())
                .collect(Collectors.toMap(thread -> thread, StreamThread::followPause));
        while (pauses.entrySet().stream()
                .anyMatch(
                        each -> each.getValue().getCount() > 0 && !each.getKey().hasEnded())) {
            run.pause();
        }
    }

    private void drain(List<ConnectorDefinition> sinks, boolean closesWindows, BooleanSupplier isDoneElsewhere)
            throws InterruptedException {
        apps.forEach(KafkaStreams::resume);
        var running = new PartGraph(
                parts.id(), Stream.concat(applications.stream(), sinks.stream()).toList(), List.of());
        try (var end = new PipelineEnd(
                running, apps, instance.connectors(), instance.limitedLog(), PipelineEnd.ofEndedInput(closesWindows))) {
            while (!isDoneElsewhere.getAsBoolean() && !end.advance()) {
                run.pause();
            }
        } finally {
            // An application that has failed has the better message.
            run.expectRunning();
        }
    }

    /** Lets the applications see the rest of their input. */
    public void lift() {
        // The start may yet add a boundary before the records behind the limit.
        apps.forEach(app -> ReplayOrder.timesOf(app).await());
        instance.limit().lift();
    }
}
