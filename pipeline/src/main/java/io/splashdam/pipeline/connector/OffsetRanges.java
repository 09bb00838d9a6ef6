package io.splashdam.pipeline.connector;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Holds a set of offsets of one partition. Immutable.
 *
 * @param ranges are sorted, and have gaps between them
 */
public record OffsetRanges(List<Range> ranges) {
    /** Has no offsets. */
    public static final OffsetRanges NONE = new OffsetRanges(List.of());

    /** Contains the offsets from {@code from} to before {@code end}. */
    public record Range(long from, long end) {}

    /** Sorts and merges the ranges, and omits the empty ones. */
    public OffsetRanges {
        ranges = merge(ranges);
    }

    private static List<Range> merge(List<Range> ranges) {
        List<Range> sorted = ranges.stream()
                .filter(range -> range.from < range.end)
                .sorted(Comparator.comparingLong(Range::from))
                .toList();
        List<Range> merged = new ArrayList<>();
        for (Range range : sorted) {
            int last = merged.size() - 1;
            if (last >= 0 && range.from <= merged.get(last).end) {
                merged.set(last, new Range(merged.get(last).from, Math.max(merged.get(last).end, range.end)));
            } else {
                merged.add(range);
            }
        }
        return List.copyOf(merged);
    }

    /** Reads the result of {@link #toString}. */
    public static OffsetRanges parse(String text) {
        return new OffsetRanges(Arrays.stream(text.split(","))
                .filter(range -> !range.isEmpty())
                .map(range -> range.split("-", 2))
                .map(bounds -> new Range(Long.parseLong(bounds[0]), Long.parseLong(bounds[1]) + 1))
                .toList());
    }

    /** Returns true if a range has this offset. */
    public boolean contains(long offset) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).end <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < ranges.size() && ranges.get(low).from <= offset;
    }

    /** Returns the ranges of the offsets from {@code from} to before {@code end} that are not in this set. */
    public List<Range> gaps(long from, long end) {
        List<Range> gaps = new ArrayList<>();
        long next = from;
        for (Range range : ranges) {
            gaps.add(new Range(next, Math.min(range.from, end)));
            next = Math.max(next, range.end);
        }
        gaps.add(new Range(next, end));
        return merge(gaps);
    }

    /** Returns the lowest offset that only one of the two sets contains. */
    public OptionalLong firstDifference(OffsetRanges other) {
        return Stream.concat(ranges.stream(), other.ranges.stream())
                .flatMapToLong(range -> LongStream.of(range.from, range.end))
                .filter(offset -> contains(offset) != other.contains(offset))
                .min();
    }

    /** Returns the first and the last offset of each range, such as {@code 100-199,350-350}. */
    @Override
    public String toString() {
        return ranges.stream().map(range -> range.from + "-" + (range.end - 1)).collect(joining(","));
    }
}
