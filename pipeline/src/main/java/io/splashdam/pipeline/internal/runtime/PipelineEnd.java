package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.pipeline.ManagedApplication.Goal;
import io.splashdam.streams.engine.pipeline.ManagedApplication.Progress;
import io.splashdam.streams.engine.pipeline.SubTopologyOrder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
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
    private final PipelineInstance instance;

    private final List<ManagedApplication> apps;

    private final LogClient logClient;

    private final Goal goal;

    /** The sub-topologies whose windows have yet to be closed, in their order. */
    private Queue<Progress> closings;

    /** The parts that have yet to catch up in the present drain, in their order. */
    private Queue<Progress> draining = new ArrayDeque<>();

    private final int maxPasses;

    private int passes;

    private boolean isDrained;

    private @Nullable EndOffsetCheck endsBeforeDrain;

    private @Nullable Election election;

    private long sharedSinceNs;

    /** @param parts those of the instance that take part */
    PipelineEnd(PartGraph parts, PipelineInstance instance, LogClient logClient, Goal goal) {
        this.parts = parts;
        this.instance = instance;
        this.apps =
                parts.applications().stream().map(app -> instance.app(app.id())).toList();
        this.logClient = logClient;
        this.closings = goal == Goal.CLOSED_WINDOWS ? allClosings() : new ArrayDeque<>();
        this.goal = goal == Goal.CLOSED_WINDOWS && closings.isEmpty() ? Goal.END : goal;
        this.maxPasses = maxPasses();
    }

    /** Applications that feed each other need several passes. Without a bound, a busy producer would prevent their end. */
    private int maxPasses() {
        if (!parts.hasCycle()) {
            return 1;
        }
        boolean readsLettersOfSinks = parts.parts(Part::isSink).stream()
                .anyMatch(sink -> !Collections.disjoint(sink.writtenTopics(), parts.topicsRead()));
        return readsLettersOfSinks
                ? Integer.MAX_VALUE
                : new SubTopologyOrder(apps).maxHops().orElse(Integer.MAX_VALUE);
    }

    private Queue<Progress> allClosings() {
        return new ArrayDeque<>(new SubTopologyOrder(apps).windowClosings());
    }

    /**
     * Continues, and returns true when the end has been reached. Returns false soon if it has to wait.
     *
     * @throws LogAccessFailure if windows are to be closed, but other instances of the pipeline keep running
     */
    boolean advance() throws InterruptedException {
        while (drain()) {
            if (goal != Goal.CLOSED_WINDOWS) {
                return true;
            }
            if (!apps.stream().allMatch(ManagedApplication::hasAllTasks)) {
                // Tasks that return to this instance may have missed the steps so far.
                closings = allClosings();
                isDrained = false;
                return losesElection();
            }
            if (closings.isEmpty()) {
                return true;
            }
            if (!closings.element().await(STEP_TIMEOUT)) {
                return false;
            }
            closings.remove();
            isDrained = false;
        }
        return false;
    }

    /** Lets each part catch up, writers first. In a cycle, that is repeated until no part has written a further record. */
    private boolean drain() throws InterruptedException {
        if (isDrained) {
            return true;
        }
        if (draining.isEmpty()) {
            passes++;
            endsBeforeDrain = passes < maxPasses ? ends() : null;
            draining = catchUps();
        }
        while (!draining.isEmpty()) {
            if (!draining.element().await(STEP_TIMEOUT)) {
                return false;
            }
            draining.remove();
        }
        isDrained = endsBeforeDrain == null || endsBeforeDrain.hasSameEnds(ends());
        passes = isDrained ? 0 : passes;
        return isDrained;
    }

    private Queue<Progress> catchUps() {
        Queue<Progress> waits = new ArrayDeque<>();
        for (Part part : parts.writersFirst()) {
            if (part.isApplication()) {
                waits.add(instance.app(part.id()).catchUp(goal));
            } else if (part.sink() != null) {
                BooleanSupplier isWritten = instance.connectors().writtenCheck(part.name());
                waits.add(timeout -> isWritten.getAsBoolean());
            }
        }
        return waits;
    }

    /** Returns the end offsets of the topics between the parts. Live input from outside does not delay the end. */
    private EndOffsetCheck ends() {
        boolean isAny = parts.parts().stream().anyMatch(Part::hasUnknownOutputs);
        List<String> between = (isAny ? logClient.topics() : parts.topicsWritten())
                .stream()
                        .filter(topic -> parts.parts().stream()
                                .anyMatch(part -> part.inputs().contains(topic) || part.matches(topic)))
                        .toList();
        return new EndOffsetCheck(parts.id(), between, logClient);
    }

    private boolean losesElection() {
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
                    "Another instance of " + parts.id()
                            + " keeps running, so this one cannot close the open windows. Stop it and"
                            + " run this one again, or end " + PipelineRemedies.KEEP_WINDOWS,
                    null);
        }
        return false;
    }

    /** Returns true while another instance closes the windows, for which it needs the tasks of this one. */
    boolean isLeftToAnother() {
        return election != null && election.role() != Election.Role.ACTIVE && !closings.isEmpty();
    }

    @Override
    public void close() {
        if (election != null) {
            election.close();
        }
    }
}
