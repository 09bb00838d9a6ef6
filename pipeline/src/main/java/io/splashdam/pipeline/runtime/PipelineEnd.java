package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.task.ConnectRunner;
import io.splashdam.state.remedy.Remedy;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.CatchUp;
import io.splashdam.streams.engine.app.ContinuedCatchUp;
import io.splashdam.streams.engine.app.EndOfInput;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Brings a pipeline whose sources have ended to its end, step by step. Owned by one thread.
 *
 * <pre>
 *   drain ─► for each sub-topology, writers first: close its windows, drain
 * </pre>
 *
 * To drain is to wait for each application and sink in turn, until no record is left between them. A window is therefore
 * closed only after it has got everything that the windows before it have emitted.
 *
 * <p>An instance can close only the windows of its own tasks. If several instances end, all but an elected one leave
 * after the first drain, and that one closes the windows when it has all tasks.
 */
final class PipelineEnd implements AutoCloseable {
    private static final Duration STEP_TIMEOUT = Duration.ofMillis(500);

    /** How long the elected instance waits for the others to leave. */
    private static final Duration OTHERS_TIMEOUT = Duration.ofSeconds(60);

    private final PartGraph parts;
    private final List<KafkaStreams> apps;
    private final ConnectRunner connectors;
    private final LogClient logClient;
    private final List<Stage> stages;
    private final boolean hasCycle;
    private final CatchUp.Goal goal;

    /** The stages whose windows are closed. */
    private final List<Stage> stateful;

    private int drained;
    private @Nullable EndOffsetCheck endsBeforeDrain;
    private ContinuedCatchUp catchingUp = new ContinuedCatchUp();
    private int closed;
    private @Nullable EndOfInput closing;
    private @Nullable Election election;
    private long sharedSinceNs;

    PipelineEnd(
            PartGraph parts,
            List<KafkaStreams> apps,
            ConnectRunner connectors,
            LogClient logClient,
            CatchUp.Goal goal) {
        this.parts = parts;
        this.apps = apps;
        this.connectors = connectors;
        this.logClient = logClient;
        this.stages = Stage.inOrder(parts, apps);
        this.hasCycle = Stage.hasCycle(stages);
        this.goal = goal;
        this.stateful = stages.stream()
                .filter(stage -> goal == CatchUp.Goal.END
                        && stage.part() != null
                        && !stage.part().stores().isEmpty())
                .toList();
    }

    /** Returns the goal of a run whose input has ended. */
    static CatchUp.Goal ofEndedInput(boolean closesWindows) {
        return closesWindows ? CatchUp.Goal.END : CatchUp.Goal.END_KEEPING_WINDOWS;
    }

    /**
     * Continues, and returns true when the end has been reached. Returns false soon if it has to wait.
     *
     * @throws LogAccessFailure if windows are to be closed, but other instances of the pipeline keep running
     */
    boolean advance() throws InterruptedException {
        while (drain()) {
            if (stateful.isEmpty()) {
                return true;
            }
            if (!hasAllTasks()) {
                // Tasks that return to this instance may have missed the steps so far.
                closed = 0;
                closing = null;
                catchingUp = new ContinuedCatchUp();
                drained = 0;
                return isLeftToAnother();
            }
            if (closed == stateful.size()) {
                return true;
            }
            if (!closeWindows(stateful.get(closed))) {
                return false;
            }
            closed++;
            drained = 0;
        }
        return false;
    }

    private boolean drain() throws InterruptedException {
        while (drained < stages.size()) {
            if (drained == 0 && hasCycle) {
                endsBeforeDrain = ends();
            }
            if (!isCaughtUp(drained)) {
                return false;
            }
            drained++;
            if (drained == stages.size() && endsBeforeDrain != null && !endsBeforeDrain.hasSameEnds(ends())) {
                drained = 0;
                return false;
            }
        }
        return true;
    }

    private boolean isCaughtUp(int index) throws InterruptedException {
        KafkaStreams app = stages.get(index).app();
        if (app == null) {
            return connectors.isWritten(stages.get(index).sink());
        }
        return (index > 0 && stages.get(index - 1).app() == app)
                || catchingUp.await(
                        app.unwrap(Lifecycle.class),
                        STEP_TIMEOUT,
                        goal == CatchUp.Goal.END && stateful.isEmpty() ? CatchUp.Goal.END_KEEPING_WINDOWS : goal);
    }

    /** Returns the end offsets of the topics between the stages. Live input from outside does not delay the end. */
    private EndOffsetCheck ends() {
        boolean isAny = parts.applications().stream().anyMatch(PipelineApplication::hasUnknownOutputs);
        List<String> between = (isAny ? logClient.topics() : parts.topicsWritten())
                .stream()
                        .filter(topic ->
                                stages.stream().anyMatch(stage -> stage.reads().test(topic)))
                        .toList();
        return new EndOffsetCheck(parts.id(), between, logClient);
    }

    private boolean closeWindows(Stage stage) throws InterruptedException {
        KafkaStreams app = Objects.requireNonNull(stage.app());
        if (closing == null) {
            closing = new EndOfInput(
                    app.unwrap(Lifecycle.class),
                    List.of(Objects.requireNonNull(stage.part())),
                    sink -> stage.leadsToOtherWindows(sink, stages));
        }
        if (!closing.run(null, STEP_TIMEOUT)) {
            return false;
        }
        closing = null;
        return true;
    }

    private boolean hasAllTasks() {
        return apps.stream()
                .allMatch(app -> app.unwrap(Lifecycle.class).started().hasAllTasks());
    }

    private boolean isLeftToAnother() {
        if (election == null) {
            election = logClient.election(parts.id() + "-end");
            sharedSinceNs = System.nanoTime();
        }
        if (election == null) {
            return false;
        }
        if (election.role() == Election.Role.STANDBY) {
            return true;
        }
        if (System.nanoTime() - sharedSinceNs > OTHERS_TIMEOUT.toNanos()) {
            throw LogAccessFailure.otherInstance(
                    "Another instance of " + parts.id() + " keeps running, so the last windows stay open. Stop it and"
                            + " run this one again, or end " + Remedy.KEEP_WINDOWS,
                    null);
        }
        return false;
    }

    /** Returns true while another instance closes the windows, for which it needs the tasks of this one. */
    boolean isEndedElsewhere() {
        return election != null && election.role() != Election.Role.ACTIVE && closed < stateful.size();
    }

    @Override
    public void close() {
        if (election != null) {
            election.close();
        }
    }
}
