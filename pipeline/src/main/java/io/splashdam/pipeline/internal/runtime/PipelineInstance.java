package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.internal.expiry.Repetitions;
import io.splashdam.pipeline.internal.expiry.TopicExpiry;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.pause.PausedParts;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.provenance.LogCopy;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import io.splashdam.pipeline.internal.row.TopicWriters;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.pipeline.internal.task.SourceTopic;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.log.InputLimit;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.GroupOffsets;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Holds the applications, connectors, plugins and HTTP servers of a pipeline in this process. They start once. One thread takes the
 * steps, in the order of the methods; any thread may read the parts and close them.
 *
 * <p>Each wait ends with a {@link PipelineException} as soon as a part has failed or a stop has been requested.
 */
public final class PipelineInstance implements AutoCloseable {
    private static final Logger log = EscapingLogger.of(PipelineInstance.class);

    /** The interval at which a wait looks at what sends no signal, such as offsets in the log and other processes. */
    private static final long RECHECK_MS = 10;

    private static final long SLOW_START_NS = 30_000_000_000L;

    /**
     * After a stop, plugins have to catch up with their systems, and the clients of HTTP sources have to repeat their requests. Neither says
     * when that is done, so the wall clock fires no timers for this time.
     */
    private static final long LATE_SOURCES_NS = 30_000_000_000L;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final PipelineDefinition definition;

    private final PartGraph parts;

    private final LogClient connection;

    private final LogClient logClient;

    private final RunSignals signals;

    private final InputLimit limit = new InputLimit();

    private final List<ManagedApplication> apps;

    private final ConnectRunner connectors;

    private final PausedParts paused;

    private final TopicExpiry expiry;
    private final Repetitions repetitions;
    private final ChangedKeyTexts changedKeys;
    private final AwaitedKeys awaitedKeys;

    private final GroupOffsets.Copies offsetCopies;

    private final Plugins plugins = new Plugins(this);

    private final HttpServers servers = new HttpServers();

    private volatile @Nullable Rollout rollout;
    private volatile boolean hasOpened;
    private volatile boolean isClosed;

    private volatile Runnable afterStop = () -> {};

    /** The {@link System#nanoTime} from which the sources may have copied what happened during the stop. Null until all records flow. */
    private volatile @Nullable Long flowingFromNs;

    /** The failure that a connector had when it was closed. */
    private volatile @Nullable PipelineException connectorFailure;

    /** Is tested by a thread that waits. */
    public interface Condition {
        boolean holds() throws InterruptedException;
    }

    /** @param connection is closed with this instance */
    public PipelineInstance(PipelineDefinition definition, LogClient connection, RunSignals signals) {
        this.definition = definition;
        this.parts = definition.graph();
        this.connection = connection;
        this.signals = signals;
        LogClient shared = parts.namedTopics().stream()
                .findFirst()
                .map(connection::withElections)
                .orElse(connection);
        Map<String, String> clientSettings = definition.clientSettings();
        this.logClient = shared.withSettings(clientSettings);
        this.changedKeys = new ChangedKeyTexts(logClient);
        this.awaitedKeys = new AwaitedKeys(changedKeys, records());
        this.repetitions = new Repetitions(parts.id() + "-input-checks", logClient);
        this.apps = ManagedApplication.connect(
                parts.applications().stream()
                        .map(each -> new KafkaStreams(
                                each.definition(),
                                changedKeys.configOf(each, parts, awaitedKeys),
                                limit.applyTo(shared)))
                        .toList(),
                signals::onChange);
        Map<String, ?> registry = apps.size() == 1 && !clientSettings.containsKey(RegistryClient.URL)
                ? parts.applications().get(0).config().originals()
                : clientSettings;
        this.connectors = new ConnectRunner(parts.id(), limitedLog(), registry);
        this.paused = new PausedParts(parts, logClient, definition.settings().skip(), InstantSource.system());
        this.expiry = new TopicExpiry(parts, logClient, InstantSource.system());
        this.offsetCopies = new GroupOffsets.Copies(logClient);
        parts.parts().forEach(this::addOffsetCopy);
        connectors.onChange(signals::onChange);
        var sources = new TopicSources(parts, connectors.hold());
        apps.forEach(app ->
                app.describeInput(this::isInputComplete, paused::isService, sources::hasExports, sources::copiedMs));
    }

    private void addOffsetCopy(Part part) {
        String group = part.group(parts.id());
        if (part.isApplication()) {
            offsetCopies.addApplication(group);
        } else if (part.isSink()) {
            offsetCopies.addSink(
                    group,
                    part.sink() == null ? group : group + "-sink",
                    records().topic());
        }
    }

    /** Returns true if the sources have copied all that has happened, so that timers may fire. Called by the stream threads. */
    private boolean isInputComplete() {
        Long fromNs = flowingFromNs;
        if (fromNs == null || !paused.isService()) {
            return fromNs != null;
        }
        return System.nanoTime() - fromNs >= 0 && connectors.hold().areSourcesCurrent();
    }

    /** Returns an instance of some of the parts that has not started. The same request stops both instances. */
    PipelineInstance with(PartGraph some) {
        return with(some, signals);
    }

    /** Returns such an instance with signals of its own. */
    PipelineInstance with(PartGraph some, RunSignals own) {
        return new PipelineInstance(new PipelineDefinition(definition.settings(), some), connection, own);
    }

    public PipelineDefinition definition() {
        return definition;
    }

    public LogClient logClient() {
        return logClient;
    }

    public PipelineRecords records() {
        return new PipelineRecords(logClient, parts.id());
    }

    public LogCopy logCopy() {
        return new LogCopy(records(), definition().graph());
    }

    public TargetOwner targetOwner() {
        return new TargetOwner(records());
    }

    /** Returns the limit that applies to the applications and connectors. */
    InputLimit limit() {
        return limit;
    }

    LogClient limitedLog() {
        return limit.applyTo(logClient);
    }

    /** Returns the applications, in the order of their definitions. */
    public List<ManagedApplication> apps() {
        return apps;
    }

    /** Returns the application with this id or name, or throws a {@link PipelineException}. */
    public ManagedApplication app(String name) {
        return apps.get(parts.indexOf(name));
    }

    public ConnectRunner connectors() {
        return connectors;
    }

    Plugins plugins() {
        return plugins;
    }

    /** See {@link PluginRunner#setGapListener}. Must follow {@link #open}. */
    public void setGapListener(Consumer<PluginWorker.Gap> listener) {
        plugins.setGapListener(listener);
    }

    public AwaitedKeys awaitedKeys() {
        return awaitedKeys;
    }

    /** Returns the place for checks that end with this instance. */
    public Repetitions repetitions() {
        return repetitions;
    }

    public TopicExpiry expiry() {
        return expiry;
    }

    public PausedParts paused() {
        return paused;
    }

    /** Returns what the parts have done so far, also after they have been closed. */
    public PipelineSummary summary() {
        return RunTotals.of(parts, apps, connectors.status());
    }

    // ---------------------------------------------------------------- the steps

    /**
     * Gives the parts back the offsets that have expired since their last stop. Must precede each use of the offsets.
     *
     * @param mayChange true if the parts start, or the caller may set their offsets
     */
    public void restoreOffsets(boolean mayChange) {
        try {
            offsetCopies.restore(mayChange);
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    /** Sets an action that runs when all parts have stopped, and the log is still open. It must not throw. */
    public void afterStop(Runnable action) {
        afterStop = action;
    }

    public void openServers() {
        servers.open(definition, this, connection);
    }

    /**
     * Waits until no other version of the pipeline runs. Must follow {@link #openServers}, and precede the checks of the results.
     *
     * @param code returns a hash of the functions and settings of the parts
     */
    public void awaitTurn(boolean isService, Supplier<String> code) throws InterruptedException {
        var entering = new Rollout(this, code, signals::onChange);
        synchronized (this) {
            expectRunning();
            rollout = entering;
        }
        if (entering.awaitTurn(isService)) {
            // The last process of the other version has copied the offsets at its stop.
            restoreOffsets(true);
        }
    }

    /** Returns the fields with addresses for the line {@code running}, each after a space. */
    public String addresses() {
        return servers.addresses() + plugins.address();
    }

    /**
     * Runs all checks, creates the missing topics, and starts the applications and connectors. No records flow until they are
     * released, so that a program can stop first if a store, file or table cannot be opened.
     *
     * @param isService false if the sources end when they have read all existing data, and each failure ends the run
     */
    public void open(boolean isService) throws InterruptedException {
        plugins.open(connection, signals);
        apps.forEach(app -> app.replayTimes().await());
        startHeld(isService);
    }

    /** Does the same without plugins, for applications that get no times for a replay. */
    void startHeld(boolean isService) {
        PartGraph started = isService ? parts : parts.once();
        supervise(isService);
        apps.forEach(app -> app.streams().pause());
        connectors.hold().hold();
        connectors.hold().setOwner(targetOwner());
        new StartChecks(this).checkAndCreateTopics(isService);
        paused.start();
        apps.forEach(app -> app.streams().start());
        started.connectors().forEach(this::start);
        log.info(
                "Started pipeline {} with {} connectors",
                parts.id(),
                parts.connectors().size() + parts.plugins().size());
    }

    /** Starts only the applications, which stay paused until a replay gives them its times. All their topics must exist. */
    void startApplications() {
        apps.forEach(app -> app.replayTimes().await());
        supervise(false);
        apps.forEach(app -> app.streams().pause());
        apps.forEach(app -> app.streams().start());
    }

    private void supervise(boolean isService) {
        paused.setService(isService);
        for (int i = 0; i < apps.size(); i++) {
            paused.add(parts.applications().get(i), apps.get(i).supervision());
        }
        parts.connectors().forEach(connector -> paused.add(connector, connectors));
        connectors.sites().show(paused);
    }

    private void start(ConnectorDefinition connector) {
        if (connector.source() != null) {
            connectors.source(
                    connector.name(),
                    connector.topic(),
                    connector.source(),
                    connector.settings(),
                    SourceTopic.of(connector, definition, logClient));
        } else if (connector.sink() != null) {
            Map<String, TopicWriters> writers =
                    connector.inputs().stream().collect(Collectors.toMap(topic -> topic, parts::formatsOf));
            connectors.sink(connector.name(), connector.topics(), connector.sink(), connector.settings(), writers);
        }
    }

    /** Waits until all stores have been restored, and all connectors are open. Names the slow parts at intervals that double. */
    public void awaitOpen() throws InterruptedException {
        awaitNamed(this::isOpen, this::starting);
        paused.onOpen();
        hasOpened = true;
    }

    boolean hasOpened() {
        return hasOpened;
    }

    boolean isOpen() {
        return connectors.hold().isOpen() && apps.stream().allMatch(ManagedApplication::isOpen);
    }

    private String starting() {
        return Stream.concat(
                        IntStream.range(0, apps.size())
                                .filter(i -> !apps.get(i).isOpen())
                                .mapToObj(i -> parts.applications().get(i).toString()),
                        connectors.status().stream()
                                .filter(each -> each.state() == ConnectorState.STARTING)
                                .map(each -> "connector " + each.name()))
                .collect(Collectors.joining(", "));
    }

    /** Lets the sources copy the existing data that has to come first, and then lets all records flow. */
    public void awaitSnapshotsAndRelease(boolean isService) throws InterruptedException {
        boolean mayGetLateRecords = isService && hasLateSources();
        new StartOrder(this, !isService, apps).run();
        release();
        if (isService) {
            plugins.beginService();
        }
        plugins.start(PluginWorker.Snapshot.NONE);
        flowingFromNs = System.nanoTime() + (mayGetLateRecords ? LATE_SOURCES_NS : 0);
    }

    private boolean hasLateSources() {
        return parts.plugins().stream().anyMatch(Part::isSource)
                || (connectors.hold().hasReceivers()
                        && apps.stream()
                                .anyMatch(app -> !logClient.latestCommittedOffsets(app.id()).values().stream()
                                        .allMatch(offset -> offset <= 0)));
    }

    void release() {
        apps.forEach(app -> app.streams().resume());
        connectors.hold().release();
    }

    // ---------------------------------------------------------------- waits

    /** Waits without a limit, because a restore or a snapshot can take long. */
    public void await(Condition condition) throws InterruptedException {
        boolean unused = await(condition, ChronoUnit.FOREVER.getDuration());
    }

    /** Returns false on timeout. */
    public boolean await(Condition condition, Duration timeout) throws InterruptedException {
        Condition checked = () -> {
            boolean holds = condition.holds();
            expectRunning();
            return holds;
        };
        return signals.await(checked, RECHECK_MS, TimeUnit.NANOSECONDS.convert(timeout));
    }

    /** Waits without a limit, and logs what is missing at intervals that double. */
    private void awaitNamed(Condition condition, Supplier<String> missing) throws InterruptedException {
        long beginNs = System.nanoTime();
        for (long reportNs = SLOW_START_NS;
                !await(condition, Duration.ofNanos(beginNs + reportNs - System.nanoTime()));
                reportNs *= 2) {
            log.warn("After {} s, the start still waits for {}", reportNs / 1_000_000_000, missing.get());
        }
    }

    /** Waits for the sources or tables of a start. A failure can prolong that without a limit, so HTTP sources then no longer wait. */
    void awaitInStart(Condition condition, Supplier<String> missing) throws InterruptedException {
        awaitNamed(
                () -> {
                    if (hasFailingPart()) {
                        connectors.hold().releaseReceivers();
                    }
                    return condition.holds();
                },
                missing);
    }

    /** Returns true if a part is paused after a failure, or a source retries. */
    private boolean hasFailingPart() {
        return !paused.pauses().isEmpty()
                || connectors.status().stream()
                        .anyMatch(each -> each.isSource() && each.state() == ConnectorState.RETRYING);
    }

    /** Closes this instance, and then waits for another process. */
    void closeAndAwait(Condition condition) throws InterruptedException {
        close();
        expectCleanStop();
        signals.await(() -> signals.isStopRequested() || condition.holds(), RECHECK_MS, Long.MAX_VALUE);
        if (signals.isStopRequested()) {
            throw stopped(null);
        }
    }

    /** Waits until {@link #hasStopped} is true. Each of its causes sends a signal, so an idle service does not poll. */
    public void awaitStopped() throws InterruptedException {
        signals.await(this::hasStopped, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    // ---------------------------------------------------------------- failures and the stop

    /** Returns true if a stop has been requested, a part has failed without being paused, or an application has been closed. */
    public boolean hasStopped() {
        return isClosed
                || signals.isStopRequested()
                || apps.stream().anyMatch(app -> app.streams().state().hasStartedOrFinishedShuttingDown())
                || failure() != null;
    }

    /** Throws the failure of a part, or else {@link #stopped}, if {@link #hasStopped} is true. */
    public void expectRunning() {
        if (hasStopped()) {
            throwIfPresent(failure());
            throw stopped(null);
        }
    }

    /** Called after {@link #close}. Throws if a part has failed, which includes its last commit. */
    public void expectCleanStop() {
        throwIfPresent(failure());
        if (!apps.stream().allMatch(app -> app.streams().state().hasCompletedShutdown())) {
            throw new PipelineException(
                    Reason.FAILED,
                    "the application has not stopped within 30 s; the next run continues from its last commit");
        }
    }

    /** Returns the exception for a step that a stop has ended. */
    public PipelineException stopped(@Nullable Throwable cause) {
        return new PipelineException(Reason.STOPPED, "Pipeline " + parts.id() + " has been closed", cause);
    }

    static void throwIfPresent(@Nullable PipelineException failure) {
        if (failure != null) {
            throw failure;
        }
    }

    private @Nullable PipelineException failure() {
        for (int i = 0; i < apps.size(); i++) {
            Throwable failure = apps.get(i).streams().failure();
            if (failure != null) {
                return Failures.ofApplication(
                        apps.size() == 1 ? "" : parts.applications().get(i) + ": ", failure);
            }
        }
        Rollout entered = rollout;
        return Stream.of(
                        entered == null ? null : entered.failure(),
                        plugins.failure(),
                        isClosed ? connectorFailure : connectors.failure(),
                        paused.isService() ? null : paused.failure())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Declares that the caller reports the failure of a part, so that the log need not repeat the cause. */
    public void leaveFailureToCaller() {
        apps.forEach(ManagedApplication::leaveFailureToCaller);
        connectors.failures().leaveToCaller();
    }

    /**
     * Logs the failures that the caller has not received: those of further parts, and those during the shutdown.
     *
     * @param reported the cause that the caller reports, or null
     */
    public void logOtherFailures(@Nullable Throwable reported) {
        Map<String, Throwable> byPart = new TreeMap<>(connectors.failures().all());
        for (int i = 0; i < apps.size(); i++) {
            Throwable failure = apps.get(i).streams().failure();
            if (failure != null) {
                byPart.put(parts.applications().get(i).toString(), failure);
            }
        }
        Set<String> known = new HashSet<>(Set.of(String.valueOf(reported)));
        byPart.forEach((part, failure) -> {
            if (known.add(failure.toString())) {
                log.error("{} has failed: {}", part, failure.toString());
            }
        });
    }

    /** Commits and stops all parts. Waits up to 30 seconds for the applications. The lock makes a second caller wait for that. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        connectorFailure = connectors.failure();
        isClosed = true;
        signals.onChange();
        try (servers) {
            plugins.close();
        } finally {
            closeParts();
        }
    }

    private void handOver() {
        Rollout entered = rollout;
        boolean hasStoppedCleanly = failure() == null
                && apps.stream().allMatch(app -> app.streams().state().hasCompletedShutdown());
        if (entered != null && flowingFromNs != null && hasStoppedCleanly) {
            entered.handOver();
        }
    }

    private void closeParts() {
        try {
            expiry.close();
            repetitions.close();
            paused.close();
            long deadlineNs = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
            apps.forEach(app -> app.streams().close(Duration.ZERO));
            apps.forEach(app -> app.streams().close(Duration.ofNanos(Math.max(0, deadlineNs - System.nanoTime()))));
        } finally {
            connectors.close();
            changedKeys.close();
            handOver();
            afterStop.run();
            offsetCopies.save();
            Optional.ofNullable(rollout).ifPresent(Rollout::close);
            // A log client opens its connections again if it is used after its application has closed it.
            apps.forEach(app -> app.logClient().close());
            logClient.close();
        }
    }
}
