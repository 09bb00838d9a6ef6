package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.task.Receiver;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a source that would write its input to a topic a second time, because it has done so under another id of its pipeline,
 * or {@linkplain RenamedSources#refusal under another name}. It changes nothing.
 */
record RenamedPipeline(Review review, StoredPipeline pipeline) {
    private static final Logger log = LoggerFactory.getLogger(RenamedPipeline.class);

    Optional<PipelineException> refusal() {
        return review.graph().parts(this::startsInFilledTopic).stream()
                .flatMap(source -> PipelineRecords.ofAllPipelines(pipeline.logClient()).stream()
                        .filter(other ->
                                !other.pipelineId().equals(review.graph().id()))
                        .filter(other -> hasRead(other, source))
                        .map(other -> refusal(source, other.pipelineId())))
                .findFirst()
                .or(() -> RenamedSources.refusal(review, pipeline.logClient()));
    }

    /** Returns the {@link #refusal}, or else one that a recalculation answers. */
    Optional<PipelineException> refusalOfStart() {
        return refusal().or(() -> RenamedSources.refusalOfNewTopic(review, pipeline));
    }

    static void expectNone(Optional<PipelineException> refusal) {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /**
     * Repeated rows do not change a table. Pipelines that do not read the topic are left out too, because each machine may have one
     * that ships the files at the same path.
     */
    private boolean startsInFilledTopic(Part part) {
        return part.source() != null
                && !(part.source() instanceof Receiver.Factory)
                && !review.hasProgress(part)
                && !pipeline.definition().graph().isOnlyTable(topicOf(part))
                && !review.graph().readersOf(topicOf(part)).isEmpty()
                && pipeline.logClient().hasRecords(topicOf(part));
    }

    private boolean hasRead(PipelineRecords other, Part source) {
        try {
            Metadata stored = other.read();
            return stored.under(Provenance.TYPE, Part.Kind.SOURCE.keyPrefix()).entrySet().stream()
                    .filter(entry -> entry.getValue().fingerprint().equals(review.fingerprint(source)))
                    .filter(entry -> entry.getValue().writes().contains(topicOf(source)))
                    .map(entry -> Map.of(entry.getKey(), topicOf(source)))
                    .flatMap(topic -> SourceOffsets.committed(other.logClient(), stored, topic).values().stream())
                    .anyMatch(committed -> !committed.offsets().isEmpty());
        } catch (LogAccessFailure | PipelineException e) {
            // ACLs may deny the records of another team's pipeline, and it may run another release.
            log.debug("The records of pipeline {} cannot be read", other.pipelineId(), e);
            return false;
        }
    }

    private static String topicOf(Part source) {
        return ((ConnectorDefinition) source).topic();
    }

    private static PipelineException refusal(Part source, String formerId) {
        return new PipelineException(
                PipelineException.Reason.CONFLICT,
                source + " would write its records to topic " + topicOf(source) + " a second time, because pipeline "
                        + formerId + " has read the same input.\nIf this pipeline has been renamed, keep its id with "
                        + Remedy.setting("application.id", formerId)
                        + ". To start from nothing, use another log or topic, or delete topic " + topicOf(source)
                        + ".\n" + PipelineRemedies.besideLiveVersion());
    }
}
