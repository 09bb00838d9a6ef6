package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.definition.Part;
import io.splashdam.pipeline.definition.RecalculationKeys;
import io.splashdam.pipeline.provenance.Cause;
import io.splashdam.pipeline.records.Changes;
import io.splashdam.pipeline.records.PipelineRecords;
import io.splashdam.pipeline.runtime.PipelineRun;
import io.splashdam.pipeline.runtime.StartSteps;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.streams.engine.app.Lifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a pipeline so that its results follow from its code and its log, or says why not. Used by the thread that waits for the
 * pipeline. Any thread may read its summary and close it.
 *
 * <pre>
 *   review ─► recalculate, or refuse ─► record ─► PipelineRun ─► review ─► the sinks replace their targets
 *                  ▲──────────────── at most once, for records that were late ────────┘
 * </pre>
 */
public final class CheckedRun implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CheckedRun.class);

    private final Supplier<PipelineRun> runs;
    private final RecalculationKeys keys;
    private final Fingerprints fingerprints;
    private final List<TargetReplacement> replacements = new ArrayList<>();
    private volatile PipelineRun run;
    private final RunFindings findings = new RunFindings();

    private @Nullable UnmatchedEvents unmatched;
    private volatile @Nullable LossRecorder losses;
    private boolean isClosed;
    private boolean isSecondRun;

    /** True after {@link #recalculate}, which also covers what only the run finds. */
    private boolean isAsked;

    /** True if this run has passed a {@link Boundary}, so that it may have dropped records that a fresh run counts. */
    private boolean hasPassedBoundary;

    /** True after {@link #recalculateForService}. */
    private boolean hasServiceOptions;

    private Set<String> allowed;

    /** The obstacles of a recalculation that was wanted at the end of the run. */
    private List<Obstacle> obstaclesAtEnd = List.of();

    /** @param runs returns a new run that has not started, each time for the same pipeline */
    public CheckedRun(Supplier<PipelineRun> runs) {
        this.runs = runs;
        this.run = runs.get();
        this.keys = run.definition().settings().recalculation();
        this.allowed = keys.allowed();
        this.fingerprints = new Fingerprints(run.definition());
    }

    /** Returns the present run. A run to the end may replace it with a second one. */
    public PipelineRun run() {
        return run;
    }

    /** Returns what a run to the end would do, and what a recalculation would do. Changes nothing. */
    public PipelinePlan plan() {
        return run.complete(reviewing(reviewer -> reviewer.plan(keys.isOnChange(), allowed)));
    }

    /** Discards the results that a replay would change, or throws a {@link PipelineException} with the obstacles. */
    public Recalculation recalculate(Choices given) {
        Choices choices = given.allowing(keys.allowed());
        return recalculate(review -> RecalculationPlan.ofCommand(review, choices), choices);
    }

    /** Does the same for {@code serve --recalculate}. If the last start had the same options and code, only edits of files count. */
    public void recalculateForService(Choices given) {
        Choices choices = given.allowing(keys.allowed());
        ServiceOptions options = reviewing(reviewer -> ServiceOptions.of(choices.work(), reviewer.review()));
        boolean isRestart = options.isRecorded(records());
        recalculate(
                // Another instance may do the work while this one waits.
                review -> options.isRecorded(review.records)
                        ? RecalculationPlan.ofRun(review, Cause::isEdit)
                        : RecalculationPlan.ofCommand(review, choices),
                isRestart ? Choices.onlyAllowing(choices.allowed()) : choices);
        options.record(records());
        hasServiceOptions = true;
    }

    private Recalculation recalculate(Function<Review, RecalculationPlan> planner, Choices choices) {
        TakeOver takeOver = reviewing(reviewer -> new TakeOver(run, choices.takenOver()));
        Set<String> all = choices.allowed();
        Recalculation result = reviewing(reviewer -> {
            adopt(reviewer);
            Resending resending = Resending.of(choices.resent(), reviewer::review);
            // Nothing is lost for a recipient that gets all results again.
            Recalculation done = reviewer.recalculate(
                    planner.compose(takeOver::addConflicts),
                    choices.allowing(resending.names()).allowed());
            if (done.obstacles().isEmpty()) {
                resending.execute(reviewer::review);
            }
            return done;
        });
        if (!result.obstacles().isEmpty()) {
            throw Refusals.impossible(result, choices.reread());
        }
        takeOver.finish();
        isAsked = true;
        allowed = all;
        findings.add(result);
        return result;
    }

    /** Keeps the results, and returns the differences that are no longer reported. */
    public List<Difference> accept() {
        return reviewing(reviewer -> {
            findings.add(NewSinks.position(reviewer.review()));
            List<Difference> accepted = new ArrayList<>(Acceptance.execute(reviewer.review()));
            accepted.removeAll(reviewer.newReview().differences(any -> true));
            return accepted;
        });
    }

    /** Starts a service, which never recalculates by itself. After {@link #recalculate}, it waits until the sinks can replace their targets. */
    public void start() throws InterruptedException {
        start(false);
        if (!replacements.isEmpty()) {
            run.awaitExistingInput();
            replacements.forEach(TargetReplacement::release);
        }
    }

    private void start(boolean isEnding) throws InterruptedException {
        run.start(isEnding, new StartSteps() {
            private @Nullable Changes changes;
            private List<Difference> warnings = List.of();
            private List<String> mirroredTables = List.of();
            private Optional<Replay> replay = Optional.empty();

            @Override
            public void beforeChecks() throws InterruptedException {
                try (Reviewer reviewer = new Reviewer(run, fingerprints)) {
                    adopt(reviewer);
                    boolean recalculates =
                            isEnding && (keys.isOnChange() || isSecondRun || reviewer.hasWorkForEachRun());
                    boolean hasWarned = recalculates && !recalculateOnChange(reviewer);
                    Review review = reviewer.review();
                    if (review.isBlocked()) {
                        throw Refusals.blocked(review, !isEnding);
                    }
                    changes = review.changedEntries();
                    warnings = hasWarned ? List.of() : review.newChanges();
                    mirroredTables = review.mirroredTables();
                    replay = Replay.prepare(run, review);
                    prepare(review, isEnding && isFreshRun(review, replay));
                }
            }

            @Override
            public void beforeRecords() {
                records().write(Objects.requireNonNull(changes));
                unmatched = UnmatchedEvents.beforeRun(mirroredTables, run);
                warnings.stream()
                        .filter(each -> each.kind() != Difference.Kind.CHANGED)
                        .forEach(each -> log.warn("{}. {}", each, Refusals.answers(List.of(), List.of(), !isEnding)));
                if (!hasServiceOptions) {
                    ServiceOptions.forget(records());
                }
            }

            @Override
            public void beforeLoad() throws InterruptedException {
                if (!isEnding && (replay.isPresent() || !replacements.isEmpty() || findings.hasRecalculated())) {
                    // Clients cannot wait for the end of a replay.
                    run.instance().connectors().unwrap(ConnectorHold.class).releaseReceivers();
                }
                if (replay.isPresent()) {
                    hasPassedBoundary = true;
                    findings.add(replay.get().run(isEnding));
                }
            }
        });
    }

    /** Gives renamed sources and new sinks their offsets. This precedes any step that stores the entries of the parts. */
    private void adopt(Reviewer reviewer) {
        reviewer.adoptRenamedSources();
        findings.add(NewSinks.position(reviewer.review()));
    }

    /** Records behind a boundary can be late, although a fresh run would count them. Its sources have yet to read them. */
    private boolean isFreshRun(Review review, Optional<Replay> replay) {
        return replay.isPresent()
                ? isSecondRun && replay.get().coversAllInput()
                : isSecondRun || review.graph.parts().stream().noneMatch(review::hasProgress);
    }

    /** Returns false if a run continues without the recalculation that it needs. */
    private boolean recalculateOnChange(Reviewer reviewer) throws InterruptedException {
        Recalculation result = reviewer.recalculate(
                review -> reviewer.planOnChange(review, keys.isOnChange() || isSecondRun, allowed), allowed);
        if (result.obstacles().isEmpty()) {
            findings.add(result);
            return true;
        }
        boolean canContinue = result.differences().stream().allMatch(each -> each.kind() == Difference.Kind.INCOMPLETE);
        if (!canContinue) {
            throw Refusals.impossible(result, Set.of());
        }
        log.warn(
                "Pipeline {} continues, although {}",
                run.definition().id(),
                Refusals.describeImpossible(result, Set.of()));
        return false;
    }

    private void prepare(Review review, boolean isFreshRun) {
        replacements.clear();
        for (Part sink : review.graph.parts()) {
            if (review.isReplacing(sink)) {
                var replacement = new TargetReplacement(records(), sink.key(), review.replacementOf(sink));
                replacements.add(replacement);
                run.instance().connectors().unwrap(ConnectorHold.class).replace(sink.id(), replacement);
            }
        }
        var recorder = new LossRecorder(review, run.instance(), isFreshRun);
        losses = recorder;
        findings.onStart(review);
        List<Difference> notable =
                review.differences(cause -> cause.kind() != Difference.Kind.CHANGED && cause != Cause.KEPT);
        recorder.applications()
                .forEach((part, app) -> app.unwrap(Lifecycle.class)
                        .showDifferences(notable.stream()
                                .filter(each -> each.part().equals(part.toString())
                                        || each.affected().contains(part.toString()))
                                .map(Difference::toString)
                                .toList()));
    }

    /** Processes all existing data, and throws a {@link PipelineException} if this or an earlier run has had losses. */
    public PipelineSummary runToEnd(boolean closesWindows) throws InterruptedException {
        if (!run.isRunning()) {
            start(true);
        } else if (!run.instance().connectors().isExhausted()) {
            throw new IllegalStateException("Sources do not end after serve(); call run() without serve()");
        }
        boolean hasEndedHere = awaitEnd(closesWindows);
        if (reviewEnd() && hasEndedHere) {
            replaceRun();
            start(true);
            hasEndedHere = awaitEnd(closesWindows);
            reviewEnd();
        }
        if (hasEndedHere && !replacements.isEmpty()) {
            replacements.forEach(TargetReplacement::release);
            run.awaitDrained();
            reviewEnd();
        }
        PipelineSummary summary = summary();
        if (!summary.losses().isEmpty()) {
            throw Refusals.incomplete(summary.losses(), obstaclesAtEnd);
        }
        return summary;
    }

    private boolean awaitEnd(boolean closesWindows) throws InterruptedException {
        boolean hasEndedHere = run.awaitEnd(closesWindows);
        if (hasEndedHere && closesWindows) {
            ClosedWindows.record(run.definition().graph(), run.instance().logClient());
        }
        return hasEndedHere;
    }

    /** Returns true if a recalculation is wanted and possible for what the run has found. */
    private boolean reviewEnd() {
        Objects.requireNonNull(losses).recordLosses();
        Objects.requireNonNull(unmatched).afterRun(run.summary().steps());
        return reviewing(reviewer -> {
            Review review = reviewer.review();
            findings.update(review);
            if (!keys.isOnChange() && !isAsked && !hasPassedBoundary) {
                return false;
            }
            Recalculation next = reviewer.planOnChange(review, true, allowed).describe(allowed);
            obstaclesAtEnd = RecalculationPlan.ofRun(review, Reviewer.ON_CHANGE)
                    .describe(allowed)
                    .obstacles();
            return !next.steps().isEmpty() && next.obstacles().isEmpty();
        });
    }

    private void replaceRun() throws InterruptedException {
        run.close();
        // The last commit may have failed.
        run.awaitTermination();
        synchronized (this) {
            if (isClosed) {
                throw new PipelineException(
                        PipelineException.Reason.STOPPED,
                        "Pipeline " + run.definition().id() + " has been closed");
            }
            run = runs.get();
        }
        isSecondRun = true;
    }

    /** Returns what the pipeline has done so far, also after it has been closed. */
    public PipelineSummary summary() {
        return findings.addTo(run.summary());
    }

    private PipelineRecords records() {
        return new PipelineRecords(run.instance().logClient(), run.definition().id());
    }

    private interface Action<T> {
        T apply(Reviewer reviewer) throws InterruptedException;
    }

    private <T> T reviewing(Action<T> action) {
        try (Reviewer reviewer = new Reviewer(run, fingerprints)) {
            return action.apply(reviewer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PipelineException(PipelineException.Reason.STOPPED, "The recalculation was interrupted", e);
        } catch (RuntimeException e) {
            throw PipelineRun.failure(e);
        }
    }

    /** The lock keeps a second run from starting after the first one has been closed. */
    @Override
    public synchronized void close() {
        isClosed = true;
        LossRecorder recorder = losses;
        if (recorder != null && run.isRunning()) {
            recorder.recordLosses();
        }
        run.close();
    }
}
