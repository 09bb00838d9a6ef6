package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.provenance.Provenance;
import io.splashdam.pipeline.reset.Request;
import io.splashdam.pipeline.reset.StageKind;
import io.splashdam.pipeline.task.SourceOffsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Lets a source that has been renamed continue where it was, so that its topic gets no record twice. It can be repeated. */
final class RenamedSources {

    private RenamedSources() {}

    /** Returns true if a new source has taken the place of a removed one. The review is then outdated. */
    static boolean adopt(Review review) {
        for (Part source : review.parts) {
            if (source.source() != null && review.isNew(source)) {
                Optional<String> former = formerKey(source, review);
                if (former.isPresent()) {
                    adopt(source, former.get(), review);
                    return true;
                }
            }
        }
        return false;
    }

    /** A mirror replaces the records of another mirror. Other sources must also have the same settings. */
    private static Optional<String> formerKey(Part source, Review review) {
        return review.removed().entrySet().stream()
                .filter(each -> Part.kindOf(each.getKey()) == StageKind.SOURCE)
                .filter(each -> each.getValue().writes().equals(source.writes()))
                .filter(each -> each.getValue().fingerprint().equals(source.fingerprint())
                        || (review.isMirror(source) && each.getValue().shared().isEmpty()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static void adopt(Part source, String formerKey, Review review) {
        Request request = review.request;
        Provenance former = Objects.requireNonNull(review.removed().get(formerKey));
        SourceOffsets.adopt(
                request.cluster().logClient(),
                request.pipelineId(),
                source.stage().id(),
                Part.idOf(formerKey));
        review.provenanceLog.write(Map.of(source.key(), former));
        review.provenanceLog.delete(formerKey);
    }
}
