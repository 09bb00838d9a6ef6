package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.task.ConnectorHold;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.SnapshotLog;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the sources of a held pipeline, so that the rows of a start apply to all events that have not been processed
 * (docs/internals/design/start-order.md). The applications are paused meanwhile, because tasks can order only what is
 * in the topics. Owned by one thread.
 *
 * <pre>
 *   copy the rows ─► record the boundary ─► process the rows ─► copy the events that are merged by time ─► all parts run
 * </pre>
 *
 * <p>Each process decides by itself, from facts that no step changes before all processes have passed it.
 *
 * <p>Sources of events copy while the applications run, except in these cases:
 *
 * <ul>
 *   <li>Several inputs have event times.
 *   <li>An input with event times fills a joined table.
 *   <li>The pipeline has state, and the source copies a topic.
 *   <li>The pipeline has windows, and the snapshot of the source was interrupted or is processed again.
 * </ul>
 */
final class StartOrder {
    private static final Logger log = LoggerFactory.getLogger(StartOrder.class);

    private final PipelineInstance instance;
    private final PartGraph parts;
    private final LogClient logClient;
    private final ConnectorHold hold;
    private final boolean isEnding;
    private final InputKinds kinds;
    private final ReplayOrder replayOrder;

    /**
     * Must be called while the applications are paused, and the sources are held.
     *
     * @param ordered the applications that get the boundaries of this start
     */
    StartOrder(PipelineInstance instance, boolean isEnding, List<ManagedApplication> ordered) {
        this.instance = instance;
        this.parts = instance.definition().graph();
        this.logClient = instance.logClient();
        this.hold = instance.connectors().hold();
        this.isEnding = isEnding;
        this.kinds = new InputKinds(parts);
        this.replayOrder = new ReplayOrder(parts, kinds, logClient, ordered);
    }

    /** Blocks until the pipeline can be {@linkplain PipelineInstance#release released}. */
    void run() throws InterruptedException {
        endSnapshotsOfRemovedSources();
        Set<String> incomplete = incompleteTopics();
        Set<String> events = awaitedEvents(incomplete);
        if (kinds.rows().isEmpty() && events.isEmpty()) {
            replayOrder.onRowsCopied(true);
        } else {
            runSteps(events, incomplete);
        }
        replayOrder.onStarted(isEnding);
    }

    private void runSteps(Set<String> events, Set<String> incomplete) throws InterruptedException {
        RowTimes times = newTimes();
        var tables = new TableWait(parts, kinds, instance);
        replayOrder.placeEarlierRows();
        copy(kinds.rows(), times);
        boolean canRunNow = events.isEmpty() || hasOnlyRows(incomplete);
        replayOrder.onRowsCopied(canRunNow);
        boolean canMissRows = kinds.hasOldEvents() && !times.precedeAllEvents();
        if (events.isEmpty() || (canRunNow && canMissRows)) {
            tables.processRows(canMissRows);
        }
        if (!events.isEmpty()) {
            instance.apps().forEach(app -> app.streams().pause());
            copy(events, times);
            tables.resumeAfter(kinds.topics(topic -> kinds.rows().contains(topic) || events.contains(topic)));
        }
    }

    /** Lets the sources of some topics copy their existing data. The applications stay paused. */
    void copyOnly(Set<String> topics) throws InterruptedException {
        Set<String> own =
                kinds.topics(topic -> topics.contains(topic) && kinds.isOfSource(topic) && !kinds.isOfPlugin(topic));
        if (!own.isEmpty()) {
            replayOrder.placeEarlierRows();
            copy(own, newTimes());
        }
    }

    private RowTimes newTimes() {
        return new RowTimes(parts, kinds, logClient, replayOrder::beforeLiveRows);
    }

    private void endSnapshotsOfRemovedSources() {
        Set<String> sources = parts.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .map(ConnectorDefinition::name)
                .collect(Collectors.toSet());
        SourceOffsets.endSnapshotsExcept(new PipelineRecords(logClient, parts.id()), sources);
    }

    /**
     * Returns the topics of events that have only a part of the input that exists at this start. Their sources were stopped within a
     * snapshot, or their old records are read again by a new or recalculated application.
     */
    private Set<String> incompleteTopics() {
        List<ConnectorDefinition> sources = kinds.sourcesOf(kinds.eventsOfSources());
        if (sources.isEmpty()) {
            return Set.of();
        }
        SnapshotLog snapshots = new SnapshotLog(logClient, parts.id());
        snapshots.refresh();
        boolean hasNewWindows = parts.applications().stream()
                .filter(app -> app.outline().hasWindows())
                .anyMatch(app -> logClient.latestCommittedOffsets(app.config().applicationId()).entrySet().stream()
                        .allMatch(each -> isAtBeginning(each.getKey(), each.getValue())));
        return sources.stream()
                .filter(source ->
                        snapshots.isOpen(source.name()) || (hasNewWindows && logClient.hasRecords(source.topic())))
                .map(ConnectorDefinition::topic)
                .collect(Collectors.toSet());
    }

    /** A topic that has been rewritten does not begin at 0. */
    private boolean isAtBeginning(TopicPartition partition, long offset) {
        return offset <= 0
                || logClient.partitionCount(partition.topic()) <= partition.partition()
                || offset <= logClient.beginningOffset(partition);
    }

    /** The readers of an incomplete topic may process nothing before the rest has arrived, not even the rows of tables. */
    private Set<String> awaitedEvents(Set<String> incomplete) {
        Set<String> events = new TreeSet<>(kinds.mergedEvents());
        incomplete.stream().filter(kinds::waitsForSnapshots).forEach(events::add);
        return events;
    }

    /** Returns false if running applications would also get events, which have to wait for the other sources. */
    private boolean hasOnlyRows(Set<String> incomplete) {
        return incomplete.isEmpty()
                && kinds.canProcessRowsAlone()
                && !new ProcessedInput(parts, kinds, logClient).hasBacklog(kinds.eventsOfSources());
    }

    /** Lets sources copy their existing data at once, except that a source waits for the tables that its records look up. */
    private void copy(Set<String> topics, RowTimes times) throws InterruptedException {
        Set<String> left = new TreeSet<>(topics);
        while (!left.isEmpty()) {
            List<String> next = left.stream()
                    .filter(topic -> left.stream().noneMatch(other -> kinds.follows(topic, other)))
                    .toList();
            log.info("The applications wait while the sources of {} copy their existing data", next);
            runSources(kinds.sourcesOf(next), times);
            if (next.stream().anyMatch(kinds::isOfPlugin)) {
                runPlugins(times);
            }
            next.forEach(left::remove);
        }
    }

    private void runSources(List<ConnectorDefinition> sources, RowTimes times) throws InterruptedException {
        for (ConnectorDefinition source : sources) {
            if (kinds.rows().contains(source.topic())) {
                hold.markWith(source.name(), () -> headersOfRows(source, times));
            }
            hold.release(source.name());
        }
        instance.awaitInStart(() -> stillCopying(sources).isEmpty(), () -> String.join(", ", stillCopying(sources)));
    }

    /** Called by the thread of the source. */
    private List<Header> headersOfRows(ConnectorDefinition source, RowTimes times) {
        boolean isLive = hold.hasCopiedExistingInput(source.name()) || hold.isSnapshotFinished(source.name());
        return isLive ? times.ofLiveRows(source.topic()) : times.ofStart(source.topic());
    }

    /** Reports each finished source at once, because another process may be waiting for it and run the next one. */
    private List<String> stillCopying(List<ConnectorDefinition> sources) {
        List<String> copying = new ArrayList<>();
        for (ConnectorDefinition source : sources) {
            ConnectorState state = instance.connectors().status(source.name()).state();
            if (hold.isSnapshotFinished(source.name())
                    || state == ConnectorState.EXHAUSTED
                    || hold.hasCopiedExistingInput(source.name())) {
                hold.setSnapshotFinished(source.name());
            } else {
                copying.add(source + (state == ConnectorState.STANDBY ? " in another process" : ""));
            }
        }
        return copying;
    }

    /** All plugins begin together. A service waits for their events only in its first start. */
    private void runPlugins(RowTimes times) throws InterruptedException {
        Map<String, Map<String, byte[]>> awaited = new HashMap<>();
        Set<String> topics = kinds.topics(kinds::fillsJoinedTable);
        kinds.mergedEvents().stream()
                .filter(topic -> isEnding || times.newTopics().contains(topic))
                .forEach(topics::add);
        for (String topic : topics) {
            awaited.put(topic, times.ofStart(topic).stream().collect(Collectors.toMap(Header::key, Header::value)));
        }
        instance.plugins().start(new PluginWorker.Snapshot(awaited, times.newTopics(), isEnding));
    }
}
