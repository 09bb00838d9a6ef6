package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.engine.log.SnapshotLog;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.pipeline.ManagedApplication.Goal;
import io.splashdam.streams.engine.pipeline.ManagedApplication.Progress;
import io.splashdam.streams.engine.pipeline.SubTopologyOrder;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Waits until the input has passed the parts of a released instance. Thread-safe. */
public final class Drain {
    private final PipelineInstance instance;

    private final PartGraph parts;

    private final ConnectRunner connectors;

    public Drain(PipelineInstance instance) {
        this.instance = instance;
        this.parts = instance.definition().graph();
        this.connectors = instance.connectors();
    }

    /** Waits until the applications of a service have processed the input that existed at its start. Live input continues. */
    public void awaitExistingInput() throws InterruptedException {
        SnapshotLog snapshots = new SnapshotLog(instance.logClient(), parts.id());
        instance.await(() -> hasFinishedSnapshots(snapshots));
        // Records can return to an application from another one, so its turn can come several times.
        for (SubTopologyOrder.Reader reader : new SubTopologyOrder(instance.apps()).readers()) {
            Progress catchUp = instance.app(reader.group()).catchUp(Goal.PRESENT);
            instance.await(() -> catchUp.await(Duration.ZERO));
        }
    }

    /** Returns true if the sources have copied the data that existed at their start, also in other processes. */
    private boolean hasFinishedSnapshots(SnapshotLog snapshots) {
        snapshots.refresh();
        return connectors.status().stream()
                .filter(ConnectorStatus::isSource)
                .allMatch(source -> source.state() == ConnectorState.STANDBY
                        ? !snapshots.isOpen(source.name())
                        : connectors.hold().hasCopiedExistingInput(source.name()));
    }

    /** Waits until the present data has passed all parts. Returns false on timeout or after a stop, and throws for a paused part. */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        BooleanSupplier areSourcesDone = connectors.hold().sourcesCaughtUp();
        // More input may follow, so the inputs keep holding time.
        try (var end = new PipelineEnd(parts, instance, instance.logClient(), Goal.PRESENT)) {
            return instance.await(
                    () -> {
                        boolean isCaughtUp = areSourcesDone.getAsBoolean() && end.advance();
                        PipelineInstance.throwIfPresent(instance.paused().failure());
                        return isCaughtUp;
                    },
                    timeout);
        } catch (PipelineException e) {
            if (e.reason() != Reason.STOPPED) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Waits until the sources have ended, and all their records have passed the pipeline.
     *
     * @return false if another process has closed the windows. The instance has then been closed, to give up its tasks
     */
    public boolean awaitEnd(boolean closesWindows) throws InterruptedException {
        // Nobody resumes a part of a service that is being run to its end.
        instance.paused().setService(false);
        // Plugins are stopped before the pipeline is drained, so that no record arrives behind a closed window.
        instance.plugins().await(PluginRunner::endSources);
        instance.await(connectors::isExhausted);
        if (!drain(closesWindows ? Goal.CLOSED_WINDOWS : Goal.END)) {
            return false;
        }
        // Plugins are drained last, but their dead letters can be the input of any other part.
        for (PluginDefinition plugin : parts.plugins()) {
            if (plugin.deadLetterTopic() != null) {
                awaitDrained();
            }
        }
        for (ManagedApplication app : instance.apps()) {
            app.totals().complete();
        }
        new ReplayOrder(parts, new InputKinds(parts), instance.logClient(), List.of()).onEnded();
        return true;
    }

    /** Waits until no record is left between the parts. */
    public void awaitDrained() throws InterruptedException {
        drain(Goal.END);
    }

    /** Returns false if another process has closed the windows. */
    private boolean drain(Goal goal) throws InterruptedException {
        try (var end = new PipelineEnd(parts, instance, instance.logClient(), goal)) {
            instance.await(end::advance);
            instance.plugins().await(PluginRunner::drain);
            if (!end.isLeftToAnother()) {
                return true;
            }
            instance.closeAndAwait(() -> !end.isLeftToAnother());
            return false;
        }
    }
}
