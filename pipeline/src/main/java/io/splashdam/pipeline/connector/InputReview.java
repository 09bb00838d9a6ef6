package io.splashdam.pipeline.connector;

import io.splashdam.broker.failure.Printable;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares what a source has read with what its origin has now, and says how it would read its origin again. Each text names a
 * file or table, has no final period, and stands for at most a few of them. Immutable.
 *
 * @param edits the changes that the source cannot pass on, such as {@code orders.csv was edited}. It stops until it reads its
 *     origin again, or the user accepts them
 * @param revisions the changes of a mirrored table since its first reading, such as {@code shops.csv has other rows}. The
 *     source passes them on, but earlier events have been joined with the earlier rows
 * @param obstacles why the origin should not be read again now, such as {@code orders is still being written}
 * @param input what the source would read again, such as {@code 3 files with 1.2 MB}
 * @param isReplaced is called with the records of the topic, including their headers, and selects those that a new reading
 *     replaces. It must be false for the records of other writers
 * @param offsets those from which the source reads its origin again
 */
public record InputReview(
        Kind kind,
        List<String> edits,
        List<String> revisions,
        List<String> obstacles,
        String input,
        Predicate<SourceRecord> isReplaced,
        Map<String, String> offsets) {

    /** Says what it means if the origin no longer has a record. */
    public enum Kind {
        /** The origin is the whole truth. After an edit, a run reads it again, and that replaces all records of the source. */
        MIRROR,
        /** The origin may forget records. {@link InputReview#isReplaced} selects those that it has not forgotten. */
        FEED,
        /** The origin may forget keys. A selected record is replaced only if the origin still has its key. */
        KEYED_FEED
    }

    /** Copies the lists and the map. */
    public InputReview {
        edits = edits.stream().map(Printable::line).toList();
        revisions = revisions.stream().map(Printable::line).toList();
        obstacles = obstacles.stream().map(Printable::line).toList();
        offsets = Map.copyOf(offsets);
    }
}
