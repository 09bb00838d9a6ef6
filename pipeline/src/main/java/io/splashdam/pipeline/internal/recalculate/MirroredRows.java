package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reread.Origin;
import io.splashdam.pipeline.internal.reread.RowChanges;
import io.splashdam.pipeline.internal.runtime.InputKinds;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.io.IOException;
import java.util.List;

/**
 * Decides whether the results would differ if the present rows of a mirror applied to all events. A changed row matters only if an
 * application reads a changed field, and a new row only if an event has lacked a row. Used by one thread.
 */
record MirroredRows(PartGraph graph, InputKinds inputKinds, Origin origin, InputReview input, InputTopic topic) {
    /** Describes the changes since the first reading that matter, each without a final period. */
    List<String> changes(SourceOffsets.Committed committed) throws IOException {
        if (graph.isOnlyTable(topic.name())) {
            return input.revisions().isEmpty() || !changesResults() ? List.of() : input.revisions();
        }
        return hasFurtherRows(committed)
                ? List.of("it has further rows, and events have been joined without them")
                : List.of();
    }

    private boolean changesResults() throws IOException {
        List<SerdeFormat> readers = graph.applications().stream()
                .flatMap(application -> application.outline().valueReadersOf(topic.name()).stream())
                .toList();
        RowChanges changes = RowChanges.of(origin, input, topic, readers);
        if (changes.hasOtherRows() || !inputKinds.isOnlyLookedUpByKey(topic.name())) {
            return true;
        }
        return UnmatchedEvents.endsAtFirst(topic)
                .filter(ends ->
                        changes.hasNewRows() || !ends.equals(topic.cluster().ends(topic.name())))
                .isPresent();
    }

    /** An application can build a table from a stream of rows. */
    private boolean hasFurtherRows(SourceOffsets.Committed committed) throws IOException {
        return inputKinds.rows().contains(topic.name())
                && input.edits().isEmpty()
                && !committed.offsets().isEmpty()
                && (committed.hasLaterRows() || origin.hasRecords(committed.offsets()));
    }
}
