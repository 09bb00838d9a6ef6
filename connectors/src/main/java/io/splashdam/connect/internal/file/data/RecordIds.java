package io.splashdam.connect.internal.file.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Holds the ids of the records of some spans, and numbers them from 0 without gaps. Immutable. */
final class RecordIds {
    /** Sorted, and without common records. */
    private final List<Span> ranges = new ArrayList<>();

    private final long[] firstIds;
    private final long[] firstIndexes;

    RecordIds(Collection<Span> spans) {
        spans.stream()
                .filter(span -> !span.isRejected())
                .sorted(Comparator.comparingLong(Span::first))
                .forEachOrdered(this::add);
        firstIds = ranges.stream().mapToLong(Span::first).toArray();
        firstIndexes = new long[ranges.size()];
        long count = 0;
        for (int i = 0; i < firstIndexes.length; i++) {
            firstIndexes[i] = count;
            count += ranges.get(i).count();
        }
    }

    private void add(Span span) {
        Span last = ranges.isEmpty() ? null : ranges.getLast();
        if (last != null && span.first() <= last.end()) {
            ranges.set(ranges.size() - 1, last.slice(last.first(), Math.max(last.end(), span.end())));
        } else {
            ranges.add(new Span(span.first(), span.count(), span.sinceMs(), null));
        }
    }

    /** Returns the index of a record, or -1 if it is not among these. */
    long indexOf(long id) {
        int range = floor(firstIds, id);
        return range >= 0 && id < ranges.get(range).end() ? firstIndexes[range] + id - firstIds[range] : -1;
    }

    /** Returns how many of some other records, which must be among these, have an index that is not in a set. */
    long countMissing(RecordIds others, BitSet found) {
        long missing = 0;
        for (Span span : others.ranges) {
            int first = Math.toIntExact(indexOf(span.first()));
            missing += span.count()
                    - found.get(first, Math.toIntExact(first + span.count())).cardinality();
        }
        return missing;
    }

    private static int floor(long[] sorted, long value) {
        int found = Arrays.binarySearch(sorted, value);
        return found >= 0 ? found : -found - 2;
    }
}
