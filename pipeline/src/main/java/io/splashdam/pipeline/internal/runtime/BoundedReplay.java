package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.pipeline.ManagedApplication.Goal;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs some applications of a held pipeline as if their input ended at given offsets
 * (docs/internals/design/recalculation.md). The other parts stay held. Owned by the thread that starts the pipeline.
 *
 * <pre>
 *   new BoundedReplay ─► the pipeline opens, held ─► process ─► lift
 * </pre>
 */
public final class BoundedReplay {
    private final PipelineInstance instance;
    private final PartGraph parts;
    private final List<PipelineApplication> applications;
    private final List<ManagedApplication> apps;
    private final Map<String, List<Long>> ends;

    /**
     * Must be called before the applications start.
     *
     * @param ends the end of each partition, by topic
     * @param heldMs the event time that windows must not pass, by topic
     */
    public BoundedReplay(
            PipelineInstance instance,
            Set<String> applicationIds,
            Map<String, List<Long>> ends,
            Map<String, Long> heldMs) {
        this.instance = instance;
        this.parts = instance.definition().graph();
        this.applications = parts.applications().stream()
                .filter(each -> applicationIds.contains(each.config().applicationId()))
                .toList();
        this.apps = applications.stream().map(each -> instance.app(each.id())).toList();
        this.ends = new TreeMap<>(ends);
        instance.limit().set(ends);
        instance.limit().hold(heldMs);
    }

    /**
     * Starts some parts of a stopped pipeline, lets them deliver all results of the input before the ends, and stops them.
     *
     * @param started applications and sinks whose topics exist
     * @param applicationIds those of the applications that process records
     * @param holdsTime true if no window may close, and no timer may fire
     */
    public static void deliver(
            PipelineInstance stopped,
            PartGraph started,
            Set<String> applicationIds,
            Map<String, List<Long>> ends,
            boolean holdsTime)
            throws InterruptedException {
        deliver(stopped.with(started), applicationIds, ends, holdsTime);
    }

    /** Does the same with all parts of an instance that has not started. */
    static void deliver(
            PipelineInstance instance, Set<String> applicationIds, Map<String, List<Long>> ends, boolean holdsTime)
            throws InterruptedException {
        Map<String, Long> heldMs =
                holdsTime ? ends.keySet().stream().collect(Collectors.toMap(topic -> topic, _ -> 0L)) : Map.of();
        try (instance) {
            var limited = new BoundedReplay(instance, applicationIds, ends, heldMs);
            instance.leaveFailureToCaller();
            instance.startHeld(false);
            instance.awaitOpen();
            instance.connectors().hold().release();
            limited.drain(instance.definition().graph().connectors(), Goal.END, () -> false);
            instance.close();
            instance.expectCleanStop();
        }
    }

    /**
     * Starts the applications without any connector, lets them process the input before the ends, and closes the instance.
     *
     * @param whileWaiting is called often
     */
    public void processAlone(boolean closesWindows, Runnable whileWaiting) throws InterruptedException {
        instance.leaveFailureToCaller();
        instance.startApplications();
        instance.awaitOpen();
        process(closesWindows, () -> {
            whileWaiting.run();
            return false;
        });
        instance.close();
        instance.expectCleanStop();
    }

    /** Keeps each operator from passing the time of its predecessor until {@link #lift}. Must be called before the applications start. */
    public void holdAt(Map<String, StoredApplication.Progress> earlier) {
        if (!earlier.isEmpty()) {
            apps.forEach(app -> app.holdTimes(earlier));
        }
    }

    /** Lets the sources of further topics copy their existing data, and limits these topics to what they have then. */
    public void addWholeTopics(Set<String> topics, boolean isEnding) throws InterruptedException {
        // A later row of these sources must not replace the boundaries of the replay.
        new StartOrder(instance, isEnding, List.of()).copyOnly(topics);
        LogClient log = instance.logClient();
        for (String topic : topics) {
            List<TopicPartition> partitions = log.partitionsOf(topic);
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
        var kinds = new InputKinds(parts);
        new ReplayOrder(parts, kinds, instance.logClient(), apps)
                .onRowsCopied(kinds.mergedEvents().isEmpty());
        drain(List.of(), Goal.END, isDoneElsewhere);
        if (closesWindows && apps.stream().allMatch(ManagedApplication::hasAllTasks)) {
            drain(List.of(), Goal.CLOSED_WINDOWS, isDoneElsewhere);
        }
        // A thread that has been paused scans the records behind the limit as a backlog, so that they are not late.
        List<BooleanSupplier> pauses =
                apps.stream().map(ManagedApplication::pause).toList();
        instance.await(() -> pauses.stream().allMatch(BooleanSupplier::getAsBoolean));
    }

    private void drain(List<ConnectorDefinition> sinks, Goal goal, BooleanSupplier isDoneElsewhere)
            throws InterruptedException {
        apps.forEach(app -> app.streams().resume());
        var running = new PartGraph(
                parts.id(), Stream.concat(applications.stream(), sinks.stream()).toList(), List.of());
        try (var end = new PipelineEnd(running, instance, instance.limitedLog(), goal)) {
            instance.await(() -> isDoneElsewhere.getAsBoolean() || end.advance());
        } finally {
            // An application that has failed has the better message.
            instance.expectRunning();
        }
    }

    /** Lets the applications see the rest of their input. */
    public void lift() {
        // The start may yet add a boundary before the records behind the limit.
        apps.forEach(app -> app.replayTimes().await());
        apps.forEach(ManagedApplication::releaseTimes);
        instance.limit().lift();
    }
}
