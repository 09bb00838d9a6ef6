package io.splashdam.pipeline.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.definition.PipelineParts;
import io.splashdam.pipeline.plugin.PluginWorker;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.pipeline.task.StartLoad;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.CatchUp;
import io.splashdam.streams.engine.app.ContinuedCatchUp;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LoadLog;
import io.splashdam.streams.engine.log.LoadState;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.time.LoadHeader;
import io.splashdam.streams.engine.topology.Reachable;
import io.splashdam.streams.engine.topology.WritersFirst;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the sources of a held pipeline copy their existing data, as the {@link LoadPlan} says. The applications are paused
 * meanwhile, because tasks can order only what is in the topics. Owned by one thread.
 */
final class PipelineLoad {
    private static final Logger log = LoggerFactory.getLogger(PipelineLoad.class);
    private static final long END_OFFSETS_TIMEOUT_MS = 1_000;
    private static final long FIRST_REPORT_S = 30;

    /** Limits the wait for a table whose lag does not fall. */
    private static final long MAX_WAIT_S = 10;

    /** The lag of a whole application can rise while records pass from one stage to the next. */
    private static final long MAX_STALL_S = 60;

    /** Beside events that are this recent, the timestamp of a row is more exact than a mark. */
    private static final long LIVE_EVENTS_MS = 60_000;

    private final PipelineParts parts;
    private final PipelineInstance instance;
    private final PipelineRun run;
    private final boolean isEnding;
    private final LoadPlan plan;
    private final ConnectorHold hold;
    private final List<String> topics;
    private final Set<String> firstLoads = new HashSet<>();

    /** The time of the rows that are no first load. */
    private long reachedMs;

    /** The same for those of them that look up the rows of earlier runs. */
    private long behindRowsMs;

    private interface Remainder {
        long records() throws InterruptedException;
    }

    PipelineLoad(PipelineParts parts, PipelineInstance instance, PipelineRun run, boolean isEnding) {
        this.parts = parts;
        this.instance = instance;
        this.run = run;
        this.isEnding = isEnding;
        this.plan = new LoadPlan(parts, isEnding, interruptedTopics(parts, instance.logClient()));
        this.hold = instance.connectors().unwrap(ConnectorHold.class);
        this.topics = Stream.concat(plan.rows.stream(), plan.events.stream()).toList();
    }

    private static List<String> interruptedTopics(PipelineParts parts, LogClient logClient) {
        List<ConnectorDefinition> sources = parts.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .toList();
        if (sources.isEmpty() || parts.applications().isEmpty()) {
            return List.of();
        }
        LoadLog loads = new LoadLog(logClient, parts.id());
        loads.refresh();
        return sources.stream()
                .filter(source -> loads.isOpen(source.name()))
                .map(ConnectorDefinition::topic)
                .toList();
    }

    /** Blocks until the pipeline can be {@linkplain PipelineInstance#release released}. */
    void run() throws InterruptedException {
        if (topics.isEmpty()) {
            return;
        }
        // A first load that was interrupted continues, because no application has processed a record.
        boolean isNew = parts.applications().stream().allMatch(this::isNew);
        topics.stream()
                .filter(topic -> isNew || !instance.logClient().hasRecords(topic))
                .forEach(firstLoads::add);
        reachedMs = readReachedMs();
        behindRowsMs = readBehindRowsMs();
        // Read early, because another process may soon write to these topics, and should come to the same decision.
        boolean isDrained = plan.events.isEmpty() || !hasUnread(plan.otherOutputs);
        copy(plan.rows);
        List<String> later = plan.rows.stream()
                .filter(topic -> !firstLoads.contains(topic)
                        || plan.marks(topic, firstLoads, 0).isEmpty())
                .toList();
        if (plan.events.isEmpty() || (!later.isEmpty() && isDrained && canReadRowsAlone())) {
            // These rows precede even older events only if they have been processed when the events arrive.
            resume(plan.rows, plan.hasOldEvents() ? later : List.of());
            for (PipelineApplication app : parts.applications()) {
                awaitRead(app, plan.tables);
            }
        }
        if (!plan.events.isEmpty()) {
            instance.apps().forEach(KafkaStreams::pause);
            copy(plan.events);
            resume(topics, List.of());
        }
    }

    private boolean isNew(PipelineApplication app) {
        var offsets = lifecycle(app)
                .context()
                .logClient()
                .latestCommittedOffsets(app.config().applicationId());
        return offsets.values().stream().allMatch(offset -> offset <= 0) && !wasReset(app);
    }

    private boolean wasReset(PipelineApplication app) {
        return !ResetMarker.generation(
                        lifecycle(app).context().logClient(), app.config().applicationId())
                .isEmpty();
    }

    /** Returns the time that follows the processed events. After a reset, the history keeps its earlier rows. */
    private long readReachedMs() {
        if (plan.oldEvents.isEmpty()) {
            return LoadHeader.NONE;
        }
        // A file of yesterday has to find its rows beside the live events of producers.
        long ofSourcesMs =
                nextMs(plan.oldEvents.stream().filter(plan.written::contains).toList(), ResetMarker::reachedMs);
        return ofSourcesMs > 0 ? ofSourcesMs : nextMs(plan.oldEvents, ResetMarker::reachedMs);
    }

    /** Rows without marks count from their timestamps, which are known only when they have been processed. */
    private long readBehindRowsMs() {
        return reachedMs == LoadHeader.NONE || hasUnread(plan.rows)
                ? LoadHeader.NONE
                : Math.max(reachedMs, nextMs(plan.rows, ResetMarker::committedMs));
    }

    /** Returns the time that follows the newest processed record of some topics, or 0. */
    private long nextMs(
            Collection<String> inputs, BiFunction<LogClient, String, Map<String, Long>> timesOfApplication) {
        long latestMs = parts.applications().stream()
                .map(app -> timesOfApplication.apply(
                        instance.logClient(), app.config().applicationId()))
                .flatMapToLong(times -> inputs.stream().mapToLong(topic -> times.getOrDefault(topic, -1L)))
                .reduce(-1, Math::max);
        return Math.min(latestMs, System.currentTimeMillis()) + 1;
    }

    private List<Header> marks(String topic) {
        List<Header> marks = plan.marks(topic, firstLoads, firstLoads.contains(topic) ? 0 : reachedMs);
        return marks.isEmpty() ? plan.marks(topic, plan.rows, behindRowsMs) : marks;
    }

    /** Called by the thread of a source, for the rows that follow its load. */
    private List<Header> liveMarks(String topic) {
        // A mark would let the rows overtake the unread events.
        if (!plan.marksLiveRows || !plan.rows.contains(topic) || hasUnread(plan.oldEvents)) {
            return List.of();
        }
        long timeMs = Math.max(reachedMs, nextMs(plan.oldEvents, ResetMarker::committedMs));
        return System.currentTimeMillis() - timeMs < LIVE_EVENTS_MS ? List.of() : plan.marks(topic, Set.of(), timeMs);
    }

    /** Returns false if the applications would also process records that have to wait for the events. */
    private boolean canReadRowsAlone() {
        return !hasUnread(plan.otherInputs)
                && plan.events.stream()
                        .filter(plan::fillsTable)
                        .noneMatch(table -> plan.paths.mayLookUp(plan.rows, table));
    }

    /** Ignores global tables, which have no commits. */
    private boolean hasUnread(Set<String> inputs) {
        return inputs.stream()
                .anyMatch(topic -> plan.paths
                        .readers(topic)
                        .filter(step -> step.globalTopics().isEmpty())
                        .map(step -> step.app.config().applicationId())
                        .anyMatch(id -> !new EndOffsetCheck(id, List.of(topic), instance.logClient()).isCommitted()));
    }

    private void copy(Set<String> loaded) throws InterruptedException {
        for (List<String> wave : plan.waves(loaded)) {
            log.info("The applications wait while the sources of {} copy their existing data", wave);
            List<ConnectorDefinition> sources = parts.connectors().stream()
                    .filter(each -> each.isSource() && wave.contains(each.topic()))
                    .toList();
            for (ConnectorDefinition source : sources) {
                List<Header> marks = marks(source.topic());
                hold.release(
                        source.name(),
                        () -> hold.startLoad(source.name()) == StartLoad.ENDED ? liveMarks(source.topic()) : marks);
            }
            awaitLoaded(sources);
            sources.forEach(source -> hold.release(source.name(), () -> liveMarks(source.topic())));
            if (!Collections.disjoint(wave, plan.ofPlugins)) {
                Map<String, Map<String, byte[]>> awaited = new HashMap<>();
                topics.stream()
                        .filter(topic -> isEnding || firstLoads.contains(topic) || plan.fillsTable(topic))
                        .forEach(topic -> awaited.put(
                                topic, marks(topic).stream().collect(Collectors.toMap(Header::key, Header::value))));
                run.startPlugins(new PluginWorker.Load(awaited, firstLoads, isEnding));
            }
        }
    }

    /** Reports each source as soon as it is loaded, because another process may be waiting for it and run the next one. */
    private void awaitLoaded(List<ConnectorDefinition> sources) throws InterruptedException {
        long startNs = System.nanoTime();
        Map<String, SourceWait> waits = sources.stream()
                .collect(Collectors.toMap(
                        ConnectorDefinition::name, source -> new SourceWait(fillsNewTable(source.topic()), nowMs())));
        for (long reportS = FIRST_REPORT_S; ; run.pause()) {
            List<String> awaited = new ArrayList<>();
            for (ConnectorDefinition source : sources) {
                if (hold.isLoaded(source.name())
                        || hasCopied(source, Objects.requireNonNull(waits.get(source.name())))) {
                    hold.setLoaded(source.name());
                } else {
                    awaited.add(source + (state(source) == ConnectorState.STANDBY ? " in another process" : ""));
                }
            }
            if (awaited.isEmpty()) {
                return;
            }
            if (secondsSince(startNs) >= reportS) {
                log.info("After {} s, the applications still wait for {}", reportS, String.join(", ", awaited));
                reportS *= 2;
            }
        }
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
        SourceWait.Result result = wait.next(status.state(), load, status.records() + status.rejected(), nowMs());
        if (result == SourceWait.Result.STALLED) {
            log.warn(
                    "The applications no longer wait for {}, which has copied nothing for {} s. Joins can miss its rows,"
                            + " and its records can be late",
                    source,
                    LoadState.MAX_STALL_MS / 1_000);
        }
        return result != SourceWait.Result.WAIT;
    }

    private boolean fillsNewTable(String topic) {
        return plan.tables.contains(topic) && firstLoads.contains(topic);
    }

    private ConnectorState state(ConnectorDefinition source) {
        return instance.connectors().status(source.name()).state();
    }

    /**
     * Resumes each application when its global tables are filled, because these are outside the order of records.
     *
     * @param awaited the topics whose records must have reached the derived tables when this method returns
     */
    private void resume(Collection<String> loaded, List<String> awaited) throws InterruptedException {
        Set<String> globals = new HashSet<>();
        Set<PipelineApplication> writers = new HashSet<>();
        for (String topic : loaded) {
            for (var step : plan.paths.affected(topic)) {
                globals.addAll(step.globalTopics());
            }
            if (awaited.contains(topic) && !plan.tables.contains(topic)) {
                plan.paths.passed(topic).forEach(step -> writers.add(step.app));
            }
        }
        List<PipelineApplication> ordered =
                WritersFirst.order(parts.applications(), PipelineLoad::feeds, PipelineLoad::feeds);
        writers.addAll(Reachable.from(
                ordered.stream()
                        .filter(app -> !Collections.disjoint(app.writtenTopics(), globals))
                        .toList(),
                reader -> ordered.stream().filter(app -> feeds(app, reader))));
        ordered.stream()
                .filter(app -> app.topology().globals().isEmpty())
                .forEach(app -> streams(app).resume());
        for (PipelineApplication app : ordered) {
            List<String> own = app.topology().globals().stream()
                    .flatMap(part -> part.sources().get(0).topics().stream())
                    .filter(globals::contains)
                    .toList();
            awaitRead(app, own);
            streams(app).resume();
            if (writers.contains(app)) {
                awaitCaughtUp(app);
                awaitRead(app, own);
            }
        }
    }

    private static boolean feeds(PipelineApplication writer, PipelineApplication reader) {
        return !Collections.disjoint(writer.writtenTopics(), reader.topology().sourceTopics());
    }

    private void awaitCaughtUp(PipelineApplication app) throws InterruptedException {
        var catchUp = new ContinuedCatchUp();
        await(
                app,
                MAX_STALL_S,
                () -> catchUp.await(lifecycle(app), Duration.ZERO, CatchUp.Goal.PRESENT)
                        ? 0
                        : Math.max(
                                1,
                                lags(app).values().stream()
                                        .mapToLong(InputLags.Lag::records)
                                        .sum()));
    }

    private void awaitRead(PipelineApplication app, Collection<String> tables) throws InterruptedException {
        var read =
                tables.stream().filter(app.topology().sourceTopics()::contains).toList();
        await(app, MAX_WAIT_S, () -> read.isEmpty() ? 0 : lag(app, read));
    }

    /**
     * Waits while the remainder falls, or while tasks scan their backlog. A task may wait for a held source, for example
     * with {@code max.task.idle.ms}.
     */
    private void await(PipelineApplication app, long maxStallS, Remainder remainder) throws InterruptedException {
        long lowest = Long.MAX_VALUE;
        long lastScanned = 0;
        long progressNs = 0;
        for (long left = remainder.records(); left > 0; left = remainder.records()) {
            long scanned = scannedRecords();
            if (left < lowest || scanned > lastScanned) {
                lowest = Math.min(lowest, left);
                lastScanned = scanned;
                progressNs = System.nanoTime();
            } else if (secondsSince(progressNs) >= maxStallS) {
                log.warn("The tables of {} are still {} records behind, so joins may miss these rows", app, left);
                return;
            }
            run.pause();
        }
    }

    private long scannedRecords() {
        return parts.applications().stream()
                .map(app -> lifecycle(app).context().metrics().meter().lags())
                .mapToLong(InputLags::scannedRecords)
                .sum();
    }

    /** Returns the number of unprocessed records. The tasks of other processes show their progress only in commits. */
    private long lag(PipelineApplication app, List<String> read) {
        LogClient logClient = lifecycle(app).context().logClient();
        Map<TopicPartition, InputLags.Lag> own = lags(app);
        Map<TopicPartition, Long> committed =
                logClient.latestCommittedOffsets(app.config().applicationId());
        long records = 0;
        for (String topic : read) {
            for (int number = logClient.partitionCount(topic) - 1; number >= 0; number--) {
                TopicPartition partition = new TopicPartition(topic, number);
                InputLags.Lag lag = own.get(partition);
                if (lag != null) {
                    records += lag.records();
                } else {
                    long next = Math.max(committed.getOrDefault(partition, 0L), logClient.beginningOffset(partition));
                    records += Math.max(0, logClient.endOffset(partition) - next);
                }
            }
        }
        return records;
    }

    private Map<TopicPartition, InputLags.Lag> lags(PipelineApplication app) {
        var context = lifecycle(app).context();
        return context.logClient().measure(context.metrics().meter().lags(), END_OFFSETS_TIMEOUT_MS);
    }

    private KafkaStreams streams(PipelineApplication app) {
        return instance.apps().get(parts.applications().indexOf(app));
    }

    private Lifecycle lifecycle(PipelineApplication app) {
        return streams(app).unwrap(Lifecycle.class);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static long secondsSince(long startNs) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
    }
}
