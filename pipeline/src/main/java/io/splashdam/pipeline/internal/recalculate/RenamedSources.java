package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import java.util.Optional;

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
