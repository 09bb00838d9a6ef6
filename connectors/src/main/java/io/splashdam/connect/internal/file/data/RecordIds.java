package io.splashdam.connect.internal.file.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Holds the ids of the records of some spans, and numbers them from 0 without gaps. Immutable. */
final class RecordIds {
    /** Sorted, and without common records. */
    private final List<Span> ranges = new ArrayList<>();

    private final long[] firstIds;
    private final long[] firstIndexes;
    private final long size;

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
        size = count;
    }

    private void add(Span span) {
        Span last = ranges.isEmpty() ? null : ranges.getLast();
        if (last != null && span.first() <= last.end()) {
            ranges.set(ranges.size() - 1, last.slice(last.first(), Math.max(last.end(), span.end())));
        } else {
            ranges.add(new Span(span.first(), span.count(), span.sinceMs(), null));
        }
    }

    long size() {
        return size;
    }

    /** Returns a time before all records were written. */
    long sinceMs() {
        return ranges.stream().mapToLong(Span::sinceMs).min().orElse(0);
    }

    /** Returns the index of a record, or -1 if it is not among these. */
    long indexOf(long id) {
        int range = floor(firstIds, id);
        return range >= 0 && id < ranges.get(range).end() ? firstIndexes[range] + id - firstIds[range] : -1;
    }

    /** Returns the span that consists of the record with an index. */
    Span at(long index) {
        int range = floor(firstIndexes, index);
        long id = firstIds[range] + index - firstIndexes[range];
        return ranges.get(range).slice(id, id + 1);
    }

    /** Divides a span into slices whose records are all among these, or are all not among these. */
    List<Span> divide(Span span) {
        List<Span> slices = new ArrayList<>();
        for (long from = span.first(); from < span.end(); ) {
            int range = floor(firstIds, from);
            long nextRange = range + 1 < firstIds.length ? firstIds[range + 1] : Long.MAX_VALUE;
            long to =
                    Math.min(span.end(), indexOf(from) >= 0 ? ranges.get(range).end() : nextRange);
            slices.add(span.slice(from, to));
            from = to;
        }
        return slices;
    }

    private static int floor(long[] sorted, long value) {
        int found = Arrays.binarySearch(sorted, value);
        return found >= 0 ? found : -found - 2;
    }
}
