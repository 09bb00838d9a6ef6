package io.splashdam.pipeline;

import java.util.List;

/**
 * Compares what a source has read with what it would read from its beginning now. Each text names a file or table, has no
 * final period, and stands for at most a few of them. Immutable.
 *
 * @param edits the changes that the source cannot pass on, such as {@code orders.csv was edited}. It stops until the
 *     pipeline is recalculated, or the user accepts them
 * @param revisions the changes of a table since its first reading, such as {@code shops.csv has other rows}. The source
 *     passes them on, but earlier events have been joined with the earlier rows
 * @param losses the input that was read and no longer exists, such as {@code march.csv was deleted}. The topic of the
 *     source is its only copy
 * @param input what the source would read from its beginning, such as {@code 3 files with 1.2 MB}
 */
public record InputReview(List<String> edits, List<String> revisions, List<String> losses, String input) {
    /** Copies the lists. */
    public InputReview {
        edits = List.copyOf(edits);
        revisions = List.copyOf(revisions);
        losses = List.copyOf(losses);
    }
}
