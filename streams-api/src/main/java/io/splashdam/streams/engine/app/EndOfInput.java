package io.splashdam.streams.engine.app;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.streams.engine.input.EndMarks;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Notifies the operators of an application that the input has ended, in topological order. Each operator receives all
 * upstream output before it is notified, so that no window closes before its last record. The instances of a group
 * therefore take each step together. If the order of the results can be observed, the tasks take a step one after the other.
 *
 * <p>Owned by the thread that ends the application.
 */
public final class EndOfInput {
    private static final Logger log = EscapingLogger.of(EndOfInput.class);
    private static final long CHECK_MS = 50;

    /** A caller that repeats a shorter timeout would repeat some requests for ever, and never see their responses. */
    private static final long MIN_RESPONSE_WAIT_NS = 500_000_000;

    private final Lifecycle app;

    private final List<Step> steps = new ArrayList<>();

    /** The delays and retries that the end does not wait for, because no window follows them. */
    private final List<String> unawaited = new ArrayList<>();

    // The results of the current step, one for each thread.
    private final List<CompletableFuture<Boolean>> futures = new ArrayList<>();
    private final ContinuedCatchUp catchingUp = new ContinuedCatchUp();
    private Optional<OpenStep> open = Optional.empty();
    private boolean hasReadInput;
    private int next;
    private long deadlineNs;
    private String reported = "";

    /**
     * @param number the {@linkplain EndMarks mark} of the node
     * @param isAwaited true if the node releases records by the wall clock, and windows must not close before that
     */
    private record Step(Predicate<TaskId> tasks, String node, int number, boolean isAwaited) {
        boolean isBlocked(TaskEngine engine) {
            return isAwaited && engine.inputEnd().holdsRecords(node);
        }
    }

    private record OpenStep(Step step, Set<TaskId> tasks) {}

    /**
     * Creates the steps for some sub-topologies of a started application.
     *
     * @param leadsToWindows tests whether the records of a sink reach windows of another application
     */
    public EndOfInput(Lifecycle app, List<SubTopology> subTopologies, Predicate<SinkNode> leadsToWindows) {
        this.app = app;

        Upstream upstream = new Upstream(app.started().topology());
        List<String> awaited = upstream.delaysBeforeWindows(leadsToWindows);
        for (SubTopology subTopology : upstream.writersFirst(subTopologies)) {
            for (int i = 0; i < subTopology.nodes().size(); i++) {
                if (subTopology.nodes().get(i) instanceof ProcessorNode node
                        && !node.stores().isEmpty()) {
                    if (node.operator().kind() == OperatorKind.DELAY && !awaited.contains(node.name())) {
                        unawaited.add(node.name());
                    }
                    for (Predicate<TaskId> tasks : inTurns(subTopology.id(), node.name())) {
                        steps.add(new Step(tasks, node.name(), i + 1, awaited.contains(node.name())));
                    }
                }
            }
        }
    }

    private List<Predicate<TaskId>> inTurns(int subTopology, String node) {
        return app.started().planned().order().endsTaskByTask(subTopology, node)
                ? IntStream.range(0, app.started().partitionCount(subTopology))
                        .mapToObj(partition -> Predicate.<TaskId>isEqual(new TaskId(subTopology, partition)))
                        .toList()
                : List.of(task -> task.subtopology() == subTopology);
    }

    /**
     * Continues a call that has timed out. Returns true if all operators have been notified, or false on timeout.
     *
     * @param group the tasks of all instances, or null if this one has all tasks
     */
    public boolean run(@Nullable GroupLayout group, Duration timeout) throws InterruptedException {
        deadlineNs = Lifecycle.deadlineNs(timeout);
        try {
            return group == null ? runAlone() : runInGroup(group);
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Like {@link #run}, if one instance is elected. The others wait for its marks, and take over if it fails. */
    boolean runElected(GroupLayout layout, Duration timeout) throws InterruptedException {
        deadlineNs = Lifecycle.deadlineNs(timeout);
        try {
            while (!endIfActive(layout)) {
                if (!app.started().hasAllTasks()
                        && EndMarks.areAllSet(
                                app.context().logClient(),
                                app.context().applicationId(),
                                app.started().topology().sourceTopics(),
                                EndMarks.ALL)) {
                    break;
                }
                pause("the active instance has not ended its input. Each instance has to " + Remedy.CLOSE_WINDOWS);
            }
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private boolean endIfActive(GroupLayout layout) throws InterruptedException, TimeoutException {
        if (!app.started().hasAllTasks()) {
            return false;
        }
        if (!runAlone()) {
            throw new TimeoutException();
        }
        boolean hasMarked = onThreads(engine -> {
            // No node has an empty name, so this only commits the marks.
            boolean isMarked = engine.inputEnd().endInput(layout.tasks(), "", EndMarks.ALL);
            engine.inputEnd().onInputEnded();
            return isMarked;
        });
        futures.clear();
        return hasMarked;
    }

    private boolean runAlone() throws InterruptedException, TimeoutException {
        hasReadInput = hasReadInput || catchUp(CatchUp.Goal.END);
        if (!hasReadInput) {
            return false;
        }
        for (; next < steps.size(); next++) {
            Step step = steps.get(next);
            if (step.isAwaited() && !catchingUp.isPending()) {
                awaitReleased(step);
            } else if (futures.isEmpty()) {
                request(engine -> engine.inputEnd().endInput(step.tasks(), step.node()));
            }
            if ((awaitThreads() || step.isAwaited()) && !catchUp(CatchUp.Goal.END_AFTER_STEP)) {
                return false;
            }
            futures.clear();
        }
        if (!unawaited.isEmpty()) {
            awaitThreads();
            onThreads(this::reportHeld);
            futures.clear();
        }
        next = 0;
        hasReadInput = false;
        return true;
    }

    /** Each step is derived from what has been committed, because tasks may move and instances may start again. */
    private boolean runInGroup(GroupLayout group) throws InterruptedException, TimeoutException {
        awaitThreads();
        open = catchingUp.isPending() ? open : firstOpenStep(group);
        while (catchUp(CatchUp.Goal.END)) {
            Optional<Step> caughtUpFor = open.map(OpenStep::step);
            open = firstOpenStep(group);
            if (open.map(OpenStep::step).equals(caughtUpFor)) {
                if (open.isEmpty()) {
                    onThreads(engine -> {
                        engine.inputEnd().onInputEnded();
                        return reportHeld(engine);
                    });
                    return true;
                }
                take(open.get());
                open = firstOpenStep(group);
            }
        }
        return false;
    }

    private Optional<OpenStep> firstOpenStep(GroupLayout group) {
        EndMarks marks = new EndMarks(app.context().logClient(), app.context().applicationId(), group);
        return steps.stream()
                .map(step -> new OpenStep(step, marks.before(step.tasks(), step.number())))
                .filter(open -> !open.tasks().isEmpty())
                .findFirst();
    }

    private void take(OpenStep open) throws InterruptedException, TimeoutException {
        Step step = open.step();
        if (step.isAwaited()) {
            awaitReleased(step);
        }
        // A task with held records may have been assigned since.
        if (!onThreads(engine ->
                !step.isBlocked(engine) && engine.inputEnd().endInput(open.tasks(), step.node(), step.number()))) {
            pause("the tasks " + open.tasks() + " of other instances have not ended their input. Each instance has to "
                    + Remedy.CLOSE_WINDOWS);
        }
    }

    private void awaitReleased(Step step) throws InterruptedException, TimeoutException {
        awaitThreads();
        for (boolean isFirst = true; onThreads(step::isBlocked); isFirst = false) {
            String reason = "the open windows are closed when "
                    + app.started().topology().nodeLabel(step.node()) + " has forwarded the records that it holds";
            if (isFirst) {
                log.info("Application {}: {}", app.context().applicationId(), reason);
            }
            pause(reason);
        }
    }

    /** Returns true if records still wait. */
    private boolean reportHeld(TaskEngine engine) {
        List<String> holding =
                unawaited.stream().filter(engine.inputEnd()::holdsRecords).toList();
        holding.forEach(node -> log.warn(
                "Application {}: the input has ended, but records still wait in {}. They are stored, and are forwarded"
                        + " when they are due and the application runs",
                app.context().applicationId(),
                app.started().topology().nodeLabel(node)));
        return !holding.isEmpty();
    }

    private void pause(String reason) throws InterruptedException, TimeoutException {
        if (System.nanoTime() - deadlineNs >= 0) {
            report(reason);
            throw new TimeoutException();
        }
        Thread.sleep(CHECK_MS);
    }

    private void report(String reason) {
        if (!reported.equals(reason)) {
            reported = reason;
            log.warn("Application {}: {}", app.context().applicationId(), reason);
        }
    }

    private boolean onThreads(Predicate<TaskEngine> step) throws InterruptedException, TimeoutException {
        request(step);
        return awaitThreads();
    }

    private void request(Predicate<TaskEngine> step) {
        futures.clear();
        app.started().threads().forEach(thread -> futures.add(thread.endInput(step)));
    }

    /** Waits for the last request. Returns true if its step has returned true on any thread. */
    private boolean awaitThreads() throws InterruptedException, TimeoutException {
        boolean result = false;
        for (CompletableFuture<Boolean> future : futures) {
            try {
                result |= future.get(Math.max(MIN_RESPONSE_WAIT_NS, leftNs()), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                throw new IllegalStateException("Expected a response from a stream thread, but it failed", e);
            }
        }
        return result;
    }

    private boolean catchUp(CatchUp.Goal goal) throws InterruptedException {
        return catchingUp.await(app, Duration.ofNanos(leftNs()), goal);
    }

    private long leftNs() {
        return Math.max(1, deadlineNs - System.nanoTime());
    }
}
