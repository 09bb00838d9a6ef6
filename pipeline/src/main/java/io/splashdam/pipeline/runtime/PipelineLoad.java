package io.splashdam.pipeline.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.plugin.PluginWorker;
import io.splashdam.pipeline.records.PipelineRecords;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.pipeline.task.SourceOffsets;
import io.splashdam.pipeline.task.StartLoad;
import io.splashdam.streams.engine.log.LoadLog;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the sources of a held pipeline copy their existing data, as the {@link LoadPlan} says. The applications are paused
 * meanwhile, because tasks can order only what is in the topics. Owned by one thread.
 *
 * <pre>
 *   the sources of rows load ─► the applications process the rows ─► the sources of events load ─► all run
 * </pre>
 *
 * <p>Each process decides by itself, from facts that are the same for all of them (ADR 179).
 */
final class PipelineLoad {
    private static final Logger log = LoggerFactory.getLogger(PipelineLoad.class);
    private static final long FIRST_REPORT_S = 30;

    private final PartGraph parts;
    private final PipelineInstance instance;
    private final boolean isEnding;
    private final LoadPlan plan;
    private final ConnectorHold hold;
    private final RowTimes times;
    private final ReplayOrder order;
    private final TableWait tables;

    private PipelineLoad(
            PartGraph parts, PipelineInstance instance, LoadPlan plan, ReplayOrder order, boolean isEnding) {
        this.parts = parts;
        this.instance = instance;
        this.isEnding = isEnding;
        this.plan = plan;
        this.hold = instance.connectors().hold();
        this.order = order;
        this.times = new RowTimes(parts, plan, instance.logClient(), order::onLaterRows);
        this.tables = new TableWait(parts.applications(), plan, instance);
    }

    /** Blocks until the pipeline can be {@linkplain PipelineInstance#release released}. */
    static void run(PartGraph parts, PipelineInstance instance, boolean isEnding) throws InterruptedException {
        endLoadsOfRemovedSources(parts, instance.logClient());
        LoadPlan plan = new LoadPlan(parts, isEnding, interruptedTopics(parts, instance.logClient()));
        var order = new ReplayOrder(parts, plan, instance, instance.apps());
        if (plan.awaited().isEmpty()) {
            order.onRowsLoaded();
        } else {
            new PipelineLoad(parts, instance, plan, order, isEnding).run();
        }
        order.onLoaded(isEnding);
    }

    private static void endLoadsOfRemovedSources(PartGraph parts, LogClient logClient) {
        Set<String> sources = parts.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .map(ConnectorDefinition::name)
                .collect(Collectors.toSet());
        SourceOffsets.endLoadsExcept(new PipelineRecords(logClient, parts.id()), sources);
    }

    /** Lets the sources of some topics copy their existing data. The applications stay paused. */
    static void copyOnly(Set<String> topics, PipelineInstance instance, boolean isEnding) throws InterruptedException {
        PartGraph parts = instance.definition().graph();
        var plan = new LoadPlan(parts, isEnding);
        Set<String> own = plan.sourcesOf(topics).stream()
                .map(ConnectorDefinition::topic)
                .filter(topic -> !plan.ofPlugins.contains(topic))
                .collect(Collectors.toSet());
        if (!own.isEmpty()) {
            var order = new ReplayOrder(parts, plan, instance, List.of());
            new PipelineLoad(parts, instance, plan, order, isEnding).copy(own);
        }
    }

    /**
     * Returns the topics that have only a part of the input that exists at this start. Their sources were stopped within a
     * load, or their old records are read again by a new or recalculated application.
     */
    private static List<String> interruptedTopics(PartGraph parts, LogClient logClient) {
        List<ConnectorDefinition> sources = parts.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .toList();
        if (sources.isEmpty() || parts.applications().isEmpty()) {
            return List.of();
        }
        LoadLog loads = new LoadLog(logClient, parts.id());
        loads.refresh();
        boolean hasNewWindows = parts.applications().stream()
                .filter(each -> each.outline().hasWindows())
                .anyMatch(app -> logClient.latestCommittedOffsets(app.config().applicationId()).entrySet().stream()
                        .allMatch(each -> isAtBeginning(each.getKey(), each.getValue(), logClient)));
        return sources.stream()
                .filter(source ->
                        loads.isOpen(source.name()) || (hasNewWindows && logClient.hasRecords(source.topic())))
                .map(ConnectorDefinition::topic)
                .toList();
    }

    /** A topic that has been rewritten does not begin at 0. */
    private static boolean isAtBeginning(TopicPartition partition, long offset, LogClient logClient) {
        return offset <= 0
                || logClient.partitionCount(partition.topic()) <= partition.partition()
                || offset <= logClient.beginningOffset(partition);
    }

    private void run() throws InterruptedException {
        copy(plan.rows);
        order.onRowsLoaded();
        if (plan.events.isEmpty()) {
            processRows(topic -> plan.hasOldEvents() && !times.precedesAll(topic));
            return;
        }
        boolean hasLaterRows = !plan.rows.isEmpty() && !times.isFirstStartInOrder();
        // Unread events must wait for the other sources. They stay unread, so each process finds the same.
        if (hasLaterRows && plan.canReadRowsAlone && !times.hasUnread(plan.ofEventSources)) {
            processRows(topic -> true);
            instance.apps().forEach(app -> app.streams().pause());
        }
        copy(plan.events);
        tables.resume(plan.awaited(), List.of());
    }

    /**
     * Lets the rows reach their tables. Otherwise they would not precede an event that is older than the processed ones.
     *
     * @param isFollowed selects the topics whose rows are also followed into derived tables
     */
    private void processRows(Predicate<String> isFollowed) throws InterruptedException {
        tables.resume(plan.rows, plan.rows.stream().filter(isFollowed).toList());
        List<String> direct = plan.rows.stream().filter(plan.tables::contains).toList();
        for (PipelineApplication app : parts.applications()) {
            tables.awaitRead(app, direct);
        }
    }

    private void copy(Set<String> loaded) throws InterruptedException {
        for (List<String> wave : plan.waves(loaded)) {
            log.info("The applications wait while the sources of {} copy their existing data", wave);
            List<ConnectorDefinition> sources = plan.sourcesOf(wave);
            for (ConnectorDefinition source : sources) {
                if (plan.rows.contains(source.topic())) {
                    hold.markWith(source.name(), () -> marks(source));
                }
                hold.release(source.name());
            }
            awaitLoaded(sources);
            if (!Collections.disjoint(wave, plan.ofPlugins)) {
                startPlugins();
            }
        }
    }

    /** Called by the thread of a source of rows. */
    private List<Header> marks(ConnectorDefinition source) {
        boolean isLoaded = hold.startLoad(source.name()) == StartLoad.ENDED || hold.isLoaded(source.name());
        return isLoaded ? times.ofLaterRows(source.topic()) : times.ofLoad(source.topic());
    }

    private void startPlugins() throws InterruptedException {
        Map<String, Map<String, byte[]>> awaited = new HashMap<>();
        for (String topic : plan.awaited()) {
            if (isEnding || times.firstLoads().contains(topic) || plan.fillsTable(topic)) {
                awaited.put(topic, times.ofLoad(topic).stream().collect(Collectors.toMap(Header::key, Header::value)));
            }
        }
        instance.plugins().start(new PluginWorker.Load(awaited, times.firstLoads(), isEnding));
    }

    /** Reports each source as soon as it is loaded, because another process may be waiting for it and run the next one. */
    private void awaitLoaded(List<ConnectorDefinition> sources) throws InterruptedException {
        Map<String, SourceWait> waits =
                sources.stream().collect(Collectors.toMap(ConnectorDefinition::name, this::newWait));
        long waitedS = 0;
        for (long reportS = FIRST_REPORT_S;
                !instance.awaitInLoad(() -> awaited(sources, waits).isEmpty(), Duration.ofSeconds(reportS - waitedS));
                reportS *= 2) {
            log.info(
                    "After {} s, the applications still wait for {}",
                    reportS,
                    String.join(", ", awaited(sources, waits)));
            waitedS = reportS;
        }
    }

    private List<String> awaited(List<ConnectorDefinition> sources, Map<String, SourceWait> waits) {
        List<String> awaited = new ArrayList<>();
        for (ConnectorDefinition source : sources) {
            if (hold.isLoaded(source.name()) || hasCopied(source, Objects.requireNonNull(waits.get(source.name())))) {
                hold.setLoaded(source.name());
            } else {
                awaited.add(source + (state(source) == ConnectorState.STANDBY ? " in another process" : ""));
            }
        }
        return awaited;
    }

    private boolean hasCopied(ConnectorDefinition source, SourceWait wait) {
        ConnectorStatus status = instance.connectors().status(source.name());
        StartLoad load = hold.startLoad(source.name());
        if (status.state() == ConnectorState.EXHAUSTED) {
            return true;
        }
        if (isEnding) {
            // The copy of a topic never ends.
            return plan.copies.contains(source.topic()) && load != StartLoad.OPEN;
        }
        return wait.hasCopied(load, nowMs());
    }

    private SourceWait newWait(ConnectorDefinition source) {
        String topic = source.topic();
        return new SourceWait(plan.tables.contains(topic) && times.firstLoads().contains(topic), nowMs());
    }

    private ConnectorState state(ConnectorDefinition source) {
        return instance.connectors().status(source.name()).state();
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
