package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.RepeatingSource;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Keeps the results of a pipeline, and forgets why a recalculation would change them. It can be repeated. */
final class Acceptance {
    private static final Reason ACCEPTED = new Reason(Cause.ACCEPTED, "an edit has been accepted");

    private Acceptance() {}

    /** Returns the differences that have been accepted. */
    static List<Difference> execute(Review review, StoredPipeline pipeline, PipelineInstance instance) {
        if (review.isRecalculating()) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "a recalculation has already deleted results; finish it with " + Remedy.RECALCULATE);
        }
        List<Part> feeds = review.editedFeeds();
        if (!feeds.isEmpty()) {
            // The start has asked only about these. The next run still follows its mirrors and its code.
            acceptInputs(review, pipeline, feeds, instance);
            return review.differences((part, cause) -> feeds.contains(part));
        }
        List<Part> sources = review.graph().parts().stream()
                .filter(part -> part.source() != null
                        && review.has(
                                part,
                                cause -> cause == Cause.CONFLICT || cause == Cause.NEWER_ROWS || cause == Cause.KEPT))
                .toList();
        acceptInputs(review, pipeline, sources, instance);
        review.graph().parts().stream()
                .filter(review::isTargetRemoved)
                .forEach(sink -> acceptRemovedTarget(review, sink));
        List<String> keys = review.graph().parts().stream().map(Part::key).toList();
        List<String> edited = review.graph().parts().stream()
                .filter(part -> part.isApplication()
                        ? review.entry(part).has(Cause.CHANGED)
                        : sources.contains(part) && review.isMirror(part))
                .map(Part::key)
                .toList();
        review.addChangedEntries(pipeline.records().read())
                .update(Provenance.TYPE, keys, (key, entry) -> {
                    Provenance accepted = entry.without(reason -> reason.cause() != Cause.ACCEPTED);
                    return edited.contains(key) ? accepted.with(ACCEPTED) : accepted;
                })
                .write();
        return review.differences(any -> true);
    }

    private static void acceptInputs(
            Review review, StoredPipeline pipeline, List<Part> sources, PipelineInstance instance) {
        try (Stopped stopped = new Stopped(pipeline.request(), sources)) {
            stopped.await();
            stopped.fence();
            sources.forEach(source -> acceptInput(review, pipeline, source, instance));
        }
    }

    private static void acceptRemovedTarget(Review review, Part part) {
        try {
            if (part.sink() instanceof ReplacingSinkConnector sink) {
                sink.acceptRemovedTarget(part.group(review.graph().id()));
            }
        } catch (IOException e) {
            throw new PipelineException(PipelineException.Reason.FAILED, part + ": " + e.getMessage(), e);
        }
    }

    private static void acceptInput(Review review, StoredPipeline pipeline, Part part, PipelineInstance instance) {
        if (review.wouldRepeatItself(part)) {
            DeletedInput.accept(pipeline, part, instance);
            return;
        }
        try {
            Map<String, String> offsets = review.committed(part).offsets();
            if (part.source() instanceof RepeatingSource repeating) {
                offsets = repeating.acceptRepeats(offsets);
            }
            if (part.source() instanceof RereadableSourceConnector rereadable) {
                offsets = rereadable.accept(pipeline.originOf(part).context(offsets));
            }
            SourceOffsets.accept(pipeline.records(), part.id(), offsets);
        } catch (IOException e) {
            throw new PipelineException(PipelineException.Reason.FAILED, part + ": " + e.getMessage(), e);
        }
    }
}
