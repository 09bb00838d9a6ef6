package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PluginDefinition;
import io.splashdam.pipeline.plugin.PluginWorker;
import io.splashdam.pipeline.runtime.PluginRunner.Step;
import io.splashdam.pipeline.task.ConnectorFailures;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.state.remedy.Remedy;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.app.CatchUp;
import io.splashdam.streams.engine.app.ContinuedCatchUp;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LoadLog;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a pipeline through its steps, on the thread that waits for them. Any thread may close it.
 *
 * <pre>
 *   check ─► open, held ─► PipelineLoad ─► release ─► the sources end ─► PipelineEnd
 * </pre>
 */
public final class PipelineRun implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PipelineRun.class);
    private static final long STEP_CHECK_MS = 10;
    private static final long CHECK_MS = 100;
    private static final long SLOW_START_NS = 30_000_000_000L;

    private final PipelineDefinition definition;
    private final PartGraph parts;
    private final LogClient connection;
    private final PipelineInstance instance;
    private final Launcher launcher;
    private final HttpServers servers = new HttpServers();
    private volatile Runnable leaveHost = () -> {};
    private volatile @Nullable PipelineException connectorFailure;
    private volatile Optional<PluginRunner> plugins = Optional.empty();
    private volatile boolean isStarted;
    private volatile boolean isClosed;

    /** True if a pause ends the run, because a started service is being run to its end. */
    private volatile boolean isAwaitingEnd;

    private boolean arePluginsStarted;

    /** Creates a run that has not started. It closes the connection. */
    public PipelineRun(PipelineDefinition definition, LogConnection connection, Launcher launcher) {
        this.definition = definition;
        this.parts = definition.graph();
        this.connection = connection.unwrap(LogClient.class);
        this.instance = new PipelineInstance(parts, this.connection, definition.clientSettings());
        this.launcher = launcher;
        warnOfUnusedSettings();
    }

    private void warnOfUnusedSettings() {
        if (parts.applications().isEmpty()) {
            definition.settings().shared().keySet().stream()
                    .filter(key -> !key.equals("application.id") && !key.equals("state.dir"))
                    .filter(key -> !HttpServers.SETTINGS.contains(key)
                            && !definition.clientSettings().containsKey(key))
                    .forEach(key -> log.warn(
                            "{} has no effect without an application; the settings of a connector begin with"
                                    + " source.NAME. or sink.NAME.",
                            key));
        }
    }

    public PipelineDefinition definition() {
        return definition;
    }

    public PipelineInstance instance() {
        return instance;
    }

    /** Returns what a start would do. Changes nothing. */
    public PipelinePlan plan() {
        try {
            return PlanPreview.of(parts, instance.previews());
        } catch (RuntimeException e) {
            throw failure(e);
        }
    }

    /** Adds the kept input, and the refusal for the targets of another log, to a plan. */
    public PipelinePlan complete(PipelinePlan plan) {
        try {
            Optional<PipelineException> refusal = instance.targetOwner().refusal(parts.sinks());
            Recalculation recalculation = refusal.isPresent() ? Recalculation.NONE : plan.recalculation();
            var kept = new KeptInput(parts, definition.settings().keepInput(), instance.logClient());
            return new PipelinePlan(
                    plan.applications(),
                    plan.states(),
                    recalculation,
                    plan.isRecalculatedAtStart() && refusal.isEmpty(),
                    new InputReport(parts, kept, instance.logClient())
                            .describe(recalculation, System.currentTimeMillis()),
                    refusal.isPresent() ? refusal.get() : plan.refusal());
        } catch (RuntimeException e) {
            throw failure(e);
        }
    }

    /** Returns what the pipeline has done so far, also after it has been closed. */
    public PipelineSummary summary() {
        return RunTotals.of(parts, instance.apps(), instance.connectors().status());
    }

    /** Declares that the caller waits for this run and reports its failure, so that the log need not repeat the cause. */
    public void leaveFailureToCaller() {
        instance.apps().forEach(app -> app.unwrap(Lifecycle.class).leaveFailureToCaller());
        instance.connectors().unwrap(ConnectorFailures.class).leaveToCaller();
    }

    /**
     * Logs the failures that the caller has not received: those of further parts, and those during the shutdown.
     *
     * @param reported the cause that the caller reports, or null
     */
    public void logOtherFailures(@Nullable Throwable reported) {
        Map<String, Throwable> byPart = new TreeMap<>(
                instance.connectors().unwrap(ConnectorFailures.class).all());
        for (int i = 0; i < instance.apps().size(); i++) {
            Throwable failure = instance.apps().get(i).failure();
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

    /** Describes the operators of an application that have dropped too many late records. */
    public static List<String> lateLosses(KafkaStreams app) {
        return RunTotals.lateLosses(List.of(app));
    }

    public boolean hasStarted() {
        return isStarted;
    }

    /** Returns true if the pipeline has been started, and has not been closed. */
    public boolean isRunning() {
        return isStarted && !isClosed;
    }

    /**
     * Starts all parts.
     *
     * @param isEnding true if the sources end when they have read all existing data
     */
    public void start(boolean isEnding, StartSteps steps) throws InterruptedException {
        if (isStarted || isClosed) {
            throw new IllegalStateException("Pipeline " + parts.id() + " can start only once; build a new one");
        }
        isStarted = true;
        HostBroker host = connection.host();
        if (host != null) {
            leaveHost = host.beforeClose(this::close);
        }
        try {
            instance.targetOwner().expectOwn(parts.sinks());
            servers.open(definition, instance, connection);
            steps.beforeChecks();
            expectRunning();
            String worker = parts.plugins().isEmpty() ? "" : " connect=" + openPlugins();
            startHeld(isEnding);
            steps.beforeRecords();
            awaitOpen();
            instance.paused().onOpen();
            launcher.onOpen(servers.addresses() + worker);
            steps.beforeLoad();
            PipelineLoad.run(parts, instance, this, isEnding);
            instance.release();
            if (!isEnding) {
                plugins.ifPresent(PluginRunner::beginService);
            }
            startPlugins(PluginWorker.Load.NONE);
        } catch (RuntimeException e) {
            // A start that another thread closes fails in whatever it does next.
            boolean wasClosed = isClosed && !(e instanceof PipelineException);
            close();
            throw wasClosed ? closed(e) : failure(e);
        }
    }

    /** Returns a run of some parts that has not started, and that stops when this one is closed or stopped. */
    PipelineRun with(PartGraph some) {
        boolean wasClosed = isClosed;
        var other = new PipelineRun(new PipelineDefinition(definition.settings(), some), connection, new Launcher() {
            @Override
            public boolean keepsRunning() {
                return (wasClosed || !isClosed) && launcher.keepsRunning();
            }
        });
        other.leaveFailureToCaller();
        return other;
    }

    /** Opens all parts as for a run to the end, but neither servers nor plugins. No record flows. */
    void openHeld() throws InterruptedException {
        isStarted = true;
        instance.startHeld(true, definition.settings().keepInput());
        awaitOpen();
    }

    private PipelineException closed(@Nullable Throwable cause) {
        return new PipelineException(Reason.STOPPED, "Pipeline " + parts.id() + " has been closed", cause);
    }

    private String openPlugins() throws InterruptedException {
        PluginRunner runner = ServiceLoader.load(PluginRunner.class)
                .findFirst()
                .orElseThrow(
                        () -> new PipelineException(
                                Reason.NOT_FOUND,
                                parts.plugins()
                                        + ": plugins need the worker of Kafka Connect; put lib/* of the archive on the class path"));
        CompletableFuture<String> address = runner.open(definition, connection, instance.connectors());
        plugins = Optional.of(runner);
        if (isClosed) {
            runner.close();
        }
        await(address::isDone);
        return address.join();
    }

    /** Starts all plugins, unless that has been done, and waits for their load. */
    void startPlugins(PluginWorker.Load load) throws InterruptedException {
        if (plugins.isPresent() && !arePluginsStarted) {
            arePluginsStarted = true;
            await(plugins.get().start(load)::isDone);
            pause();
        }
    }

    private void awaitPlugins(Step step) throws InterruptedException {
        if (plugins.isPresent()) {
            await(plugins.get().begin(step)::isDone);
            pause();
        }
    }

    private void startHeld(boolean isEnding) {
        try {
            instance.apps().forEach(app -> ReplayOrder.timesOf(app).await());
            instance.startHeld(isEnding, definition.settings().keepInput());
        } catch (StartFailure e) {
            if (e.kind() == StartFailure.Kind.CHANGED_STATE) {
                PlanPreview.throwConflicts(parts, instance.previews(), Remedy.recalculate(!isEnding));
            }
            throw e;
        }
    }

    /** Names the parts that delay the start, at intervals that double. */
    private void awaitOpen() throws InterruptedException {
        long beginNs = System.nanoTime();
        for (long reportNs = SLOW_START_NS; !instance.isOpen(); pause()) {
            if (System.nanoTime() - beginNs > reportNs) {
                log.warn("After {} s, the start still waits for {}", reportNs / 1_000_000_000, starting());
                reportNs *= 2;
            }
        }
    }

    private String starting() {
        List<KafkaStreams> apps = instance.apps();
        return Stream.concat(
                        IntStream.range(0, apps.size())
                                .filter(i -> apps.get(i).state() != KafkaStreams.State.RUNNING)
                                .mapToObj(
                                        i -> String.valueOf(parts.applications().get(i))),
                        instance.connectors().status().stream()
                                .filter(each -> each.state() == ConnectorState.STARTING)
                                .map(each -> "connector " + each.name()))
                .collect(Collectors.joining(", "));
    }

    /**
     * Waits until the sources have ended, and all their records have passed the pipeline. Returns false if another instance
     * has yet to close the windows.
     */
    public boolean awaitEnd(boolean closesWindows) throws InterruptedException {
        isAwaitingEnd = true;
        // Plugins are stopped before the pipeline is drained, so that no record arrives behind a closed window.
        awaitPlugins(Step.END_SOURCES);
        await(instance.connectors()::isExhausted);
        boolean hasEndedHere = drain(closesWindows);
        // Plugins are drained last, but their dead letters can be the input of any other part.
        for (PluginDefinition plugin : parts.plugins()) {
            if (plugin.deadLetterTopic() != null) {
                drain(false);
            }
        }
        RunTotals.countWaitingResults(instance.apps());
        RunTotals.leaveToCaller(instance.apps());
        return hasEndedHere;
    }

    /** Waits until no record is left between the parts. */
    public void awaitDrained() throws InterruptedException {
        drain(false);
    }

    /** Waits until the applications of a service have processed the input that existed at its start. Live input continues. */
    public void awaitExistingInput() throws InterruptedException {
        LoadLog loads = new LoadLog(instance.logClient(), parts.id());
        await(() -> instance.hasLoaded(loads));
        List<KafkaStreams> writersFirst = Stage.inOrder(parts, instance.apps()).stream()
                .flatMap(stage -> Stream.ofNullable(stage.app()))
                .toList();
        var catchUp = new ContinuedCatchUp();
        for (KafkaStreams app : writersFirst) {
            while (!catchUp.await(app.unwrap(Lifecycle.class), Duration.ofMillis(CHECK_MS), CatchUp.Goal.PRESENT)) {
                pause();
            }
        }
    }

    private boolean drain(boolean closesWindows) throws InterruptedException {
        try (PipelineEnd end = instance.end(closesWindows)) {
            while (!end.advance()) {
                pause();
            }
            awaitPlugins(Step.DRAIN);
            pause();
            // The command exits now. A program may keep the pipeline open, and expects the complete results.
            while (launcher.equals(Launcher.NONE) && end.isEndedElsewhere()) {
                close();
                throwFailure();
                Thread.sleep(CHECK_MS);
            }
            return !isClosed && !end.isEndedElsewhere();
        } catch (RuntimeException e) {
            // An application that fails while it closes its windows has the better message.
            pause();
            throw failure(e);
        }
    }

    /** Waits without a limit, because a restore or a load can take long. */
    private void await(BooleanSupplier isDone) throws InterruptedException {
        while (!isDone.getAsBoolean()) {
            pause();
        }
    }

    /** Waits for a moment. Closes the pipeline and throws if a part has stopped. */
    public void pause() throws InterruptedException {
        expectRunning();
        Thread.sleep(STEP_CHECK_MS);
    }

    /** Waits like {@link #pause}. A failure can prolong a load without a limit, so requests then no longer wait for its end. */
    void pauseInLoad() throws InterruptedException {
        if (instance.hasFailingPart()) {
            instance.connectors().unwrap(ConnectorHold.class).releaseReceivers();
        }
        pause();
    }

    /** Closes the pipeline and throws if a part has stopped. */
    public void expectRunning() throws InterruptedException {
        if (!keepsRunning()) {
            awaitTermination();
            throw closed(null);
        }
    }

    private boolean keepsRunning() {
        return !isClosed
                && !instance.hasStopped()
                && !(isAwaitingEnd && instance.paused().failure() != null)
                && plugins.map(PluginRunner::failure).isEmpty()
                && launcher.keepsRunning();
    }

    /** Waits until the present data has passed all parts. Returns false on timeout. */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        expectStarted();
        BooleanSupplier sources =
                instance.connectors().unwrap(ConnectorHold.class).sourcesCaughtUp();
        boolean isCaughtUp = instance.awaitDrained(sources, timeout);
        throwFailure();
        throwIfPaused();
        return isCaughtUp;
    }

    private void throwIfPaused() {
        PipelineException failure = instance.paused().failure();
        if (failure != null) {
            throw failure;
        }
    }

    /** Waits until the pipeline has been closed, or a part has had a failure that does not pause it. Throws that failure. */
    public void awaitTermination() throws InterruptedException {
        expectStarted();
        while (keepsRunning()) {
            Thread.sleep(CHECK_MS);
        }
        close();
        throwFailure();
        if (isAwaitingEnd) {
            throwIfPaused();
        }
        if (!instance.apps().stream().allMatch(app -> app.state().hasCompletedShutdown())) {
            throw new PipelineException(
                    Reason.FAILED,
                    "the application has not stopped within 30 s; the next run continues from its last commit");
        }
    }

    private void throwFailure() {
        List<KafkaStreams> apps = instance.apps();
        for (int i = 0; i < apps.size(); i++) {
            Throwable failure = apps.get(i).failure();
            if (failure != null) {
                String name = apps.size() == 1 ? "" : parts.applications().get(i) + ": ";
                // The message of an error, such as NoClassDefFoundError, does not say what has happened.
                boolean needsClass = failure instanceof Error || failure.getMessage() == null;
                throw new PipelineException(
                        reasonOf(failure), name + (needsClass ? failure : failure.getMessage()), failure);
            }
        }
        PipelineException failure =
                plugins.map(PluginRunner::failure).orElse(isClosed ? connectorFailure : failedConnector());
        if (failure != null) {
            throw failure;
        }
    }

    private @Nullable PipelineException failedConnector() {
        ConnectorFailures failures = instance.connectors().unwrap(ConnectorFailures.class);
        return instance.connectors().status().stream()
                .filter(each -> each.state() == ConnectorState.FAILED)
                .map(each -> failures.of(each.name()) instanceof PipelineException refusal
                        ? refusal
                        : new PipelineException(
                                Reason.FAILED, each.name() + ": " + each.error(), failures.of(each.name())))
                .findFirst()
                .orElse(null);
    }

    /** Converts the engine's exceptions, which are not part of the public API, and returns others unchanged. */
    public static RuntimeException failure(RuntimeException e) {
        boolean isOfEngine = e instanceof StartFailure || e instanceof LogAccessFailure;
        return isOfEngine ? new PipelineException(reasonOf(e), String.valueOf(e.getMessage()), e) : e;
    }

    private static Reason reasonOf(Throwable failure) {
        if (failure instanceof StartFailure start) {
            return switch (start.kind()) {
                case MISSING_SOURCE_TOPIC -> Reason.NOT_FOUND;
                case LOCKED_STATE_DIRECTORY, CHANGED_STATE -> Reason.CONFLICT;
                default -> Reason.FAILED;
            };
        }
        if (LogAccessFailure.isTimeout(failure)) {
            return Reason.UNREACHABLE;
        }
        return LogAccessFailure.isConflict(failure) ? Reason.CONFLICT : Reason.FAILED;
    }

    private void expectStarted() {
        if (!isStarted) {
            throw new IllegalStateException("Pipeline " + parts.id() + " has not started; call serve() first");
        }
    }

    /** The lock makes a second caller wait for the last commits. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            connectorFailure = failedConnector();
            isClosed = true;
            try (instance;
                    servers) {
                plugins.ifPresent(PluginRunner::close);
            } finally {
                leaveHost.run();
            }
        }
    }
}
