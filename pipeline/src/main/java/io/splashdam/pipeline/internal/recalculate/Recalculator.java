package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.ResetOperation;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.runtime.AwaitedKeys;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.task.SinkProgress;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Discards the results that a plan names, so that the next run calculates them. Each step can be repeated.
 *
 * <pre>
 *   stopped? ─► mark as unfinished ─► record the boundary ─► reset ─► mark as fresh ─► the run replays, and replaces the targets
 *                       └─── a start is refused, or finishes the recalculation ──┘
 * </pre>
 */
final class Recalculator {
    private static final Reason UNFINISHED = new Reason(Cause.UNFINISHED, "its recalculation has not finished");

    private Recalculator() {}

    /** Waits for the sessions of killed instances, and throws a {@link PipelineException} if a part of the plan is running. */
    static void awaitStopped(RecalculationPlan plan) {
        try (Stopped stopped = new Stopped(plan.pipeline.request(), plan.parts())) {
            stopped.await();
        }
    }

    static void execute(RecalculationPlan plan, PipelineInstance instance) throws InterruptedException {
        Review review = plan.review;
        StoredPipeline pipeline = plan.pipeline;
        Request request = pipeline.request();
        plan.effects().keepSent(plan.emptied(), plan.hasChosenApplication());
        markAsUnfinished(plan);
        plan.effects().record(plan.emptied());

        plan.parts().stream()
                .filter(plan.restarts()::hasEmptiedTarget)
                .forEach(sink -> startOver(sink, sink.inputs(), request));
        Set<String> applications =
                plan.parts().stream().filter(Part::isApplication).map(Part::id).collect(Collectors.toSet());
        ResetOperation.ofRecalculation(applications, plan.emptied()).run(request);
        // A plain sink does not notice that the positions in its target belong to the deleted topics.
        plan.parts().stream()
                .filter(part -> part.sink() != null && !(part.sink() instanceof ReplacingSinkConnector))
                .forEach(sink -> startOver(sink, plan.emptied(), request));
        if (!plan.rewritten().isEmpty()) {
            // The sources write their dead letters meanwhile, and the applications need the new beginnings afterwards.
            rewriteInputs(plan, instance);
            ResetOperation.ofRecalculation(applications, Set.of()).run(request);
        }
        for (Part source : plan.parts()) {
            if (source.source() != null && !plan.rewritten().containsAll(source.outputs())) {
                SourceOffsets.restart(
                        pipeline.records(),
                        source.id(),
                        review.input(source).map(InputReview::offsets).orElse(Map.of()),
                        true);
            }
            if (source.source() != null) {
                DeletedInput.forget(pipeline.records(), pipeline.topicOf(source).name());
            }
            if (review.isMirror(source)) {
                UnmatchedEvents.forget(pipeline.topicOf(source));
            }
        }
        List<String> keys = plan.parts().stream().map(Part::key).toList();
        pipeline.records()
                .read()
                .update(Provenance.TYPE, keys, (key, entry) -> entry.without(UNFINISHED::equals))
                .write();
    }

    private static void startOver(Part sink, Set<String> topics, Request request) {
        try (Stopped stopped = new Stopped(request, List.of(sink))) {
            stopped.fence();
        }
        LogClient log = request.cluster().logClient();
        SinkProgress.startOver(
                log,
                sink.group(request.pipelineId()),
                sink.inputs().stream()
                        .filter(topics::contains)
                        .flatMap(topic -> Chain.partitions(log, topic))
                        .toList());
    }

    private static void rewriteInputs(RecalculationPlan plan, PipelineInstance instance) throws InterruptedException {

        try (Stopped stopped = new Stopped(plan.pipeline.request(), plan.parts())) {
            stopped.fence();
        }
        for (String topic : plan.rewritten()) {
            plan.rereads().rewrite(topic, instance);
        }
        // The offsets of a sink that continues precede the new beginnings, which would look like a loss.
        plan.parts().stream()
                .filter(part -> part.isSink() && !plan.restarts().replacesTarget(part))
                .filter(sink -> !plan.effects().skips(sink))
                .forEach(sink -> startOver(sink, plan.rewritten(), plan.pipeline.request()));
    }

    private static void markAsUnfinished(RecalculationPlan plan) {
        Metadata changes = plan.review.addChangedEntries(plan.pipeline.records().read());
        for (RemovedPart part : plan.review.removed()) {
            Provenance entry = part.entry();
            // Another part may still take the place of this one, and then has to know what it has written.
            Set<String> left = new TreeSet<>(entry.writes());
            left.removeAll(plan.emptied());
            changes.put(Provenance.TYPE, part.key(), Versions.retired(entry).withVersion(entry.fingerprint(), left));
        }
        for (Part part : plan.parts()) {
            changes.put(Provenance.TYPE, part.key(), afterwards(plan, part).with(UNFINISHED));
            changes.delete(FirstOffsets.TYPE, part.key());
            AwaitedKeys.forget(part, changes);
            if (part.isSink() && plan.restarts().replacesTarget(part)) {
                changes.put(
                        TargetReplacement.TYPE, part.key(), new TargetReplacement.Due(plan.review.fingerprint(part)));
            } else {
                changes.delete(TargetReplacement.TYPE, part.key());
            }
        }
        changes.write();
    }

    /** The first attempt has recorded what stays. A repetition no longer finds the progress that shows it. */
    private static Provenance afterwards(RecalculationPlan plan, Part part) {
        Provenance before = plan.review.entry(part);
        if (before.has(Cause.UNFINISHED)) {
            return before.without(reason -> reason.cause() != Cause.KEPT);
        }
        Provenance fresh = Provenance.of(plan.review.fingerprint(part), Versions.results(part));
        return plan.keepsOldResults(part)
                ? fresh.with(new Reason(Cause.KEPT, "its target also has results from before a recalculation"))
                : fresh;
    }
}
