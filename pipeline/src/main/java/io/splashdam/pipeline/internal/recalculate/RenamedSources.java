package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.task.Receiver;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lets a source that has been renamed continue where it was, so that its topic gets no record twice. It can be repeated. */
final class RenamedSources {

    private RenamedSources() {}

    /** Returns true if a new source has taken the place of a removed one. The review is then outdated. */
    static boolean adopt(Review review, PipelineRecords records) {
        for (Part source : review.graph().parts()) {
            if (source.source() != null && review.isNew(source)) {
                Optional<RemovedPart> former = predecessor(source, review);
                if (former.isPresent()) {
                    adopt(source, former.get(), records);
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Refuses a new source for the topic of a removed one whose place it cannot take. It may be that source with another name and other
     * settings, or may read other input. {@code accept} stores the entry of the new source, which answers the question.
     */
    static Optional<PipelineException> refusal(Review review, LogClient log) {
        return newSources(review)
                .flatMap(source -> review.removed(Part.Kind.SOURCE).stream()
                        .flatMap(former -> source.outputs().stream()
                                .filter(topic -> former.entry().writes().contains(topic) && log.hasRecords(topic))
                                .map(topic -> refusal(source, former, topic))))
                .findFirst();
    }

    /**
     * Refuses a start in which a new source with a new topic takes the place of a removed one, because its readers would get all events
     * again. In a program, a source usually has the name of its topic.
     */
    static Optional<PipelineException> refusalOfNewTopic(Review review, StoredPipeline pipeline) {
        LogClient log = pipeline.logClient();
        return newSources(review)
                .filter(source -> !source.outputs().stream().allMatch(review.graph()::isOnlyTable))
                .flatMap(source -> review.removed(Part.Kind.SOURCE).stream()
                        .flatMap(former -> former.entry().writes().stream()
                                .filter(topic -> review.graph().writersOf(topic).isEmpty() && log.hasRecords(topic))
                                .filter(topic -> former.entry().fingerprint().equals(review.fingerprint(source))
                                        || hasReaderOf(topic, source, review, log))
                                .map(topic -> new PipelineException(
                                        PipelineException.Reason.CONFLICT,
                                        source + " would start from its beginning, in the place of source."
                                                + former.id()
                                                + ".\nIf it reads the same input, give it the topic " + topic
                                                + " again" + orRecalculate(review, pipeline)
                                                + "If it reads other input, use " + PipelineRemedies.ACCEPT))))
                .findFirst();
    }

    /** Ends a sentence with the recalculation that would not be refused, and with what that one loses or repeats. */
    private static String orRecalculate(Review review, StoredPipeline pipeline) {
        List<Obstacle> obstacles = RecalculationPlan.ofCommand(review, pipeline, Choices.onlyAllowing(Set.of()))
                .describe(Set.of())
                .obstacles();
        if (!obstacles.stream().allMatch(Obstacle::canBeAllowed)) {
            return ". ";
        }
        List<String> names = obstacles.stream().map(Obstacle::name).distinct().toList();
        return ", or use " + PipelineRemedies.recalculate(List.of(), names)
                + (names.isEmpty() ? ". " : ", which allows this:\n" + Refusals.lines(obstacles));
    }

    private static Stream<Part> newSources(Review review) {
        return review.graph().parts(Part::isSource).stream()
                .filter(source -> review.isNew(source) && !(source.source() instanceof Receiver.Factory))
                .filter(source -> source.source() == null
                        || (!review.hasProgress(source)
                                && predecessor(source, review).isEmpty()));
    }

    /** Returns true if a reader of a source has read another topic until now. */
    private static boolean hasReaderOf(String topic, Part source, Review review, LogClient log) {
        return source.outputs().stream()
                .flatMap(own -> review.graph().readersOf(own).stream())
                .filter(reader -> !reader.inputs().contains(topic))
                .flatMap(reader ->
                        log.latestCommittedOffsets(reader.group(review.graph().id())).keySet().stream())
                .anyMatch(partition -> partition.topic().equals(topic));
    }

    private static PipelineException refusal(Part source, RemovedPart former, String topic) {
        return new PipelineException(
                PipelineException.Reason.CONFLICT,
                source + " would start from its beginning, but topic " + topic + " has the records of source."
                        + former.id()
                        + ".\nIf it reads the same input, give it the name " + former.id() + " again"
                        + (source.source() == null ? "" : ", and rename it after a run with its new settings")
                        + ". If it reads other input, use " + PipelineRemedies.ACCEPT);
    }

    /** A mirror replaces the records of another mirror. Other sources must also have the same settings. */
    private static Optional<RemovedPart> predecessor(Part source, Review review) {
        return review.removed(Part.Kind.SOURCE).stream()
                .filter(each -> each.entry().writes().equals(Versions.results(source)))
                .filter(each -> each.entry().fingerprint().equals(review.fingerprint(source))
                        || (review.isMirror(source) && each.entry().shared().isEmpty()))
                .findFirst();
    }

    private static void adopt(Part source, RemovedPart former, PipelineRecords records) {
        SourceOffsets.adopt(records, source.id(), former.id());
        records.read()
                .put(Provenance.TYPE, source.key(), former.entry())
                .delete(Provenance.TYPE, former.key())
                .write();
    }
}
