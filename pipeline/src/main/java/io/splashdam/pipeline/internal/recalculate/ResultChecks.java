package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.RecalculationKeys;
import io.splashdam.pipeline.internal.migration.PipelineMigration;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.remedy.ChangedCode;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.StartChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Makes the results of a pipeline follow from its code and its log, or says why they do not. It reviews them before and after
 * each run, and recalculates them. Used by the thread that runs the pipeline; any thread may read the findings and record losses.
 */
public final class ResultChecks {
    private static final Logger log = EscapingLogger.of(ResultChecks.class);

    private final RecalculationKeys keys;

    private final Fingerprints fingerprints;

    private final RunFindings findings = new RunFindings();

    private volatile @Nullable CheckedStart start;

    /** True after {@link #recalculate}, which also covers what only the run finds. */
    private boolean isAsked;

    /** True if this run has passed a {@link Boundary}, so that it may have dropped records that a fresh run counts. */
    private boolean hasPassedBoundary;

    /** True after {@link #recalculateForService}. */
    private boolean hasServiceOptions;

    private Set<String> allowed;

    /** The obstacles of a recalculation that was wanted at the end of the run. */
    private List<Obstacle> obstaclesAtEnd = List.of();

    /** The {@link Review#noteOnChangedCode} of this start. */
    private volatile ChangedCode changedCode = ChangedCode.NONE;

    public ResultChecks(PipelineDefinition definition) {
        this.keys = definition.settings().recalculation();
        this.allowed = keys.allowed();
        this.fingerprints = new Fingerprints(definition);
    }

    /** Returns what a bounded run would do, and what a recalculation would do. Changes nothing. */
    public PipelinePlan plan(PipelineInstance instance) {
        return reviewing(
                instance, reviewer -> new StartChecks(instance).complete(reviewer.plan(causes(false), allowed)));
    }

    /** Discards the results that a replay would change, or throws a {@link PipelineException} with the obstacles. */
    public Recalculation recalculate(PipelineInstance instance, Choices given) {
        Choices choices = given.allowing(keys.allowed());
        return recalculate(
                instance, (review, pipeline) -> RecalculationPlan.ofCommand(review, pipeline, choices), choices);
    }

    /** Does the same for {@code serve --recalculate}. If the last start had the same options and code, only edits of files count. */
    public void recalculateForService(PipelineInstance instance, Choices given) {
        Choices choices = given.allowing(keys.allowed());
        ServiceOptions options = reviewing(instance, reviewer -> ServiceOptions.of(choices.work(), reviewer.review()));
        boolean isRestart = options.isRecorded(instance.records());
        recalculate(
                instance,
                // Another instance may do the work while this one waits.
                (review, pipeline) -> options.isRecorded(pipeline.records())
                        ? RecalculationPlan.ofRun(review, pipeline, Cause::isEdit)
                        : RecalculationPlan.ofCommand(review, pipeline, choices),
                isRestart ? Choices.onlyAllowing(choices.allowed()) : choices);
        options.record(instance.records());
        hasServiceOptions = true;
    }

    private Recalculation recalculate(
            PipelineInstance instance, BiFunction<Review, StoredPipeline, RecalculationPlan> planner, Choices choices) {
        instance.restoreOffsets(true);
        TakeOver takeOver = reviewing(instance, reviewer -> new TakeOver(instance, choices.takenOver()));
        Set<String> all = choices.allowed();
        Recalculation result = reviewing(instance, reviewer -> {
            RenamedPipeline.expectNone(new RenamedPipeline(reviewer.review(), reviewer.pipeline()).refusal());
            adopt(reviewer);
            Resending resending = Resending.of(choices.resent(), reviewer.review(), reviewer.pipeline());
            // Nothing is lost for a recipient that gets all results again.
            Recalculation done = reviewer.recalculate(
                    review -> planner.apply(takeOver.withConflicts(review), reviewer.pipeline()),
                    choices.allowing(resending.names()).allowed());
            if (done.obstacles().isEmpty()) {
                resending.execute(reviewer::pipeline);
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
    public List<Difference> accept(PipelineInstance instance) {
        instance.restoreOffsets(true);
        return reviewing(instance, reviewer -> {
            List<Difference> ofCopy = instance.logCopy().accept();
            if (!ofCopy.isEmpty()) {
                // The start has asked only about the copy. The next run still follows its input and its code.
                return ofCopy;
            }
            adopt(reviewer);
            List<Difference> accepted =
                    new ArrayList<>(Acceptance.execute(reviewer.review(), reviewer.pipeline(), instance));
            reviewer.forget();
            accepted.removeAll(reviewer.review().differences(any -> true));
            return accepted;
        });
    }

    /**
     * Reviews the results before an instance starts. A run recalculates them if that is wanted, but a service never does.
     *
     * @param isSecondRun true if the run starts again because of {@link #afterRun}
     * @throws PipelineException if the pipeline must not start with these results
     */
    public void beforeStart(PipelineInstance instance, boolean isService, boolean isSecondRun)
            throws InterruptedException {
        changedCode = ChangedCode.NONE;
        try (Reviewer reviewer = new Reviewer(instance, fingerprints)) {
            RenamedPipeline.expectNone(new RenamedPipeline(reviewer.review(), reviewer.pipeline()).refusalOfStart());
            adopt(reviewer);
            boolean recalculates = !isService && (keys.isOnChange() || isSecondRun || reviewer.hasWorkForEachRun());
            boolean hasWarned = recalculates && !recalculateOnChange(reviewer, causes(isSecondRun));
            Review review = reviewer.review();
            changedCode = new ChangedCode(review.noteOnChangedCode());
            instance.paused().setChangedCode(changedCode);
            if (review.isBlocked()) {
                throw changedCode.addTo(Refusals.blocked(review, isService));
            }
            start = new CheckedStart(
                    instance,
                    review,
                    hasWarned ? List.of() : warnings(review, isService),
                    replay -> !isService && isFreshRun(review, replay, isSecondRun),
                    !hasServiceOptions);
            findings.onStart(review);
        }
    }

    /** Selects the causes for which a bounded run recalculates, besides the edits of mirrors. Changed code counts only on request. */
    private Predicate<Cause> causes(boolean isSecondRun) {
        if (!keys.isOnChange() && !isSecondRun) {
            return cause -> false;
        }
        boolean followsCode = keys.isOnChange() || isAsked;
        return cause -> cause == Cause.CHANGED ? followsCode : cause.isEdit() || cause == Cause.DROPPED;
    }

    private static List<String> warnings(Review review, boolean isService) {
        return review.newChanges().stream()
                .filter(each -> each.kind() != Difference.Kind.CHANGED)
                .map(each ->
                        each + ". " + Refusals.answers(List.of(), List.of(), isService) + review.noteOnChangedCode())
                .toList();
    }

    /** Gives renamed sources and new sinks their offsets. This precedes any step that stores the entries of the parts. */
    private void adopt(Reviewer reviewer) {
        reviewer.adoptRenamedSources();
        findings.add(NewSinks.position(reviewer.review(), reviewer.pipeline().logClient()));
    }

    /** Records behind a boundary can be late, although a fresh run would count them. Its sources have yet to read them. */
    private static boolean isFreshRun(Review review, Optional<Replay> replay, boolean isSecondRun) {
        return replay.isPresent()
                ? isSecondRun && replay.get().coversAllInput()
                : isSecondRun || review.graph().parts().stream().noneMatch(review::hasProgress);
    }

    /** Returns false if a run continues without the recalculation that it needs. */
    private boolean recalculateOnChange(Reviewer reviewer, Predicate<Cause> isCause) throws InterruptedException {
        Recalculation result = reviewer.recalculate(review -> reviewer.planOnChange(review, isCause, allowed), allowed);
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
                reviewer.review().graph().id(),
                Refusals.describeImpossible(result, Set.of()));
        return false;
    }

    /** Returns a hash of the code and the settings of all parts. */
    public String code(PipelineInstance instance) {
        return fingerprints.ofAll(instance.definition().graph().parts());
    }

    /** Returns the result of the last {@link #beforeStart}. */
    public CheckedStart start() {
        return Objects.requireNonNull(start);
    }

    /** Returns true if this start calculates results again. */
    public boolean isRecalculating() {
        return start().hasReplay() || start().replacesTargets() || findings.hasRecalculated();
    }

    /** Processes the input whose results must not be sent again. Requires {@link CheckedStart#hasReplay}. */
    public void replay(boolean isService) throws InterruptedException {
        hasPassedBoundary = true;
        findings.add(start().replay.orElseThrow().run(!isService));
    }

    /** Records what a run has found at the end of its input. Returns true if a recalculation is wanted and possible for that. */
    public boolean afterRun(PipelineInstance instance, boolean hasClosedWindows) {
        if (hasClosedWindows) {
            ClosedWindows.record(instance.definition().graph(), instance.logClient());
        }
        start().recordEnd();
        return reviewing(instance, reviewer -> {
            Review review = reviewer.review();
            findings.update(review);
            if (!keys.isOnChange() && !isAsked && !hasPassedBoundary) {
                return false;
            }
            Recalculation next =
                    reviewer.planOnChange(review, causes(true), allowed).describe(allowed);
            obstaclesAtEnd = RecalculationPlan.ofRun(review, reviewer.pipeline(), causes(true))
                    .describe(allowed)
                    .obstacles();
            return !next.steps().isEmpty() && next.obstacles().isEmpty();
        });
    }

    /** Records the losses of a running instance, so that later runs report them too. Has no effect before the start. */
    public void recordLosses() {
        Optional.ofNullable(start).ifPresent(checked -> checked.losses.recordLosses());
    }

    /** Adds what the reviews and recalculations have found to the summary of an instance. */
    public PipelineSummary addFindings(PipelineSummary ofInstance) {
        return findings.addTo(ofInstance);
    }

    /** Throws a {@link PipelineException} if this or an earlier run has lost records, or has read records twice. */
    public void expectNoLosses(PipelineSummary summary) {
        // Repeated records can be late too, and a recalculation would count them twice.
        if (!findings.repeats().isEmpty()) {
            throw changedCode.addTo(Refusals.repeated(findings.repeats()));
        }
        if (!summary.losses().isEmpty()) {
            throw changedCode.addTo(Refusals.incomplete(summary.losses(), obstaclesAtEnd));
        }
    }

    /** Adds to the question of a connector that the code has changed, and returns other failures as they are. */
    public RuntimeException withChangedCode(RuntimeException failure) {
        return failure instanceof PipelineException advice && ChangedCode.concerns(advice)
                ? changedCode.addTo(advice)
                : failure;
    }

    private interface Action<T> {
        T apply(Reviewer reviewer) throws InterruptedException;
    }

    private <T> T reviewing(PipelineInstance instance, Action<T> action) {
        PipelineMigration.runIfDue(instance);
        instance.restoreOffsets(false);
        try (Reviewer reviewer = new Reviewer(instance, fingerprints)) {
            return action.apply(reviewer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PipelineException(PipelineException.Reason.STOPPED, "The recalculation was interrupted", e);
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }
}
