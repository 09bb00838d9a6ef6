package io.splashdam.console.search;

import io.splashdam.console.read.Gap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes what one slice of a search has done. The counts of all slices add up to those of the search.
 *
 * @param searched the records that were examined
 * @param uncommitted further matches in aborted or open transactions, which were not requested
 * @param notJson the records of which the filter needed a field, but which are not JSON
 * @param remaining the offsets that are left, including transaction markers and compacted records
 * @param cursor continues the search, or is null at its end
 */
public record Progress(
        long searched,
        long matches,
        long uncommitted,
        long notJson,
        long remaining,
        List<Gap> gaps,
        Buckets histogram,
        @Nullable String cursor) {
    /** Holds the numbers of matches in consecutive intervals. */
    public record Buckets(long fromMs, long widthMs, List<Long> counts) {}
}
