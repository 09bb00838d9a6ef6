package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds what a review has decided for one start of the parts, and records what that run does. Owned by the thread that runs the pipeline. */
public final class CheckedStart {
    private static final Logger log = LoggerFactory.getLogger(CheckedStart.class);

    final LossRecorder losses;

    final Optional<Replay> replay;

    private final PipelineInstance instance;

    private final PipelineRecords records;

    private final Metadata changes;

    private final List<String> warnings;

    private final List<String> mirroredTables;

    private final boolean forgetsServiceOptions;

    private final MissedInput missed;

    /** By the keys of the sinks. It does not change after the constructor, so any thread may read it. */
    private final Map<String, TargetReplacement> replacements = new HashMap<>();

    private @Nullable UnmatchedEvents unmatched;

    /**
     * Prepares an instance that has not started.
     *
     * @param warnings are logged if the start passes its checks
     * @param isFreshRun tells for the replay of this start whether the applications get all input at once
     */
    CheckedStart(
            PipelineInstance instance,
            Review review,
            List<String> warnings,
            Predicate<Optional<Replay>> isFreshRun,
            boolean forgetsServiceOptions) {
        this.instance = instance;
        this.records = instance.records();
        this.changes = review.addChangedEntries(records.read());

        this.warnings = warnings;
        this.mirroredTables = review.mirroredTables();
        this.forgetsServiceOptions = forgetsServiceOptions;
        this.replay = Replay.prepare(instance, review);
        this.losses = new LossRecorder(review, instance, isFreshRun.test(replay));
        review.graph().parts().stream().filter(review::isReplacing).forEach(sink -> replaceTarget(sink, review));
        this.missed = new MissedInput(instance, review.graph().parts(), Set.copyOf(replacements.keySet()), losses);
        showDifferences(review);
    }

    private void replaceTarget(Part sink, Review review) {
        var replacement = new TargetReplacement(records, sink.key(), review.replacementOf(sink));
        replacements.put(sink.key(), replacement);
        instance.connectors().hold().replace(sink.id(), replacement);
    }

    private void showDifferences(Review review) {
        List<Difference> notable =
                review.differences(cause -> cause.kind() != Difference.Kind.CHANGED && cause != Cause.KEPT);
        losses.applications()
                .forEach((part, app) -> app.showDifferences(notable.stream()
                        .filter(each -> each.part().equals(part.toString())
                                || each.affected().contains(part.toString()))
                        .map(Difference::toString)
                        .toList()));
    }

    /** Stores what the next results come from. Called when the checks of the start have passed, and before any record flows. */
    public void record(RenamedApplications renamed) {
        instance.logCopy().recordPlace();
        renamed.addKeptIds(instance.definition().graph(), changes);
        changes.write();
        unmatched = UnmatchedEvents.beforeRun(mirroredTables, instance);
        warnings.forEach(log::warn);
        if (forgetsServiceOptions) {
            ServiceOptions.forget(records);
        }
    }

    /** Begins to look for input that the parts miss. Called when all parts are open, before any record flows. */
    public void watchInput(boolean isService) {
        missed.start(isService);
    }

    /** Returns true if a recalculation has left input whose results must not be sent again. */
    public boolean hasReplay() {
        return replay.isPresent();
    }

    public boolean replacesTargets() {
        return !replacements.isEmpty();
    }

    /** Returns true if no sink has yet to replace its target. Called by any thread. */
    public boolean hasReplacedTargets() {
        return replacements.values().stream().allMatch(TargetReplacement::isDone);
    }

    /** Lets the sinks replace their targets as soon as they have read their topics. */
    public void releaseTargets() {
        replacements.values().forEach(TargetReplacement::release);
    }

    /** Records the losses and the unmatched events of a run that has reached the end of its input. */
    void recordEnd() {
        losses.recordLosses();
        missed.checkAtEnd();
        Objects.requireNonNull(unmatched).afterRun(instance.summary().steps());
    }
}
