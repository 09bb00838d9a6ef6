package io.splashdam.pipeline.internal.lifecycle;

import static io.splashdam.pipeline.internal.lifecycle.RunState.CATCHING_UP;
import static io.splashdam.pipeline.internal.lifecycle.RunState.CHECKING;
import static io.splashdam.pipeline.internal.lifecycle.RunState.CLOSED;
import static io.splashdam.pipeline.internal.lifecycle.RunState.CREATED;
import static io.splashdam.pipeline.internal.lifecycle.RunState.FINISHED;
import static io.splashdam.pipeline.internal.lifecycle.RunState.OPENING;
import static io.splashdam.pipeline.internal.lifecycle.RunState.PROCESSING;
import static io.splashdam.pipeline.internal.lifecycle.RunState.PUBLISHING;
import static io.splashdam.pipeline.internal.lifecycle.RunState.REPLAYING;
import static io.splashdam.pipeline.internal.lifecycle.RunState.SERVING;
import static io.splashdam.pipeline.internal.lifecycle.RunState.SNAPSHOTTING;

import io.splashdam.broker.console.Site;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.migration.PipelineMigration;
import io.splashdam.pipeline.internal.recalculate.RenamedApplications;
import io.splashdam.pipeline.internal.recalculate.ResultChecks;
import io.splashdam.pipeline.internal.runtime.Drain;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.HttpServers;
import io.splashdam.pipeline.internal.runtime.OwnRetention;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.pipeline.internal.runtime.StartChecks;
import io.splashdam.pipeline.internal.savepoint.RescaleForThreads;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Takes a pipeline through its {@linkplain RunState states}. One thread calls {@link #serve} or {@link #run}, and takes the steps.
 * Any thread may read the summary, wait for the pipeline, and close it.
 */
public final class PipelineRun implements AutoCloseable {
    private static final Logger log = EscapingLogger.of(PipelineRun.class);

    private final RenamedApplications renamed;

    private final LogClient connection;

    private final RunSignals signals;

    private final ResultChecks checks;

    /** Is changed only with the lock of this object. */
    private volatile RunState state = CREATED;

    /** Is replaced if an application has been renamed, and if a run has to start again. */
    private volatile PipelineInstance instance;

    private volatile boolean hasStarted;

    private volatile Runnable leaveHost = () -> {};

    /** The result of {@link #whileServing}. Guarded by {@code this}. */
    private @Nullable AutoCloseable service;

    // The other fields are owned by the thread that takes the steps.

    private Consumer<String> onOpen = addresses -> {};

    private Callable<@Nullable AutoCloseable> startService = () -> null;

    private @Nullable Site site;
    private boolean isFailureLeftToCaller;

    private boolean isService;

    private boolean closesWindows;

    private boolean isSecondRun;

    /** The retention of the topics whose records the pipeline deletes itself. */
    private Map<String, Long> retentionsMs = Map.of();

    /**
     * Creates a run that has not started. It closes the connection.
     *
     * @param signals lets another thread request a stop
     */
    public PipelineRun(PipelineDefinition definition, LogConnection connection, RunSignals signals) {
        this.renamed = new RenamedApplications(definition);
        this.connection = connection.unwrap(LogClient.class);
        this.signals = signals;
        this.instance = new PipelineInstance(definition, this.connection, signals);
        this.checks = new ResultChecks(definition);
        new StartChecks(instance).warnOfUnusedSettings();
    }

    /** Sets a listener that gets the addresses of the HTTP servers when all parts are open, before any record flows. */
    public void onOpen(Consumer<String> listener) {
        onOpen = listener;
    }

    /** Sets the code that {@link #serve} calls last. Its result is closed before the parts stop. */
    public void whileServing(Callable<@Nullable AutoCloseable> start) {
        startService = start;
    }

    /** Returns a site that has the health and the metrics of the parts from the start on. Must be called before the start. */
    public Site site() {
        if (site == null) {
            site = HttpServers.siteOf(connection);
        }
        return site;
    }

    /** Declares that the caller reports the failure of this run, so that the log need not repeat the cause. */
    public void leaveFailureToCaller() {
        isFailureLeftToCaller = true;
    }

    public PipelineInstance instance() {
        return instance;
    }

    public boolean hasStarted() {
        return hasStarted;
    }

    /** Returns what the pipeline has done so far, also after it has been closed. */
    public PipelineSummary summary() {
        return checks.addFindings(instance.summary());
    }

    /** Returns the checks that {@link #whileStopped} can apply. */
    public ResultChecks checks() {
        return checks;
    }

    /** Reviews or changes the stored results. The action gets an instance that has not started, unless the pipeline is running. */
    public <T> T whileStopped(Function<PipelineInstance, T> action) {
        if (state == CLOSED) {
            return renamed.withInstance(connection, action);
        }
        if (state == CREATED) {
            PipelineMigration.runIfDue(instance);
        }
        return action.apply(instanceWithKeptIds());
    }

    /** Returns the instance in which renamed applications have their former ids. Before the start, that requires the log. */
    public PipelineInstance instanceWithKeptIds() {
        if (state == CREATED) {
            keepIds();
        }
        return instance;
    }

    private void keepIds() {
        PipelineDefinition kept = renamed.withKeptIds(instance.logClient());
        // Another thread may ask for an application while the pipeline starts.
        synchronized (this) {
            if (!ids(kept).equals(ids(instance.definition()))) {
                replaceInstance(kept);
            }
        }
    }

    private static List<String> ids(PipelineDefinition definition) {
        return definition.graph().applications().stream().map(Part::id).toList();
    }

    /** Returns when the pipeline follows its input. A failure closes the pipeline. */
    public void serve() throws InterruptedException {
        begin(true);
        stepUntil(SERVING);
        instance.expiry().applyRepeatedly(retentionsMs, checks.start()::hasReplacedTargets);
        startService();
    }

    /**
     * Returns when all existing input has been processed. The failure of a check or a part closes the pipeline.
     *
     * @throws PipelineException also if this or an earlier run has had losses
     */
    public PipelineSummary run(boolean closesLastWindows) throws InterruptedException {
        closesWindows = closesLastWindows;
        if (state != SERVING && state != FINISHED) {
            begin(false);
        } else if (instance.connectors().isExhausted()) {
            moveTo(PROCESSING);
        } else {
            throw new IllegalStateException("Sources do not end after serve(); call run() without serve()");
        }
        isService = false;
        isSecondRun = false;
        stepUntil(FINISHED);
        instance.expiry().apply(retentionsMs);
        PipelineSummary summary = summary();
        checks.expectNoLosses(summary);
        return summary;
    }

    private void begin(boolean serves) {
        synchronized (this) {
            if (state != CREATED) {
                throw new IllegalStateException("Pipeline " + id() + " can start only once; build a new one");
            }
            moveTo(CHECKING);
        }
        hasStarted = true;
        isService = serves;
        HostBroker host = connection.host();
        if (host != null) {
            leaveHost = host.beforeClose(this::stop);
        }
    }

    private void stepUntil(RunState goal) throws InterruptedException {
        try {
            while (state != goal) {
                moveTo(step());
            }
        } catch (InterruptedException e) {
            stop();
            throw e;
        } catch (RuntimeException e) {
            throw checks.withChangedCode(closeAfter(e));
        }
    }

    /** Does the work of the present state, and returns the next one. */
    private RunState step() throws InterruptedException {
        return switch (state) {
            case CHECKING -> check();
            case OPENING -> open();
            case REPLAYING -> replay();
            case SNAPSHOTTING -> awaitSnapshots();
            case CATCHING_UP -> catchUp();
            case PROCESSING -> process();
            case PUBLISHING -> publish();
            case CLOSED -> throw instance.stopped(null);
            case CREATED, SERVING, FINISHED ->
                throw new IllegalStateException("Expected a state with a step, but found " + state);
        };
    }

    private RunState check() throws InterruptedException {
        PipelineMigration.runIfDue(instance);
        keepIds();
        if (isFailureLeftToCaller) {
            instance.leaveFailureToCaller();
        }
        instance.restoreOffsets(true);
        instance.logCopy().expectPermitted();
        instance.openServers();
        if (site != null) {
            HttpServers.show(instance, site);
        }
        instance.awaitTurn(isService, () -> checks.code(instance));
        RescaleForThreads.apply(instance);
        checks.beforeStart(instance, isService, isSecondRun);
        instance.expectRunning();
        return OPENING;
    }

    private RunState open() throws InterruptedException {
        instance.open(isService);
        checks.start().record(renamed);
        instance.awaitOpen();
        checks.start().watchInput(isService);
        retentionsMs = new OwnRetention(instance.definition(), instance.logClient()).retentionsMs();
        onOpen.accept(instance.addresses());
        if (isService && checks.isRecalculating()) {
            // Clients cannot wait for the end of a replay.
            instance.connectors().hold().releaseReceivers();
        }
        return checks.start().hasReplay() ? REPLAYING : SNAPSHOTTING;
    }

    private RunState replay() throws InterruptedException {
        checks.replay(isService);
        return SNAPSHOTTING;
    }

    private RunState awaitSnapshots() throws InterruptedException {
        instance.awaitSnapshotsAndRelease(isService);
        if (!isService) {
            return PROCESSING;
        }
        return checks.start().replacesTargets() ? CATCHING_UP : SERVING;
    }

    private RunState catchUp() throws InterruptedException {
        new Drain(instance).awaitExistingInput();
        checks.start().releaseTargets();
        return SERVING;
    }

    private RunState process() throws InterruptedException {
        boolean hasEndedHere = new Drain(instance).awaitEnd(closesWindows);
        boolean needsRecalculation = checks.afterRun(instance, hasEndedHere && closesWindows);
        if (!hasEndedHere) {
            // The process that has closed the windows takes the remaining steps.
            return FINISHED;
        }
        if (needsRecalculation && !isSecondRun) {
            isSecondRun = true;
            replaceInstance(instance.definition());
            return CHECKING;
        }
        return checks.start().replacesTargets() ? PUBLISHING : FINISHED;
    }

    private RunState publish() throws InterruptedException {
        checks.start().releaseTargets();
        new Drain(instance).awaitDrained();
        boolean unused = checks.afterRun(instance, false);
        return FINISHED;
    }

    private String id() {
        return renamed.given().id();
    }

    private void replaceInstance(PipelineDefinition definition) {
        instance.close();
        instance.expectCleanStop();
        synchronized (this) {
            if (state != CLOSED) {
                instance = new PipelineInstance(definition, connection, signals);
            }
        }
    }

    private synchronized void moveTo(RunState next) {
        if (state == CLOSED) {
            throw instance.stopped(null);
        }
        if (!state.canPrecede(next)) {
            throw new IllegalStateException("Expected a state that can follow " + state + ", but got " + next);
        }
        log.debug("Pipeline {}: {} to {}", id(), state, next);
        state = next;
    }

    /** Closes the pipeline, and returns the failure to report. A step fails in whatever it does after a part has stopped. */
    private RuntimeException closeAfter(RuntimeException failure) {
        boolean wasStopped = instance.hasStopped();
        stop();
        if (!wasStopped) {
            return Failures.convert(failure);
        }
        try {
            instance.expectCleanStop();
        } catch (PipelineException ofPart) {
            return ofPart;
        }
        return failure instanceof PipelineException ? failure : instance.stopped(failure);
    }

    private void startService() {
        AutoCloseable started;
        try {
            started = startService.call();
        } catch (Exception e) {
            throw closeAfter(new PipelineException(Reason.FAILED, "the code of whileServing has failed: " + e, e));
        }
        synchronized (this) {
            service = started;
            if (state == CLOSED) {
                closeService();
            }
        }
    }

    /** Waits until the present data has passed all parts. Returns false on timeout. */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        expectStarted();
        return new Drain(instance).awaitCaughtUp(timeout);
    }

    /** Waits for a stop, or for a failure that does not pause its part. Then closes the pipeline, and throws that failure. */
    public void awaitTermination() throws InterruptedException {
        expectStarted();
        instance.awaitStopped();
        stop();
        instance.expectCleanStop();
    }

    private void expectStarted() {
        if (!hasStarted) {
            throw new IllegalStateException("Pipeline " + id() + " has not started; call serve() first");
        }
    }

    /** Records the losses of a pipeline that is still working, and stops it. */
    @Override
    public synchronized void close() {
        if (state != CLOSED && !instance.hasStopped()) {
            checks.recordLosses();
        }
        stop();
    }

    /** The lock makes a second caller wait for the last commits. */
    private synchronized void stop() {
        if (state == CLOSED) {
            return;
        }
        state = CLOSED;
        try {
            closeService();
            instance.close();
        } finally {
            signals.requestStop();
            leaveHost.run();
        }
    }

    private void closeService() {
        try (AutoCloseable ended = service) {
            service = null;
        } catch (Exception e) {
            log.warn("Closing the result of whileServing has failed", e);
        }
    }
}
