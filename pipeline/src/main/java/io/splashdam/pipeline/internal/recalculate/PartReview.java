package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.task.SourceOffsets.Committed;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a {@link Review} has found out about one part. Immutable.
 *
 * @param hasProgress true if the part has committed any record since it has started from its beginning
 * @param due the replacement of its target that a recalculation has left to some version of a sink
 * @param isTargetRemoved true if an unchanged sink would continue in the middle of its topics, although its target is gone
 * @param source null for a plugin, an application and a sink
 * @param found the reasons that are not stored, because each start finds them again
 */
record PartReview(
        String fingerprint,
        boolean hasProgress,
        TargetReplacement.@Nullable Due due,
        boolean isTargetRemoved,
        @Nullable Source source,
        List<Reason> found) {
    /**
     * Holds what is known about a source.
     *
     * @param input null if the source cannot read its input again
     * @param wouldRepeatItself true if it would deliver events again whose results an application still has
     */
    record Source(Committed committed, @Nullable InputReview input, boolean wouldRepeatItself) {}

    PartReview {
        found = List.copyOf(found);
    }

    PartReview with(Reason reason) {
        List<Reason> all = Stream.concat(found.stream(), Stream.of(reason)).toList();
        return new PartReview(fingerprint, hasProgress, due, isTargetRemoved, source, all);
    }
}
